package io.starling.kit.log;

import io.starling.store.log.JournalEntry;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The only message between the nodes of a log. Its answer is the number of the last entry that the
 * receiver has of the sequence, 0 for none, or a negative constant.
 *
 * <pre>
 *   sequence (8)  oldest (8)  latest (8)  first (8)  { id (8)  millis (8)  length (4)  bytes }
 *
 *   sender     oldest   latest             without entries, it asks
 *   origin     1..      its last number    for the replica's last number
 *   repair     0        0 or -1            how far the receiver has entries from first on
 *   scrubber   0        the range's end    for replacements of damaged entries
 * </pre>
 *
 * <p>A repair sends -1 if its sender knows of unexpired entries before the batch.
 *
 * @param oldest the number of the origin's oldest entry
 * @param latest the number of the origin's last synced entry
 * @param first the number of the first of these entries
 * @param entries consecutive entries
 */
public record ReplicationBatch(
    long sequence, long oldest, long latest, long first, List<JournalEntry> entries) {

  /** The answer of a node whose replica has other entries under the same numbers. */
  static final long DIVERGED = -3;

  /** The answer to a repair from the origin, if it still writes the sequence. */
  static final long OWNED = -4;

  /** The answer to an origin's question from a node that knows of a number after its latest. */
  static final long AHEAD = -5;

  private static final long HAS_EARLIER = -1;

  private static final int HEADER = 4 * Long.BYTES;
  private static final int ENTRY_HEADER = 2 * Long.BYTES + Integer.BYTES;

  static ReplicationBatch ofOrigin(LocalLog own, long first, List<JournalEntry> entries) {
    return new ReplicationBatch(own.sequence(), own.oldest(), own.latest(), first, entries);
  }

  static ReplicationBatch ofRepair(long sequence, long first, List<JournalEntry> entries) {
    return new ReplicationBatch(sequence, 0, 0, first, entries);
  }

  /** Returns a repair of entries that are not the first unexpired ones of their sequence. */
  static ReplicationBatch ofLaterRepair(long sequence, long first, List<JournalEntry> entries) {
    return new ReplicationBatch(sequence, 0, HAS_EARLIER, first, entries);
  }

  static ReplicationBatch ofDamage(long sequence, Ranges.Range damaged) {
    return new ReplicationBatch(sequence, 0, damaged.last(), damaged.first(), List.of());
  }

  static ReplicationBatch ofReplacements(long sequence, long first, List<JournalEntry> entries) {
    return new ReplicationBatch(sequence, 0, first + entries.size() - 1, first, entries);
  }

  /** Returns whether the origin has sent it, so that it has the origin's numbers. */
  public boolean isFromOrigin() {
    return oldest != 0;
  }

  /** Returns whether its sender knows of entries before a number, where a replica starts. */
  boolean knowsEntriesBefore(long number) {
    if (isFromOrigin()) {
      return oldest < number;
    }
    return first < number || (first == number && latest == HAS_EARLIER);
  }

  /** Returns whether it asks for replacements of damaged entries, or contains them. */
  boolean isAboutDamage() {
    return !isFromOrigin() && latest > 0;
  }

  /**
   * Returns whether its entries were sent before their sync. Such a batch must not start a replica,
   * because its sender assumes that the batches before it were stored.
   */
  boolean isEarly() {
    return isFromOrigin() && latest < first;
  }

  /** Returns the number after its last entry. */
  long end() {
    return first + entries.size();
  }

  byte[] encode() {
    int length = entries.stream().mapToInt(entry -> ENTRY_HEADER + entry.bytes().length).sum();
    ByteBuffer out = ByteBuffer.allocate(HEADER + length);
    out.putLong(sequence).putLong(oldest).putLong(latest).putLong(first);
    for (JournalEntry entry : entries) {
      out.putLong(entry.id()).putLong(entry.millis()).putInt(entry.bytes().length);
      out.put(entry.bytes());
    }
    return out.array();
  }

  /** Returns whether a message only asks on behalf of a repair or a scrub. */
  static boolean isRepairQuestion(ByteBuffer message) {
    return message.remaining() == HEADER && !decode(message.duplicate()).isFromOrigin();
  }

  /** Returns whether a message comes from the origin of a sequence that has entries. */
  static boolean isFromWriter(ByteBuffer message) {
    if (message.remaining() < HEADER) {
      return false;
    }
    ReplicationBatch header = decode(message.slice(message.position(), HEADER));
    return header.isFromOrigin() && (header.latest > 0 || message.remaining() > HEADER);
  }

  static long sequenceOf(byte[] message) {
    return ByteBuffer.wrap(message).getLong();
  }

  /**
   * Reads a message of {@link LogNetwork#send}; throws an unchecked exception if it is malformed.
   */
  public static ReplicationBatch decode(ByteBuffer in) {
    long sequence = in.getLong();
    long oldest = in.getLong();
    long latest = in.getLong();
    long first = in.getLong();
    List<JournalEntry> entries = new ArrayList<>();
    while (in.hasRemaining()) {
      long id = in.getLong();
      long millis = in.getLong();
      byte[] bytes = new byte[in.getInt()];
      in.get(bytes);
      entries.add(new JournalEntry(id, millis, bytes));
    }
    return new ReplicationBatch(sequence, oldest, latest, first, entries);
  }
}
