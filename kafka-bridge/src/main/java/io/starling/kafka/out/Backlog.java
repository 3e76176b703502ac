package io.starling.kafka.out;

import io.starling.kafka.link.Traffic;
import io.starling.kafka.link.Traffic.Count;
import io.starling.kafka.spool.RecordForm;
import io.starling.kafka.spool.Spool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The records that wait on disk, and what happens when the disk has no more room for them.
 *
 * <p>Threads: belongs to the writer's thread, but for {@link #hasRoom} and {@link #bytes}.
 */
final class Backlog {

  private static final Logger LOG = LoggerFactory.getLogger(Backlog.class);
  private static final int TOGETHER_MAX = 500;

  private final Spool spool;
  private final Pending pending;
  private final Function<String, Traffic> traffic;
  private final boolean dropsOldest;
  private volatile boolean hasRoom = true;
  private boolean isWritable = true;

  /** Whether nothing is left to be removed, or it was tried in vain since the last event. */
  private boolean isTidy;

  /** What was read and could not be handed over. */
  private Spool.@Nullable Entry next;

  Backlog(Spool spool, Pending pending, Function<String, Traffic> traffic, boolean dropsOldest) {
    this.traffic = traffic;
    this.pending = pending;
    this.spool = spool;
    this.dropsOldest = dropsOldest;
  }

  /** Returns whether publications may come; from any thread. */
  boolean hasRoom() {
    return hasRoom;
  }

  long bytes() {
    return spool.bytes();
  }

  boolean isEmpty() {
    return next == null && spool.isRead();
  }

  /** What has become of a record that is to wait. */
  enum Added {
    KEPT,
    /** It is lost, as the rules for such events want. */
    DROPPED,
    /** The disk does not take it now, and it has to be tried again. */
    REFUSED
  }

  /**
   * Queues entries behind all others.
   *
   * @param handover has what comes before them
   */
  Added add(List<byte[]> entries, Handover handover) {
    isTidy = false;
    try {
      if (dropsOldest && spool.isFull()) {
        makeRoom();
      }
      if (isEmpty()) {
        handover.keep();
      }
      spool.append(entries);
      hasRoom = dropsOldest || !spool.isFull();
      isWritable = true;
      return Added.KEPT;
    } catch (IOException e) {
      if (isWritable) {
        isWritable = false;
        LOG.atError().setCause(e).log("events for Kafka cannot be written to the spool");
      }
      return dropsOldest ? Added.DROPPED : Added.REFUSED;
    }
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

  /** Hands over some of what waits; false when Kafka is still away. */
  boolean handOver(Handover handover) {
    try {
      for (int i = 0; i < TOGETHER_MAX; i++) {
        Spool.Entry entry = next == null ? read() : next;
        next = null;
        if (entry == null) {
          break;
        }
        if (!giveSound(entry, handover)) {
          next = entry;
          return false;
        }
      }
      isTidy = false;
      tidy();
      return true;
    } catch (IOException e) {
      LOG.atError().setCause(e).log("events for Kafka cannot be read from the spool");
      return false;
    }
  }

  private Spool.@Nullable Entry read() throws IOException {
    Spool.Entry entry =
        spool.next(lost -> traffic.apply(RecordForm.UNKNOWN_DOCUMENT).damaged(lost));
    if (entry != null) {
      pending.add(RecordForm.documentOf(entry.bytes()));
    }
    return entry;
  }

  /** Gives an entry, unless it holds no record: such a one would be in the way for ever. */
  private boolean giveSound(Spool.Entry entry, Handover handover) {
    try {
      return handover.give(entry);
    } catch (UncheckedIOException unsound) {
      LOG.atError().setCause(unsound).log("a spooled event for Kafka is lost");
      spool.confirm(entry);
      pending.remove(RecordForm.documentOf(entry.bytes()));
      traffic.apply(RecordForm.UNKNOWN_DOCUMENT).damaged(1);
      return true;
    }
  }

  /** Removes what has arrived. */
  void tidy() {
    if (isTidy) {
      return;
    }
    try {
      spool.tidy();
      isTidy = spool.bytes() == 0;
    } catch (IOException e) {
      isTidy = true;
      LOG.atWarn().setCause(e).log("a spool file cannot be removed");
    }
    hasRoom = dropsOldest || !spool.isFull();
  }

  /** Ends, with what Kafka has not confirmed. */
  void close(Handover handover) {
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
