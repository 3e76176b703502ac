package io.starling.wamp.uri;

import org.jspecify.annotations.Nullable;

/**
 * Interns recently seen {@link Uri} objects by their bytes, so that the hot path neither allocates
 * nor validates.
 *
 * <p>The table has a fixed size, and a new URI replaces the one in its slot, so peers cannot make
 * it grow. An instance belongs to one thread.
 */
public final class UriCache {

  private static final int CACHED_BYTES_MAX = 256;

  private final @Nullable Uri[] table;
  private final int mask;

  /**
   * Creates an empty cache.
   *
   * @param capacity the maximum number of URIs, 2 to 2^20; rounded up to a power of two
   */
  public UriCache(int capacity) {
    if (capacity < 2 || capacity > 1 << 20) {
      throw new IllegalArgumentException("capacity " + capacity + " is not in 2..2^20");
    }
    int size = Integer.highestOneBit(capacity - 1) << 1;
    this.table = new Uri[size];
    this.mask = size - 1;
  }

  /** Returns the URI of these bytes, which must be valid UTF-8. */
  public Uri get(byte[] bytes, int index, int length) {
    if (length > CACHED_BYTES_MAX) {
      return Uri.of(bytes, index, length);
    }
    int place = Uri.hash(bytes, index, length) & mask;
    Uri cached = table[place];
    if (cached != null && cached.hasBytes(bytes, index, length)) {
      return cached;
    }
    Uri uri = Uri.of(bytes, index, length);
    table[place] = uri;
    return uri;
  }
}
