package io.starling.gateway.api;

import io.starling.wamp.uri.Uri;

/** The realms that a caller may administer. */
@FunctionalInterface
interface Scope {

  /** The master realm's scope: all realms and all paths. */
  Scope NODE = ofNode(any -> true);

  /** Returns a scope of the given realms and all paths. */
  static Scope ofNode(Scope realms) {
    return new Scope() {
      @Override
      public boolean contains(Uri realm) {
        return realms.contains(realm);
      }

      @Override
      public boolean hasAllPaths() {
        return true;
      }
    };
  }

  boolean contains(Uri realm);

  /** Returns whether the caller may claim paths that could block other realms. */
  default boolean hasAllPaths() {
    return false;
  }
}
