package io.starling.router.history;

import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.routing.Matches;
import io.starling.router.routing.PatternTable;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The followers of a history that have caught up. Those at the same position are a group, which
 * goes along with whoever reads on from there. So an event costs nothing for the followers of other
 * topics, however many they are, and none of them falls behind.
 *
 * <p>Threads: belongs to one loop.
 */
final class RestingFollowers {

  private static final class Group {
    private final Set<Follower> followers = new LinkedHashSet<>();
    private Place place;

    /** Whether it has moved since its followers were told where they are. */
    private boolean hasMoved;

    private Group(Place place) {
      this.place = place;
    }
  }

  private final Map<Place, Group> groups = new HashMap<>();
  private final Map<Follower, Group> groupOf = new HashMap<>();

  /** All followers, also those that do not rest: they come and go far less often than they wake. */
  private PatternTable<Set<Follower>> byTopic = PatternTable.empty();

  /** Gets to know a follower that may rest later. */
  void meet(Follower follower) {
    Set<Follower> same = byTopic.get(follower.match, follower.uri);
    if (same == null) {
      same = new LinkedHashSet<>();
      byTopic = byTopic.put(follower.match, follower.uri, same);
    }
    same.add(follower);
  }

  /** Forgets a follower, which is told where it is. */
  void forget(Follower follower) {
    boolean _ = wake(follower);
    Set<Follower> same = byTopic.get(follower.match, follower.uri);
    if (same != null && same.remove(follower) && same.isEmpty()) {
      byTopic = byTopic.remove(follower.match, follower.uri);
    }
  }

  /** Lets a follower rest at its place. */
  void add(Follower follower) {
    Group group = groups.computeIfAbsent(key(follower.place()), Group::new);
    group.followers.add(follower);
    groupOf.put(follower, group);
  }

  boolean isEmpty() {
    return groups.isEmpty();
  }

  /** Returns the place of one follower of each group. */
  List<Place> places() {
    return groups.values().stream()
        .map(group -> placeIn(group, group.followers.iterator().next()))
        .toList();
  }

  private static Place placeIn(Group group, Follower follower) {
    Place own = follower.place();
    return new Place(own.since(), group.place.numbers(), group.place.marks(), own.scope());
  }

  /** Returns the part of a position that the followers of a group share. */
  private static Place key(Place place) {
    return new Place(0, place.numbers(), place.marks(), Place.Scope.UNKNOWN);
  }

  /** Ends the rest of a follower, at the place of its group; false when it did not rest. */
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

  /** Ends the rest of all at a place, and returns them. */
  List<Follower> wakeAll(Place place) {
    Group group = groups.get(key(place));
    List<Follower> all = group == null ? List.of() : List.copyOf(group.followers);
    all.forEach(this::wake);
    return all;
  }

  /** Ends the rest of those at a place that one of the next events is for, and returns them. */
  List<Follower> wakeFor(Place place, List<PlacedEvent> events) {
    Group group = groups.get(key(place));
    if (group == null) {
      return List.of();
    }
    List<Follower> woken = new ArrayList<>();
    for (Uri topic : events.stream().map(event -> event.event().topic()).distinct().toList()) {
      Matches<Set<Follower>> matches = new Matches<>();
      byTopic.matchAll(topic, matches);
      for (int i = 0; i < matches.size(); i++) {
        for (Follower follower : matches.get(i)) {
          if (group.followers.contains(follower) && wake(follower)) {
            woken.add(follower);
          }
        }
      }
    }
    return woken;
  }

  /** Moves those at a place over events that are not for them; false when nobody is there. */
  boolean move(Place from, Place to) {
    Group group = groups.remove(key(from));
    if (group == null) {
      return false;
    }
    group.hasMoved |= !from.numbers().equals(to.numbers());
    Group joined = join(group, groups.get(key(to)));
    joined.place = key(to);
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

  /** Tells those that were moved where they are now. */
  void tell() {
    for (Group group : groups.values()) {
      if (group.hasMoved) {
        group.hasMoved = false;
        group.followers.forEach(follower -> follower.passed(placeIn(group, follower)));
      }
    }
  }
}
