package io.starling.mqtt.persistent.state;

import java.util.IdentityHashMap;

/**
 * The {@linkplain Batch#floor floor} of one batch, while the batch is applied or written. It is
 * compared once with each floor that the table's queues share, so the work for a single queue does
 * not grow with the number of origins.
 */
final class Floor {

  /**
   * The result of merging this floor into a queue's. Both parts omit what the table has seen.
   *
   * @param merged the higher entries of both floors
   * @param gained the entries in which this floor is the higher one
   */
  private record Merge(VersionVector merged, VersionVector gained) {}

  private final VersionVector vector;
  private final SessionTable table;
  private final IdentityHashMap<VersionVector, Merge> merges = new IdentityHashMap<>(1);
  private final IdentityHashMap<VersionVector, VersionVector> differences =
      new IdentityHashMap<>(1);

  Floor(VersionVector vector, SessionTable table) {
    this.vector = vector;
    this.table = table;
  }

  boolean isEmpty() {
    return vector.size() == 0;
  }

  /** Returns the position of a queue whose change has some exceptions from this floor. */
  DonePosition with(VersionVector exceptions) {
    return new DonePosition(vector, exceptions);
  }

  /** Returns whether this floor and its exceptions are ahead of both a queue and the table. */
  boolean isAhead(VersionVector exceptions, DonePosition queue) {
    DonePosition done = with(exceptions);
    VersionVector gained = mergeInto(queue.floor()).gained();
    VersionVector special = queue.exceptions().withAll(exceptions);
    int overridden = 0;
    for (int i = 0; i < special.size(); i++) {
      long origin = special.origin(i);
      if (done.get(origin) > atLeastSeen(origin, queue.get(origin))) {
        return true;
      }
      overridden += gained.has(origin) ? 1 : 0;
    }
    return gained.size() > overridden;
  }

  /** Returns the higher of two positions. It is exact only where it is ahead of the table. */
  DonePosition max(VersionVector exceptions, DonePosition queue) {
    DonePosition done = with(exceptions);
    VersionVector floor = mergeInto(queue.floor()).merged();
    VersionVector special = queue.exceptions().withAll(exceptions);
    VersionVector kept = VersionVector.EMPTY;
    for (int i = 0; i < special.size(); i++) {
      long origin = special.origin(i);
      long sequence = Math.max(done.get(origin), queue.get(origin));
      if (atLeastSeen(origin, sequence) != atLeastSeen(origin, floor.get(origin))) {
        kept = kept.with(origin, sequence);
      }
    }
    return floor.size() + kept.size() == 0 ? DonePosition.NONE : new DonePosition(floor, kept);
  }

  private Merge mergeInto(VersionVector other) {
    return merges.computeIfAbsent(
        other,
        _ -> {
          VersionVector gained = vector.beyond(table.seen()).beyond(other);
          return new Merge(other.beyond(table.seen()).withAll(gained), gained);
        });
  }

  /**
   * Returns the exceptions that turn this floor into the higher of a queue's position and the
   * table's.
   */
  VersionVector exceptionsFor(DonePosition queue) {
    VersionVector exceptions = differences.computeIfAbsent(queue.floor(), this::differenceTo);
    for (int i = 0; i < queue.exceptions().size(); i++) {
      long origin = queue.exceptions().origin(i);
      exceptions = exceptions.with(origin, atLeastSeen(origin, queue.get(origin)));
    }
    return exceptions;
  }

  private VersionVector differenceTo(VersionVector other) {
    VersionVector wanted = table.seen().max(other);
    return vector.beyond(wanted).min(wanted).withAll(wanted.beyond(vector));
  }

  private long atLeastSeen(long origin, long sequence) {
    return Math.max(sequence, table.seen().get(origin));
  }
}
