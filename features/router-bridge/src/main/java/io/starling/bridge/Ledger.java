package io.starling.bridge;

import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * What a node remembers about one realm of a bridge across reconnects, pauses and edits.
 *
 * <p>Threads: safe for all.
 */
final class Ledger {

  private record RetainedEntry(Direction direction, Names names) {}

  private final Traffic out;
  private final Traffic in;
  private final Map<RetainedEntry, Set<String>> mirrored = new ConcurrentHashMap<>();
  private volatile @Nullable Instant cloneSeenAt;

  /** Creates an empty ledger that reports lost durable events to {@code durableLosses}. */
  Ledger(ObjLongConsumer<String> durableLosses) {
    this.out = new Traffic(durableLosses);
    this.in = new Traffic(durableLosses);
  }

  /** Returns the counts of what goes to the remote side. */
  Traffic out() {
    return out;
  }

  /** Returns the counts of what comes from the remote side. */
  Traffic in() {
    return in;
  }

  /** Returns the topics that an entry's {@link RetainedMirror} watches. */
  Set<String> mirrored(Direction direction, Names names) {
    return mirrored.computeIfAbsent(
        new RetainedEntry(direction, names), _ -> ConcurrentHashMap.newKeySet());
  }

  /** Records that another cluster uses the id of the local realm. */
  void cloneSeen() {
    cloneSeenAt = Instant.now();
  }

  /** Returns when that was last noticed; null if never. */
  @Nullable Instant cloneSeenAt() {
    return cloneSeenAt;
  }
}
