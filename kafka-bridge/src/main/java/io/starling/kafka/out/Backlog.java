package io.starling.kafka.out;

import io.starling.kafka.link.Traffic;
import io.starling.kafka.link.Traffic.Count;
import io.starling.kafka.spool.RecordForm;
import io.starling.kafka.spool.Spool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds records to a spool, replays them, and applies the policy for a full spool.
 *
 * <p>Threads: safe for all, but only the writer's thread hands over. No lock is held during that.
 */
final class Backlog {

  private static final Logger LOG = LoggerFactory.getLogger(Backlog.class);

  static final int TOGETHER_MAX = 500;
  static final String UNREACHABLE = "Kafka is unreachable";

  /** A publisher that waits for Kafka itself, although its record is in the spool. */
  private record Awaited(long number, KafkaReceipt receipt) {}

  private final Queue<Awaited> awaited = new ArrayDeque<>();
  private final Spool spool;
  private final Pending pending;
  private final Function<String, Traffic> traffic;
  private final boolean dropsOldest;
  private volatile boolean hasRoom = true;
  private boolean isWritable = true;

  /** Whether the spool is empty, or trimming it has failed since the last event. */
  private boolean isTidy;

  /** An entry that was read, but could not be handed over. */
  private Spool.@Nullable Entry next;

  Backlog(Spool spool, Pending pending, Function<String, Traffic> traffic, boolean dropsOldest) {
    this.traffic = traffic;
    this.pending = pending;
    this.spool = spool;
    this.dropsOldest = dropsOldest;
  }

  /** Returns whether new publications are accepted; safe for all threads. */
  boolean hasRoom() {
    return hasRoom;
  }

  /** Returns how many events of a document Kafka has not confirmed; null if that is unknown. */
  @Nullable Long pending(String document) {
    Map<String, Long> unread = spool.unread();
    return unread == null ? null : unread.getOrDefault(document, 0L) + pending.of(document);
  }

  synchronized boolean isEmpty() {
    return next == null && spool.isRead();
  }

  /**
   * Appends entries to the spool.
   *
   * @param handover holds the older in-memory records, which are spooled first
   * @return false if the disk write fails
   */
  synchronized boolean add(List<byte[]> entries, Handover handover) {
    isTidy = false;
    try {
      if (dropsOldest && spool.isFull()) {
        makeRoom();
      }
      if (isEmpty() || entries.isEmpty()) {
        handover.keep();
      }
      if (!entries.isEmpty()) {
        spool.append(entries);
      }
      hasRoom = dropsOldest || !spool.isFull();
      isWritable = true;
      return true;
    } catch (IOException e) {
      if (isWritable) {
        isWritable = false;
        LOG.atError().setCause(e).log("events for Kafka cannot be written to the spool");
      }
      return false;
    }
  }

  /** Holds a spooled record's receipt until Kafka responds. */
  synchronized void await(long number, KafkaReceipt receipt) {
    while (!awaited.isEmpty() && awaited.element().receipt.outcome().isDone()) {
      awaited.remove();
    }
    awaited.add(new Awaited(number, receipt));
  }

  private synchronized @Nullable KafkaReceipt receiptOf(Spool.Entry entry) {
    while (!awaited.isEmpty() && awaited.element().number < entry.number()) {
      awaited.remove();
    }
    Awaited first = awaited.peek();
    return first != null && first.number == entry.number() ? first.receipt : null;
  }

  /** Puts back the oldest entry, because the producer does not accept it now. */
  synchronized void putBack(Spool.Entry entry) {
    next = entry;
    awaited.forEach(it -> it.receipt.spooled(UNREACHABLE));
    awaited.clear();
  }

  private void makeRoom() throws IOException {
    spool.makeRoom().forEach((document, lost) -> traffic.apply(document).add(Count.DROPPED, lost));
    if (next != null && !spool.has(next)) {
      String document = RecordForm.documentOf(next.bytes());
      pending.remove(document);
      traffic.apply(document).add(Count.DROPPED, 1);
      next = null;
    }
  }

  /** Hands over a batch of spooled entries; false if Kafka is still unreachable. */
  boolean handOver(Handover handover) {
    return handOver(handover, TOGETHER_MAX);
  }

  /** Like {@link #handOver(Handover)}, with a further limit on the number of entries. */
  boolean handOver(Handover handover, long limit) {
    try {
      for (int i = 0; i < Math.min(limit, TOGETHER_MAX); i++) {
        Spool.Entry entry = read();
        if (entry == null) {
          break;
        }
        if (!giveSound(entry, handover)) {
          putBack(entry);
          return false;
        }
      }
      tidyNow();
      return true;
    } catch (IOException e) {
      LOG.atError().setCause(e).log("events for Kafka cannot be read from the spool");
      return false;
    }
  }

  private synchronized Spool.@Nullable Entry read() throws IOException {
    Spool.Entry entry = next;
    next = null;
    if (entry != null) {
      return entry;
    }
    entry = spool.next(lost -> traffic.apply(RecordForm.UNKNOWN_DOCUMENT).damaged(lost));
    if (entry != null) {
      pending.add(RecordForm.documentOf(entry.bytes()));
    }
    return entry;
  }

  /** Hands over an entry. A corrupt one is dropped, because it would block the spool forever. */
  private boolean giveSound(Spool.Entry entry, Handover handover) {
    try {
      return handover.give(entry, receiptOf(entry));
    } catch (UncheckedIOException unsound) {
      LOG.atError().setCause(unsound).log("a spooled event for Kafka is lost");
      spool.confirm(entry);
      pending.remove(RecordForm.documentOf(entry.bytes()));
      traffic.apply(RecordForm.UNKNOWN_DOCUMENT).damaged(1);
      return true;
    }
  }

  /** Trims the confirmed entries from the spool. */
  synchronized void tidy() {
    if (!isTidy) {
      tidyNow();
    }
  }

  private synchronized void tidyNow() {
    try {
      spool.tidy();
      isTidy = spool.bytes() == 0;
    } catch (IOException e) {
      isTidy = true;
      LOG.atWarn().setCause(e).log("a spool file cannot be removed");
    }
    hasRoom = dropsOldest || !spool.isFull();
  }

  /** Spools the records that Kafka has not confirmed, and closes the spool. */
  synchronized void close(Handover handover) {
    try (spool) {
      if (isEmpty()) {
        handover.keep();
      }
    } catch (IOException e) {
      LOG.atError().setCause(e).log("spooled events for Kafka may be lost");
    }
    handover.abandon();
  }
}
