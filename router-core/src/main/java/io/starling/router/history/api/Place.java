package io.starling.router.history.api;

import io.starling.router.memory.TopicMatch;
import io.starling.router.port.TopicPattern;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A reader's position in a durable history. Each node writes a sequence of events, numbered from 1
 * without gaps, and a position has the number of the last event read for each of them. So events
 * that arrive late, from a node that was cut off, are not skipped. Immutable.
 *
 * <p>Numbers are meaningful in one history only, and only until its log is restored from an older
 * state. The {@link Scope} and the {@link Mark}s detect both cases and locate the position again.
 *
 * @param since the time at which the reader started, in milliseconds since 1970 in UTC
 * @param numbers by sequence
 * @param marks by sequence, for those where one is known
 */
public record Place(
    long since, SortedMap<Long, Long> numbers, SortedMap<Long, Mark> marks, Scope scope) {

  /** Before all events. */
  public static final Place START = at(0);

  /** Allows for clock differences where a time of one node is applied to the logs of others. */
  private static final long CLOCK_MARGIN_MILLIS = 10_000;

  /**
   * Identifies an event at or before a sequence's number. An event has the same id and time in
   * every history that stores it.
   *
   * @param lineage identifies the start of the log from which the event was read; 0 if unknown
   */
  public record Mark(long publication, long unixMillis, long lineage) {

    /** Creates a mark whose lineage is unknown. */
    public Mark(long publication, long unixMillis) {
      this(publication, unixMillis, 0);
    }

    /** Returns the mark of an event. */
    public static Mark of(PlacedEvent event) {
      return new Mark(event.event().id(), event.unixMillis(), event.lineage());
    }
  }

  /**
   * What the numbers of a position refer to.
   *
   * @param history a hash of the history's pattern; 0 if unknown
   * @param generation how often the position was translated to another history or rewound; numbers
   *     of different generations are not comparable
   * @param isComplete whether every member of the cluster has reported its sequences to the reader
   */
  public record Scope(long history, int generation, boolean isComplete) {

    /** The scope of a position that has not been used with any history yet. */
    public static final Scope UNKNOWN = new Scope(0, 0, false);
  }

  /** Copies the maps. */
  public Place {
    numbers = unmodifiable(new TreeMap<>(numbers));
    TreeMap<Long, Mark> used = new TreeMap<>(marks);
    used.keySet().retainAll(numbers.keySet());
    marks = unmodifiable(used);
  }

  private static <V> SortedMap<Long, V> unmodifiable(SortedMap<Long, V> map) {
    return map.isEmpty() ? Collections.emptySortedMap() : Collections.unmodifiableSortedMap(map);
  }

  /** Creates a position without marks whose history is unknown. */
  public Place(long since, SortedMap<Long, Long> numbers) {
    this(since, numbers, Collections.emptySortedMap(), Scope.UNKNOWN);
  }

  /** Returns the position before the events of a time, in milliseconds since 1970 in UTC. */
  public static Place at(long unixMillis) {
    return new Place(unixMillis, Collections.emptySortedMap());
  }

  /** Returns whether the position has a number for a sequence. */
  public boolean has(long sequence) {
    return numbers.containsKey(sequence);
  }

  /** Returns the number of the last event read of a sequence; 0 for none. */
  public long of(long sequence) {
    return numbers.getOrDefault(sequence, 0L);
  }

  /**
   * Returns the time from which sequences without a number are read. Once the reader has seen every
   * member, such a sequence is new and is read in full, whatever its node's clock says.
   */
  public long newSequencesSince() {
    return scope.isComplete ? 0 : since;
  }

  /** Returns whether the same events follow both positions, whatever their start times are. */
  public boolean readsLike(Place other) {
    return newSequencesSince() == other.newSequencesSince()
        && scope.equals(other.scope)
        && numbers.equals(other.numbers)
        && marks.equals(other.marks);
  }

  /** Returns the latest time that the reader is known to have reached; 0 for none. */
  public long latestMillis() {
    return marks.values().stream().mapToLong(Mark::unixMillis).reduce(since, Math::max);
  }

  /** Returns {@link Scope#generation}. */
  public int generation() {
    return scope.generation;
  }

  // ------------------------------------------------------------------------------------ moving

  /** Returns the position after a number. Moving backwards drops the sequence's mark. */
  public Place with(long sequence, long number) {
    return with(sequence, number, number < of(sequence) ? null : marks.get(sequence));
  }

  /** Returns the position after a number, with this mark or with none. */
  public Place with(long sequence, long number, @Nullable Mark mark) {
    TreeMap<Long, Long> nextNumbers = new TreeMap<>(numbers);
    nextNumbers.put(sequence, number);
    TreeMap<Long, Mark> nextMarks = new TreeMap<>(marks);
    nextMarks.compute(sequence, (_, _) -> mark);
    return new Place(since, nextNumbers, nextMarks, scope);
  }

  /** Returns the position after an event. */
  public Place after(PlacedEvent event) {
    return with(event.sequence(), event.number(), Mark.of(event));
  }

  /** Replaces the numbers. None of them may be before the marked event of its sequence. */
  public Place withNumbers(SortedMap<Long, Long> others) {
    return new Place(since, others, marks, scope);
  }

  /** Replaces the start time. */
  public Place withSince(long unixMillis) {
    return unixMillis == since ? this : new Place(unixMillis, numbers, marks, scope);
  }

  /** Returns the position of a reader that has read the events of both positions. */
  public Place merged(Place other) {
    TreeMap<Long, Long> allNumbers = new TreeMap<>(numbers);
    other.numbers.forEach((sequence, number) -> allNumbers.merge(sequence, number, Math::max));
    TreeMap<Long, Mark> allMarks = new TreeMap<>(marks);
    BinaryOperator<Mark> later = BinaryOperator.maxBy(Comparator.comparingLong(Mark::unixMillis));
    other.marks.forEach((sequence, mark) -> allMarks.merge(sequence, mark, later));
    Scope newer = PlaceText.pack(scope) >= PlaceText.pack(other.scope) ? scope : other.scope;
    return new Place(Math.min(since, other.since), allNumbers, allMarks, newer);
  }

  /** Returns a position that is at or before both this and another one, of any history. */
  public Place earliest(Place other) {
    if (scope.history != other.scope.history || generation() != other.generation()) {
      return at(Math.min(unreadSince(), other.unreadSince()));
    }
    Scope safer = scope.isComplete ? scope : other.scope;
    Place both = START.withSince(Math.min(since, other.since)).withScope(safer);
    for (long sequence : numbers.keySet()) {
      if (other.has(sequence)) {
        Place slower = of(sequence) <= other.of(sequence) ? this : other;
        both = both.with(sequence, slower.of(sequence), slower.marks.get(sequence));
      }
    }
    return both;
  }

  private long unreadSince() {
    return unreadSince(marks.values());
  }

  /**
   * Returns a time at or before the unread events that follow some of this position's marks, for
   * use where its numbers mean nothing.
   */
  public long unreadSince(Collection<Mark> some) {
    boolean lacksMarks =
        numbers.keySet().stream().anyMatch(one -> of(one) > 0 && !marks.containsKey(one));
    if (some.isEmpty() || lacksMarks) {
      return since;
    }
    long earliest = some.stream().mapToLong(Mark::unixMillis).min().orElseThrow();
    return numbers.size() == 1 ? earliest : earliest - CLOCK_MARGIN_MILLIS;
  }

  // ------------------------------------------------------------------------------------- scope

  /** Returns whether the position names its history. */
  public boolean hasHistory() {
    return scope.history != 0;
  }

  /** Returns whether the position names this history. */
  public boolean belongsTo(TopicPattern history) {
    return scope.history == PlaceText.hash(history);
  }

  /** Returns the same numbers as a position in a history. */
  public Place in(TopicPattern history) {
    return withScope(new Scope(PlaceText.hash(history), scope.generation, scope.isComplete));
  }

  /** Records that every member of the cluster has reported its sequences. */
  public Place completed() {
    return withScope(new Scope(scope.history, scope.generation, true));
  }

  /** Returns this position in the generation that follows {@code previous}'s. */
  public Place succeeding(Place previous) {
    int next = Math.min(previous.generation() + 1, PlaceText.GENERATION_MAX);
    return withScope(new Scope(scope.history, next, scope.isComplete));
  }

  private Place withScope(Scope other) {
    return new Place(since, numbers, marks, other);
  }

  /**
   * Returns the history that a subscription reads from this position: the position's own, as long
   * as that covers the subscription; otherwise the closest one that does; otherwise null.
   */
  public <T extends TopicPattern> @Nullable T historyAmong(
      Collection<T> durable, MatchPolicy match, Uri uri) {
    for (T history : durable) {
      if (TopicMatch.covers(history.match(), history.uri(), match, uri) && belongsTo(history)) {
        return history;
      }
    }
    return TopicMatch.closest(durable, match, uri);
  }

  // -------------------------------------------------------------------------------------- text

  /** Returns the opaque string that clients store. */
  public String text() {
    return PlaceText.write(since, numbers, marks, scope);
  }

  /** Parses {@link #text}; returns null if the string is not a position. */
  public static @Nullable Place of(String text) {
    return PlaceText.read(text);
  }
}
