package io.starling.mqtt.persistent.replica;

import io.starling.mqtt.persistent.state.Batch;
import io.starling.mqtt.persistent.state.Change;
import io.starling.mqtt.persistent.state.VersionVector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * This node's batches that one peer has not been sent yet. When one is due, they are merged and
 * sent together.
 */
final class Feed {

  /** A peer that lags by more starts again from a snapshot. */
  private static final long BYTES_MAX = 32 << 20;

  private static final long MERGED_BYTES_MAX = 1 << 20;

  /**
   * The changes of one turn.
   *
   * @param encoded the batch with all its contents
   * @param last the sequence number of the last change
   * @param weight the size of the messages that the batch adds to queues or removes from them
   */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Entry(Batch batch, byte[] encoded, long last, long weight, long millis) {

    long first() {
      return last - batch.changes().size() + 1;
    }
  }

  private final Queue<Entry> entries = new ArrayDeque<>();
  private long bytes;
  private long weight;

  /** The earliest and the latest sequence number that have been made due since the last send. */
  private long firstDue;

  private long dueThrough;

  /** Returns false if the peer is too far behind. */
  boolean add(Entry entry) {
    entries.add(entry);
    bytes += entry.encoded().length;
    weight += entry.weight();
    return entries.size() <= 1 || bytes <= BYTES_MAX;
  }

  void clear() {
    entries.clear();
    bytes = 0;
    weight = 0;
  }

  /** Makes the changes up to a sequence number due, including those that are not added yet. */
  void flushThrough(long sequence) {
    firstDue = isDue() ? firstDue : sequence;
    dueThrough = Math.max(dueThrough, sequence);
  }

  /** Returns whether the batches have waited long enough, or would distort the peer's quotas. */
  boolean isOverdue(long nowMillis, long weightMax) {
    Entry oldest = entries.peek();
    return oldest != null
        && (weight >= weightMax
            || bytes >= MERGED_BYTES_MAX
            || nowMillis - oldest.millis() >= Replica.LAG_MILLIS);
  }

  boolean isDueThrough(long sequence) {
    return dueThrough >= sequence;
  }

  /** Removes due batches and returns them with all their contents, or returns null. */
  byte @Nullable [] takeWithContents() {
    if (!isDue()) {
      return null;
    }
    Predicate<Entry> isInMemory =
        entry -> entry.batch().messages().stream().allMatch(it -> it.content() != null);
    return entries.size() > 1 && isInMemory.test(entries.element())
        ? merge(isInMemory, _ -> true)
        : remove().encoded();
  }

  /**
   * Removes the batches up to a sequence number, and returns them with only some contents. Returns
   * null unless they include the change that has been due for the longest time.
   *
   * @param needsContent selects the messages whose content is sent, if it is still in memory
   */
  byte @Nullable [] take(long limit, Predicate<Change.Enqueue> needsContent) {
    Predicate<Entry> isTaken = entry -> entry.last() <= limit;
    return isDue() && firstDue <= limit && isTaken.test(entries.element())
        ? merge(isTaken, needsContent)
        : null;
  }

  private boolean isDue() {
    return !entries.isEmpty() && entries.element().first() <= dueThrough;
  }

  private byte[] merge(Predicate<Entry> isTaken, Predicate<Change.Enqueue> needsContent) {
    List<Change> changes = new ArrayList<>();
    VersionVector reached = VersionVector.EMPTY;
    long rest = Math.max(0, bytes - MERGED_BYTES_MAX);
    while (bytes > rest && isTaken.test(entries.element())) {
      Batch batch = remove().batch();
      reached = batch.reached();
      for (Change change : batch.changes()) {
        changes.add(
            change instanceof Change.Enqueue enqueue
                    && (enqueue.message().content() == null || !needsContent.test(enqueue))
                ? enqueue.withoutContent()
                : change);
      }
    }
    firstDue = dueThrough;
    return BatchCodec.forNetwork(new Batch(changes, VersionVector.EMPTY, reached));
  }

  private Entry remove() {
    Entry entry = entries.remove();
    bytes -= entry.encoded().length;
    weight -= entry.weight();
    return entry;
  }
}
