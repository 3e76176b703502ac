package io.starling.mqtt.persistent.state;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The state of a table as a series of batches: first all sessions, then the queued messages. It
 * serves a node that catches up, and a checkpoint. The table can change while the snapshot is read.
 */
public final class Snapshot {

  private static final int PAGE_BYTES = 512 << 10;
  private static final int FLIGHT_BYTES = 24;
  private static final int INDEX_BYTES = 48;
  private static final int POSITION_BYTES = 16;

  /** Provides the contents of messages. */
  @FunctionalInterface
  public interface Loader {

    /**
     * Puts a message's content in memory, unless the message is lost.
     *
     * @param queue the id of a mailbox that contains the message
     * @return false if the content is not available yet
     */
    boolean load(StoredMessage message, long queue);

    /** Returns false if the snapshot has only a message's index entry. */
    default boolean needsContent(StoredMessage message) {
      return true;
    }
  }

  private final SessionTable table;
  private final VersionVector reached;

  /** While this node catches up itself, its queues are done beyond what it has seen. */
  private final VersionVector highestFloor;

  private final Iterator<Mailbox> mailboxes;
  private final Queue<StoredMessage> messages;
  private final IdentityHashMap<StoredMessage, long[]> targets = new IdentityHashMap<>();
  private boolean isFinished;

  /** Starts a snapshot for a reader that has seen everything up to a position. */
  public Snapshot(SessionTable table, VersionVector position) {
    this(table, position, 0);
  }

  /** Starts a snapshot of the mailboxes that were touched since a {@link ChangeHistory} period. */
  public Snapshot(SessionTable table, VersionVector position, int period) {
    this.table = table;
    this.reached = table.seen();
    List<Mailbox> all =
        position.covers(reached)
            ? List.of()
            : table.mailboxes().stream().filter(it -> it.touchedPeriod >= period).toList();
    for (Mailbox mailbox : all) {
      mailbox.forEachAfter(position, message -> addTarget(message, mailbox.id()));
    }
    List<StoredMessage> ordered = new ArrayList<>(targets.keySet());
    // A salvaged message can follow a gap, which the reader would take for delivered messages.
    ordered.removeIf(message -> message.sequence() > reached.get(message.origin()));
    ordered.sort(
        Comparator.comparingLong(StoredMessage::origin).thenComparingLong(StoredMessage::sequence));
    this.highestFloor =
        all.stream().map(Mailbox::floor).distinct().reduce(VersionVector.EMPTY, VersionVector::max);
    this.mailboxes = all.iterator();
    this.messages = new ArrayDeque<>(ordered);
  }

  /** The first element of each array is the number of targets that follow it. */
  private void addTarget(StoredMessage message, long id) {
    long[] ids = targets.get(message);
    if (ids == null || ids[0] + 1 == ids.length) {
      ids = ids == null ? new long[2] : Arrays.copyOf(ids, 2 * ids.length);
      targets.put(message, ids);
    }
    ids[0]++;
    ids[(int) ids[0]] = id;
  }

  /** Returns whether all sessions have been read. */
  public boolean isPastSessions() {
    return !mailboxes.hasNext();
  }

  /** Returns whether the last batch has been read. */
  public boolean isFinished() {
    return isFinished;
  }

  /** Returns the next batch, or null while the next message's content is not available. */
  public @Nullable Batch next(Loader loader) {
    return mailboxes.hasNext() ? nextSessions() : nextMessages(loader);
  }

  private Batch nextSessions() {
    VersionVector common = table.seen().max(highestFloor);
    Floor floor = new Floor(common, table);
    List<Change> changes = new ArrayList<>();
    for (long bytes = 0; bytes < PAGE_BYTES && mailboxes.hasNext(); ) {
      Mailbox mailbox = mailboxes.next();
      bytes += addUpdate(mailbox.id(), mailbox.record(), changes);
      bytes += addUpdate(mailbox.id(), table.displaced().find(mailbox.id()), changes);
      VersionVector done = mailbox.done(floor, table.seen());
      changes.add(new Change.Advance(mailbox.id(), done, mailbox.progress()));
      bytes += (long) POSITION_BYTES * done.size();
      bytes += FLIGHT_BYTES * (1L + mailbox.progress().flights().size());
    }
    return new Batch(changes, common, VersionVector.EMPTY);
  }

  /** Returns the record's size. */
  private static long addUpdate(long id, @Nullable SessionRecord record, List<Change> changes) {
    if (record == null) {
      return 0;
    }
    changes.add(new Change.Update(id, record));
    return record.memory();
  }

  private @Nullable Batch nextMessages(Loader loader) {
    List<Change> changes = new ArrayList<>();
    for (long bytes = 0; bytes < PAGE_BYTES && !messages.isEmpty(); ) {
      StoredMessage message = messages.element();
      long[] ids = Objects.requireNonNull(targets.get(message));
      boolean hasContent = loader.needsContent(message);
      if (message.isQueued() && hasContent && !loader.load(message, ids[1])) {
        readAhead(loader);
        break;
      }
      targets.remove(messages.remove());
      if (message.isQueued() && !message.isLost()) {
        changes.add(
            new Change.Enqueue(message, Arrays.copyOfRange(ids, 1, 1 + (int) ids[0]), hasContent));
        bytes += (hasContent ? message.size() : INDEX_BYTES) + Long.BYTES * ids[0];
      }
    }
    isFinished = messages.isEmpty();
    return changes.isEmpty() && !isFinished
        ? null
        : new Batch(changes, VersionVector.EMPTY, isFinished ? reached : VersionVector.EMPTY);
  }

  /** Asks for the next page's contents together, so that they share a round trip. */
  private void readAhead(Loader loader) {
    long bytes = 0;
    for (Iterator<StoredMessage> next = messages.iterator();
        next.hasNext() && bytes < PAGE_BYTES; ) {
      StoredMessage message = next.next();
      bytes += message.size();
      if (message.isQueued() && message.isAbsent() && loader.needsContent(message)) {
        loader.load(message, Objects.requireNonNull(targets.get(message))[1]);
      }
    }
  }
}
