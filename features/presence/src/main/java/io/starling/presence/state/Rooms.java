package io.starling.presence.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The members of all nodes by room, and the schedule of the rooms' batches. */
final class Rooms {

  /** A batch ends with the user that reaches this size, in bytes. */
  private static final int BATCH_SIZE = 64 << 10;

  /** Bounds the time that one poll takes. */
  private static final int CHANGES_PER_POLL = 2_000;

  /** A larger room collects its changes proportionally longer. */
  private static final int SMALL_ROOM = 1_000;

  private static final int SLOWDOWN_MAX = 10;

  private record Due(long time, Room room) {}

  private final long intervalNanos;
  private final RealmMemory memory;
  private final Map<RoomId, Room> rooms = new HashMap<>();
  private final Queue<Due> schedule = new PriorityQueue<>(Comparator.comparingLong(Due::time));
  private long lastVersion;

  Rooms(PresenceSettings settings, RealmMemory memory) {
    this.intervalNanos = settings.batchInterval().toNanos();
    this.memory = memory;
  }

  @Nullable Room find(RoomId id) {
    return rooms.get(id);
  }

  /** Returns the memory that {@link #put} would add, in bytes. */
  long growth(@Nullable Member before, Member after) {
    return (long) after.memory()
        - (before == null ? 0 : before.memory())
        + (rooms.containsKey(after.room()) ? 0 : RealmMemory.of(after.room()));
  }

  /**
   * Adds a member or replaces it. The caller has reserved the {@link #growth}.
   *
   * @return the stored member, which the caller keeps instead of its own copy
   */
  Member put(@Nullable Member before, Member after, long now) {
    Room room = rooms.computeIfAbsent(after.room(), Room::new);
    Member stored = after.sharing(room.id());
    room.replace(after.user(), before, stored);
    if (before != null) {
      memory.attribute(before, -before.memory());
    }
    memory.attribute(after, after.memory());
    scheduleBatch(room, now);
    return stored;
  }

  void remove(Member member, long now) {
    Room room = Objects.requireNonNull(rooms.get(member.room()));
    room.replace(member.user(), member, null);
    memory.attribute(member, -member.memory());
    memory.release(room.id().realm(), member.memory());
    scheduleBatch(room, now);
  }

  private void scheduleBatch(Room room, long now) {
    if (!room.isBusy) {
      room.isBusy = true;
      long sessions = Math.clamp(room.sessions(), SMALL_ROOM, SMALL_ROOM * SLOWDOWN_MAX);
      schedule.add(new Due(now + intervalNanos * sessions / SMALL_ROOM, room));
    }
  }

  /** Returns when the next batch is due, or {@link Tracker#NEVER}. */
  long nextPoll() {
    return schedule.isEmpty() ? Tracker.NEVER : schedule.element().time();
  }

  /** Publishes the batches that are due. */
  List<Batch> poll(long now) {
    List<Batch> batches = new ArrayList<>();
    int work = 0;
    while (work < CHANGES_PER_POLL && !schedule.isEmpty() && schedule.element().time() <= now) {
      Room room = schedule.remove().room();
      if (room.hasChanges()) {
        Batch batch = room.publish(nextVersion(now), BATCH_SIZE);
        room.hasBacklog = room.hasChanges();
        batches.add(batch);
        work += batch.changes();
      } else {
        settle(room);
        work++;
      }
    }
    return batches;
  }

  /** Lets a room publish its next batch. */
  void delivered(RoomId id, long now) {
    Room room = Objects.requireNonNull(rooms.get(id));
    if (!room.hasChanges()) {
      settle(room);
    } else if (room.hasBacklog) {
      schedule.add(new Due(now, room));
    } else {
      room.isBusy = false;
      scheduleBatch(room, now);
    }
  }

  /** Marks a room without changes as idle, and deletes it if it is empty. */
  private void settle(Room room) {
    room.isBusy = false;
    if (room.sessions() == 0) {
      rooms.remove(room.id());
      memory.release(room.id().realm(), RealmMemory.of(room.id()));
    }
  }

  Page page(RoomId id, @Nullable String after, int sizeMax, long now) {
    Room room = rooms.get(id);
    long version = nextVersion(now);
    return room == null
        ? new Page(version, 0, List.of(), null)
        : room.page(version, after, sizeMax);
  }

  /**
   * Versions keep growing when a room is deleted and created again. They follow the time, because a
   * counter would show one realm how busy the others are.
   */
  private long nextVersion(long now) {
    lastVersion = Math.max(lastVersion + 1, TimeUnit.NANOSECONDS.toMicros(now));
    return lastVersion;
  }
}
