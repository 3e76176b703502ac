package io.starling.router.realm;

import io.starling.wamp.uri.Uri;

/**
 * The router's own namespaces. Clients cannot register or publish there, and a call into them never
 * reaches a client's registration, not even a pattern.
 */
public final class ReservedUris {

  private ReservedUris() {}

  /** Returns whether a URI or pattern is in a reserved namespace, by whole components. */
  public static boolean contain(Uri uri) {
    return uri.isReserved();
  }
}
