package io.starling.cluster.routes;

import io.starling.router.port.Route;
import io.starling.router.port.Route.Offering;
import io.starling.wamp.uri.Uri;

/**
 * The 64-bit hash of a route's identity and order. Nodes compare sums of these hashes, so the
 * function is part of the cluster protocol: FNV-1a, followed by the finalizer of SplitMix64.
 */
final class RouteHash {

  private static final long FNV_BASIS = 0xCBF29CE484222325L;
  private static final long FNV_PRIME = 0x100000001B3L;

  private RouteHash() {}

  static long of(Uri realm, Route route) {
    long hash = add(add(FNV_BASIS, realm), route.uri());
    hash =
        add(
            hash,
            switch (route.match()) {
              case EXACT -> 0;
              case PREFIX -> 1;
              case WILDCARD -> 2;
              case FILTER -> 3;
            });
    if (route instanceof Offering offering) {
      hash = add(mix(add(hash, offering.session())), offering.order());
    }
    return mix(hash);
  }

  private static long add(long start, Uri uri) {
    long hash = add(start, uri.byteLength());
    for (int i = 0; i < uri.byteLength(); i++) {
      hash = add(hash, uri.byteAt(i) & 0xFF);
    }
    return hash;
  }

  private static long add(long hash, long value) {
    return (hash ^ value) * FNV_PRIME;
  }

  private static long mix(long value) {
    long hash = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
    hash = (hash ^ (hash >>> 27)) * 0x94D049BB133111EBL;
    return hash ^ (hash >>> 31);
  }
}
