package io.starling.router.history.api;

import io.starling.router.port.TopicPattern;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The events of a history that were deleted with it. A new history of the same name has new
 * sequences, so a position that has one of the old sequences is older than the deletion.
 *
 * @param ends the position after the last event at each deletion, oldest first. Its start time is
 *     the time of the deletion.
 */
public record DeletedEvents(List<Place> ends) {

  /** For a position that no deletion has affected. */
  public static final DeletedEvents NONE = new DeletedEvents(List.of());

  /** Returns the deletions that happened after a position was saved. */
  public DeletedEvents since(Place position) {
    if (position.numbers().isEmpty()) {
      long time = position.since();
      return new DeletedEvents(
          ends.stream().filter(end -> 0 < time && time < end.since()).toList());
    }
    return new DeletedEvents(
        ends.stream()
            .dropWhile(
                end -> Collections.disjoint(end.numbers().keySet(), position.numbers().keySet()))
            .toList());
  }

  /** Adds the events up to the end of a later history of the same name. */
  public DeletedEvents plus(Place end) {
    return new DeletedEvents(Stream.concat(ends.stream(), Stream.of(end)).toList());
  }

  public boolean isNone() {
    return ends.isEmpty();
  }

  /** Returns whether the events were in a history of this name. */
  public boolean wereIn(TopicPattern history) {
    return ends.stream().anyMatch(end -> end.belongsTo(history));
  }

  /**
   * Returns whether {@link #countAfter} is exact. The count omits events that were only on a node
   * that was unreachable during a deletion.
   */
  public boolean canCountAfter(Place position) {
    return !isNone()
        && !position.numbers().isEmpty()
        && ends.stream().allMatch(end -> end.scope().isComplete());
  }

  /** Returns the number of the events that follow a position; 0 if it has only a time. */
  public long countAfter(Place position) {
    if (position.numbers().isEmpty()) {
      return 0;
    }
    Place end = end();
    return end.numbers().keySet().stream()
        .mapToLong(
            sequence -> end.of(sequence) - Math.clamp(position.of(sequence), 0, end.of(sequence)))
        .sum();
  }

  /** Returns a position without the deleted sequences, which no longer precedes the deletions. */
  public Place removeFrom(Place position) {
    TreeMap<Long, Long> numbers = new TreeMap<>(position.numbers());
    numbers.keySet().removeAll(end().numbers().keySet());
    return position.withNumbers(numbers);
  }

  private Place end() {
    return ends.stream().reduce(Place.START, Place::merged);
  }
}
