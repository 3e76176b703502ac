package io.starling.router.realm;

import io.starling.wamp.uri.Uri;

/**
 * The namespaces that belong to the router: nobody else registers or publishes there, and a call
 * into them never reaches a client's registration, patterns included.
 */
public final class ReservedUris {

  private ReservedUris() {}

  /** Returns whether a URI or pattern lies in a reserved namespace; whole components count. */
  public static boolean contain(Uri uri) {
    return uri.isReserved();
  }
}
