package io.starling.security.durable;

import io.starling.router.heap.NodeMemory;
import io.starling.security.token.BuiltMemory;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.Map;

/**
 * Divides the pool for documents among realms. A realm gets three quarters of what the others
 * leave. The limit depends only on the heap, so a small store quota refuses no document for its
 * runtime form.
 *
 * <p>Threads: safe for all.
 */
final class BuiltQuota implements BuiltMemory {

  private final NodeMemory.Pool pool;
  private final Map<Uri, Long> byRealm = new HashMap<>();
  private long total;

  BuiltQuota(NodeMemory.Pool pool) {
    this.pool = pool;
    pool.reportRealms(this::byRealm);
  }

  private synchronized Map<Uri, Long> byRealm() {
    return Map.copyOf(byRealm);
  }

  @Override
  public void requireRoom(Uri realm, long bytes) {
    long room = Math.max(0, room(realm, pool.limit()));
    if (bytes > room) {
      throw new QuotaExceeded(
          "the documents of realm "
              + realm
              + " would need "
              + bytes
              + " more bytes of memory, but its share has "
              + room
              + " left; delete documents, or raise the heap size");
    }
  }

  /** Uses a pool that is a third larger, so that all accepted documents load again in any order. */
  @Override
  public long roomForStored(Uri realm) {
    return room(realm, pool.size() / 3 * 4);
  }

  private synchronized long room(Uri realm, long size) {
    long own = byRealm.getOrDefault(realm, 0L);
    return (size - (total - own)) / 4 * 3 - own;
  }

  @Override
  public synchronized void charge(Uri realm, long bytes) {
    total += bytes;
    byRealm.merge(realm, bytes, Long::sum);
    byRealm.remove(realm, 0L);
    pool.add(bytes);
  }
}
