package io.starling.mqtt.persistent.state;

import io.starling.router.port.Principal;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The queue of a session or a group, and the session's state. A message can arrive before the
 * record of its session, so a mailbox need not have a record.
 */
public final class Mailbox {

  private static final Lane[] NO_LANES = {};

  private final long id;
  private @Nullable SessionRecord record;
  private Principal.@Nullable Rights reader;
  private Progress progress = Progress.NONE;
  private Lane[] lanes = NO_LANES;
  private long bytes;
  private long lastOwnChange;

  /** The period of the {@link ChangeHistory} in which a change last named this mailbox. */
  int touchedPeriod;

  /** Messages that were delivered on another node, and have not arrived on this one. */
  private DonePosition doneAhead = DonePosition.NONE;

  Mailbox(long id) {
    this.id = id;
  }

  /** Returns the id of the session or group. */
  public long id() {
    return id;
  }

  /** Returns the session's record, which can be a tombstone. */
  public @Nullable SessionRecord record() {
    return record;
  }

  /** Returns the session's record, unless the session has ended. */
  public @Nullable SessionRecord session() {
    return record == null || record.state() == SessionRecord.State.ENDED ? null : record;
  }

  /** Returns whose grants filter the session's messages, or null if they are not filtered. */
  public Principal.@Nullable Rights reader() {
    return reader;
  }

  /** Returns the session's unfinished exchanges. */
  public Progress progress() {
    return progress;
  }

  /** Returns the sequence number of this process's last change to the record or the progress. */
  public long lastOwnChange() {
    return lastOwnChange;
  }

  void setLastOwnChange(long sequence) {
    lastOwnChange = sequence;
  }

  /** Returns the number of queued messages. */
  public int size() {
    int size = 0;
    for (Lane lane : lanes) {
      size += lane.size();
    }
    return size;
  }

  /** Returns the size of the queued messages. */
  public long bytes() {
    return bytes;
  }

  /** Returns the oldest queued message that a position does not cover, or null. */
  public @Nullable StoredMessage firstAfter(VersionVector position) {
    return firstAfter(position, _ -> true);
  }

  /** Like {@link #firstAfter}, but skips each origin whose next message is not accepted. */
  public @Nullable StoredMessage firstAfter(
      VersionVector position, Predicate<StoredMessage> isAccepted) {
    StoredMessage oldest = null;
    for (Lane lane : lanes) {
      int index = lane.indexAfter(position.get(lane.origin()));
      if (index < lane.size()
          && (oldest == null || lane.get(index).stamp() < oldest.stamp())
          && isAccepted.test(lane.get(index))) {
        oldest = lane.get(index);
      }
    }
    return oldest;
  }

  /** Returns up to {@code count} messages that follow a message of the same origin. */
  public List<StoredMessage> following(StoredMessage message, int count) {
    Lane lane = lane(message.origin());
    if (lane == null) {
      return List.of();
    }
    int first = lane.indexAfter(message.sequence());
    return IntStream.range(first, Math.min(lane.size(), first + count))
        .mapToObj(lane::get)
        .toList();
  }

  /** Passes the queued messages of some origins. */
  public void forEachOf(LongPredicate origins, Consumer<StoredMessage> action) {
    for (Lane lane : lanes) {
      if (origins.test(lane.origin())) {
        IntStream.range(0, lane.size()).mapToObj(lane::get).forEach(action);
      }
    }
  }

  /** Returns a queued message, or null. */
  public @Nullable StoredMessage find(long origin, long sequence) {
    StoredMessage last = lastUpTo(origin, sequence);
    return last != null && last.sequence() == sequence ? last : null;
  }

  /** Returns an origin's last queued message up to a sequence number, or null. */
  public @Nullable StoredMessage lastUpTo(long origin, long sequence) {
    Lane lane = lane(origin);
    int index = lane == null ? -1 : lane.indexAfter(sequence) - 1;
    return lane != null && index >= 0 ? lane.get(index) : null;
  }

  /** Returns the number of queued messages up to a position. */
  public int countUpTo(VersionVector position) {
    int count = 0;
    for (Lane lane : lanes) {
      count += lane.indexAfter(position.get(lane.origin()));
    }
    return count;
  }

  /** Returns whether a message is still queued. */
  public boolean contains(StoredMessage message) {
    return find(message.origin(), message.sequence()) != null;
  }

  /** Returns the position of the last queued message of each origin. */
  public VersionVector end() {
    VersionVector end = VersionVector.EMPTY;
    for (Lane lane : lanes) {
      end = end.with(lane.origin(), lane.get(lane.size() - 1).sequence());
    }
    return end;
  }

  /** Returns the part of the done position that this queue shares with others. */
  VersionVector floor() {
    return doneAhead.floor();
  }

  /** Returns how far the queue is done, where that differs from a floor. */
  VersionVector done(Floor floor, VersionVector seen) {
    VersionVector done = floor.exceptionsFor(doneAhead);
    for (Lane lane : lanes) {
      long before = Math.min(lane.get(0).sequence() - 1, seen.get(lane.origin()));
      done = done.with(lane.origin(), before);
    }
    return done;
  }

  void forEachAfter(VersionVector position, Consumer<StoredMessage> action) {
    for (Lane lane : lanes) {
      for (int i = lane.indexAfter(position.get(lane.origin())); i < lane.size(); i++) {
        action.accept(lane.get(i));
      }
    }
  }

  void setRecord(SessionRecord newer) {
    record = newer;
    ReadRights rights = ReadRights.among(newer.subscriptions());
    reader = rights == null ? null : rights.subjectOf(newer.owner());
  }

  /** Returns whether anything has changed. */
  boolean merge(Progress other, boolean isLive) {
    Progress merged = progress.merge(other, isLive);
    boolean isChanged = !merged.equals(progress);
    progress = isChanged ? merged : progress;
    return isChanged;
  }

  /** Returns false if the message is already queued or done. */
  boolean add(StoredMessage message) {
    if (message.sequence() <= doneAhead.get(message.origin())) {
      return false;
    }
    Lane lane = lane(message.origin());
    if (lane == null) {
      lane = new Lane(message.origin());
      lanes = Arrays.copyOf(lanes, lanes.length + 1);
      lanes[lanes.length - 1] = lane;
    }
    boolean isAdded = lane.add(message);
    bytes += isAdded ? message.size() : 0;
    return isAdded;
  }

  /** Removes the messages up to a position, and returns whether anything has changed. */
  boolean advance(Floor floor, VersionVector exceptions, Consumer<StoredMessage> removed) {
    DonePosition done = floor.with(exceptions);
    long before = bytes;
    boolean hasEmptyLane = false;
    for (Lane lane : lanes) {
      for (int count = lane.indexAfter(done.get(lane.origin())); count > 0; count--) {
        StoredMessage message = lane.removeFirst();
        bytes -= message.size();
        removed.accept(message);
      }
      hasEmptyLane |= lane.size() == 0;
    }
    if (hasEmptyLane) {
      lanes = Arrays.stream(lanes).filter(lane -> lane.size() > 0).toList().toArray(NO_LANES);
    }
    boolean isFurther = floor.isAhead(exceptions, doneAhead);
    doneAhead = floor.max(exceptions, doneAhead);
    return isFurther || bytes != before;
  }

  private @Nullable Lane lane(long origin) {
    for (Lane lane : lanes) {
      if (lane.origin() == origin) {
        return lane;
      }
    }
    return null;
  }
}
