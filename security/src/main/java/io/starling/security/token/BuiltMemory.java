package io.starling.security.token;

import io.starling.wamp.uri.Uri;

/**
 * The memory of objects that are built from stored entries, such as a document's runtime form. It
 * has a quota of its own, because a small compressed entry can describe a large object.
 *
 * <p>Threads: safe for all.
 */
public interface BuiltMemory {

  /** Has no limits. */
  BuiltMemory UNLIMITED =
      new BuiltMemory() {
        @Override
        public void requireRoom(Uri realm, long bytes) {}

        @Override
        public long roomForStored(Uri realm) {
          return Long.MAX_VALUE;
        }

        @Override
        public void charge(Uri realm, long bytes) {}
      };

  /** Throws the quota's refusal if a change must not add this many bytes. */
  void requireRoom(Uri realm, long bytes);

  /**
   * Returns how many more bytes can be built from entries that are stored already. This exceeds the
   * quota, because those entries were accepted by another node, or under other limits.
   */
  long roomForStored(Uri realm);

  /** Charges bytes unconditionally, or releases them if the number is negative. */
  void charge(Uri realm, long bytes);
}
