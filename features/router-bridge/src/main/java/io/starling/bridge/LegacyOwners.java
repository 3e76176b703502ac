package io.starling.bridge;

import io.starling.kit.document.DocumentId;
import java.util.Collections;
import java.util.Comparator;
import java.util.Set;

/** How nodes of cluster protocol 4 choose the owner of a bridge. It must never change. */
final class LegacyOwners {

  private LegacyOwners() {}

  static String owner(DocumentId bridge, Set<String> nodes) {
    return Collections.max(
        nodes,
        Comparator.comparingInt((String node) -> weight(bridge.id() + " " + node))
            .thenComparing(Comparator.naturalOrder()));
  }

  private static int weight(String text) {
    int mixed = text.hashCode() * 0x9E37_79B9;
    return (mixed ^ (mixed >>> 15)) * 0x85EB_CA6B;
  }
}
