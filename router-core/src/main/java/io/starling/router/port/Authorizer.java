package io.starling.router.port;

import io.starling.wamp.uri.Uri;

/**
 * Provides the permissions of each realm.
 *
 * <p>Threads: called from any loop; must not block.
 */
@FunctionalInterface
public interface Authorizer {

  /** Allows every request. */
  Authorizer ALLOW_ALL = realm -> RealmRights.ALL;

  /** An operation on a URI. */
  enum Action {
    CALL,
    REGISTER,
    PUBLISH,
    SUBSCRIBE
  }

  /** Returns a realm's permissions. Each loop caches the result until the realm is closed. */
  RealmRights in(Uri realm);

  /**
   * Returns whether a procedure is a dynamic authenticator or authorizer in a realm with security.
   * No pattern registration gets its calls.
   */
  default boolean decidesAccess(Uri realm, Uri procedure) {
    return false;
  }
}
