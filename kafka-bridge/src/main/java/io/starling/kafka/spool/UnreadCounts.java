package io.starling.kafka.spool;

import io.starling.store.disk.DamagedException;
import io.starling.store.log.Journal;
import io.starling.store.log.JournalEntry;
import io.starling.store.log.JournalReader;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts the unread records of a journal by document. It remembers the counts of each block of
 * about a megabyte, so a later count reads only the first block and the new records.
 *
 * <p>Threads: one at a time.
 */
final class UnreadCounts {

  private static final long BLOCK_BYTES = 1 << 20;

  /** Limits how long one call blocks the spool. */
  private static final int BLOCKS_PER_CALL = 32;

  /** The records from {@code first} to {@code end}, exclusive. */
  private record Block(long first, long end, long bytes, Map<String, Long> counts) {}

  private final Journal journal;
  private final Deque<Block> blocks = new ArrayDeque<>();

  UnreadCounts(Journal journal) {
    this.journal = journal;
  }

  /** Returns the counts from a record on; null if the next call has more to read. */
  @Nullable Map<String, Long> from(long first) throws IOException {
    while (!blocks.isEmpty() && blocks.getFirst().end <= first) {
      blocks.removeFirst();
    }
    if (!blocks.isEmpty() && blocks.getFirst().first < first) {
      Block rest = read(first, blocks.getFirst().end);
      blocks.removeFirst();
      blocks.addFirst(rest);
    }
    long end = journal.last() + 1;
    long next = blocks.isEmpty() ? first : blocks.getLast().end;
    for (int i = 0; i < BLOCKS_PER_CALL && next < end; i++) {
      Block block = read(next, end);
      append(block);
      next = block.end;
    }
    if (next < end) {
      return null;
    }
    Map<String, Long> sum = new HashMap<>();
    blocks.forEach(block -> addTo(sum, block));
    return sum;
  }

  /** Like {@link #from}, but reads as much as it needs to. */
  Map<String, Long> allFrom(long first) throws IOException {
    Map<String, Long> counts = from(first);
    while (counts == null) {
      counts = from(first);
    }
    return counts;
  }

  /** Joins small blocks, so that frequent calls do not make many. */
  private void append(Block block) {
    Block last = blocks.peekLast();
    if (last == null || last.bytes + block.bytes >= BLOCK_BYTES) {
      blocks.add(block);
      return;
    }
    addTo(last.counts, block);
    blocks.removeLast();
    blocks.add(new Block(last.first, block.end, last.bytes + block.bytes, last.counts));
  }

  private static void addTo(Map<String, Long> sum, Block block) {
    block.counts.forEach((document, count) -> sum.merge(document, count, Long::sum));
  }

  /** Reads one block. Damaged records are left out, because they will not be sent. */
  private Block read(long first, long end) throws IOException {
    Map<String, Long> counts = new HashMap<>();
    long bytes = 0;
    try (JournalReader reader = journal.read(first)) {
      while (reader.number() < end && bytes < BLOCK_BYTES) {
        long before = reader.number();
        try {
          int most = (int) Math.min(end - before, Integer.MAX_VALUE);
          for (JournalEntry entry : reader.next(most, BLOCK_BYTES - bytes)) {
            bytes += entry.bytes().length;
            counts.merge(RecordForm.documentOf(entry.bytes()), 1L, Long::sum);
          }
        } catch (DamagedException _) {
          // The spool's own reader reports it.
        }
        if (reader.number() == before && reader.skip() == 0) {
          throw new IOException("record " + before + " of the spool cannot be read");
        }
      }
      return new Block(first, reader.number(), bytes, counts);
    }
  }
}
