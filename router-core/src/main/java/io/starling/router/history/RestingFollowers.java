package io.starling.router.history;

import io.starling.router.history.api.Place;
import io.starling.router.history.api.Place.Mark;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.routing.Matches;
import io.starling.router.routing.PatternTable;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The followers of a history that have caught up. Followers at the same position form a group,
 * which advances with every read from that position. So an event costs nothing for the followers of
 * other topics, and none of them falls behind. Groups merge when one page passes their positions.
 *
 * <p>Threads: belongs to one loop.
 */
final class RestingFollowers {

  private static final class Group {
    private final Set<Follower> followers = new LinkedHashSet<>();
    private Place place;

    /** The position from which the tail reads for it. */
    private Place readFrom;

    /** The last result of {@link #placeIn}, which most of its followers share. */
    private Place lastOwn;

    /** Whether it has moved since its followers last got their positions. */
    private boolean hasMoved;

    /** Whether the last sweep has left it to an earlier group, and it has not moved since. */
    private boolean isLeftOut;

    private Group(Place position) {
      moveTo(position);
    }

    private void moveTo(Place position) {
      place = key(position);
      readFrom = shared(position);
      lastOwn = position;
    }
  }

  private final Map<Place, Group> groups = new HashMap<>();
  private final Map<Follower, Group> groupOf = new HashMap<>();

  /**
   * All followers, including active ones, because they join and leave less often than they wake.
   */
  private PatternTable<Set<Follower>> byTopic = PatternTable.empty();

  /** Registers a follower that may rest later. */
  void meet(Follower follower) {
    Set<Follower> same = byTopic.get(follower.match, follower.uri);
    if (same == null) {
      same = new LinkedHashSet<>();
      byTopic = byTopic.put(follower.match, follower.uri, same);
    }
    same.add(follower);
  }

  /** Returns all followers with the same subscription as this one, resting or not. */
  List<Follower> alike(Follower example) {
    Set<Follower> same = byTopic.get(example.match, example.uri);
    return same == null ? List.of() : List.copyOf(same);
  }

  /** Updates a follower's position, and removes it. */
  void forget(Follower follower) {
    boolean _ = wake(follower);
    Set<Follower> same = byTopic.get(follower.match, follower.uri);
    if (same != null && same.remove(follower) && same.isEmpty()) {
      byTopic = byTopic.remove(follower.match, follower.uri);
    }
  }

  /** Lets followers rest at their positions. */
  void add(List<Follower> followers) {
    Group group = null;
    for (Follower follower : followers) {
      if (group == null || !group.lastOwn.equals(follower.place())) {
        group = groups.computeIfAbsent(key(follower.place()), _ -> new Group(follower.place()));
        group.lastOwn = follower.place();
      }
      group.followers.add(follower);
      groupOf.put(follower, group);
    }
  }

  /** Returns the position from which to read for a follower's group; null unless it rests. */
  @Nullable Place readFrom(Follower follower) {
    Group group = groupOf.get(follower);
    return group == null ? null : group.readFrom;
  }

  /** Returns the position from which to read for the group at a position; null if there is none. */
  @Nullable Place readFromGroupAt(Place position) {
    Group group = groups.get(key(position));
    return group == null ? null : group.readFrom;
  }

  /** Drops the start time of a position, unless it decides which events follow. */
  static Place shared(Place position) {
    return position.withSince(position.newSequencesSince());
  }

  boolean isEmpty() {
    return groups.isEmpty();
  }

  /**
   * Returns the positions from which a sweep reads. It leaves a group out once if the read of an
   * earlier group will pass it.
   */
  List<Place> sweep() {
    List<Group> earliest = new ArrayList<>();
    List<Group> inOrder =
        groups.values().stream()
            .sorted(Comparator.comparingLong(group -> eventsBefore(group.place)))
            .toList();
    for (Group group : inOrder) {
      group.isLeftOut =
          !group.isLeftOut && earliest.stream().anyMatch(one -> precedes(one.place, group.place));
      if (!group.isLeftOut) {
        earliest.add(group);
      }
    }
    return earliest.stream()
        .map(group -> shared(placeIn(group, group.followers.iterator().next())))
        .toList();
  }

  private static long eventsBefore(Place place) {
    return place.numbers().values().stream().mapToLong(Long::longValue).sum();
  }

  private static boolean precedes(Place one, Place other) {
    return one.numbers().keySet().equals(other.numbers().keySet())
        && one.numbers().keySet().stream()
            .allMatch(sequence -> one.of(sequence) <= other.of(sequence));
  }

  /** Returns the start of a page, and the positions of the groups that are inside the page. */
  List<Place> passedBy(Place start, List<PlacedEvent> events) {
    Place shared = key(start);
    List<Place> passed = new ArrayList<>(List.of(shared));
    if (groups.size() > (groups.containsKey(shared) ? 1 : 0)) {
      Set<Long> publications =
          events.stream().map(event -> event.event().id()).collect(Collectors.toSet());
      groups.keySet().stream()
          .filter(place -> !place.equals(shared) && isInside(place, shared, publications))
          .forEach(passed::add);
    }
    return passed;
  }

  /** Compares marks, because a restored log gives the same numbers to other events. */
  private static boolean isInside(Place place, Place start, Set<Long> publications) {
    return precedes(start, place)
        && place.numbers().keySet().stream()
            .allMatch(
                sequence -> {
                  Mark mark = place.marks().get(sequence);
                  return place.of(sequence) == start.of(sequence)
                      ? Objects.equals(mark, start.marks().get(sequence))
                      : mark != null && publications.contains(mark.publication());
                });
  }

  private static Place placeIn(Group group, Follower follower) {
    Place own = follower.place();
    if (own.since() != group.lastOwn.since() || !own.scope().equals(group.lastOwn.scope())) {
      group.lastOwn =
          new Place(own.since(), group.place.numbers(), group.place.marks(), own.scope());
    }
    return group.lastOwn;
  }

  /** Returns the part of a position that the followers of a group share. */
  private static Place key(Place place) {
    return new Place(0, place.numbers(), place.marks(), Place.Scope.UNKNOWN);
  }

  /** Wakes a follower at its group's position. Returns false if it was not resting. */
  boolean wake(Follower follower) {
    Group group = groupOf.remove(follower);
    if (group == null) {
      return false;
    }
    follower.end(placeIn(group, follower));
    group.followers.remove(follower);
    if (group.followers.isEmpty()) {
      groups.remove(group.place);
    }
    return true;
  }

  /** Wakes and returns all followers at a position. */
  List<Follower> wakeAll(Place place) {
    Group group = groups.get(key(place));
    List<Follower> all = group == null ? List.of() : List.copyOf(group.followers);
    all.forEach(this::wake);
    return all;
  }

  /** Wakes and returns the followers at these positions that match one of the events. */
  List<Follower> wakeFor(List<Place> places, List<PlacedEvent> events) {
    Set<Group> there =
        places.stream()
            .map(place -> groups.get(key(place)))
            .filter(Objects::nonNull)
            .collect(Collectors.toSet());
    if (there.isEmpty()) {
      return List.of();
    }
    List<Follower> woken = new ArrayList<>();
    for (Uri topic : events.stream().map(event -> event.event().topic()).distinct().toList()) {
      Matches<Set<Follower>> matches = new Matches<>();
      byTopic.matchAll(topic, matches);
      for (int i = 0; i < matches.size(); i++) {
        for (Follower follower : matches.get(i)) {
          if (there.contains(groupOf.get(follower)) && wake(follower)) {
            woken.add(follower);
          }
        }
      }
    }
    return woken;
  }

  /** Moves a group past other topics' events. Returns false if no group is at the position. */
  boolean move(Place from, Place to) {
    Group group = groups.remove(key(from));
    if (group == null) {
      return false;
    }
    group.hasMoved |= !from.numbers().equals(to.numbers());
    Group joined = join(group, groups.get(key(to)));
    joined.moveTo(to);
    joined.isLeftOut = false;
    groups.put(joined.place, joined);
    return true;
  }

  private Group join(Group one, @Nullable Group other) {
    if (other == null) {
      return one;
    }
    if (one.followers.size() < other.followers.size()) {
      return join(other, one);
    }
    other.followers.forEach(follower -> groupOf.put(follower, one));
    one.followers.addAll(other.followers);
    one.hasMoved |= other.hasMoved;
    return one;
  }

  /** Reports the new positions to the followers that have moved. */
  void tell() {
    for (Group group : groups.values()) {
      if (group.hasMoved) {
        group.hasMoved = false;
        group.followers.forEach(follower -> follower.passed(placeIn(group, follower)));
      }
    }
  }
}
