package io.starling.mqtt.persistent.state;

import io.starling.mqtt.topic.TopicFilter;
import io.starling.router.loop.LongMap;
import io.starling.router.routing.Matches;
import io.starling.router.routing.PatternTable;
import io.starling.wamp.uri.Uri;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds the sessions and groups of one realm whose subscriptions match a topic. */
public final class Routes {

  /** The subscribers of one pattern. Most patterns have one, which needs no map. */
  private static final class Route {
    long firstId;
    @Nullable Subscription first;
    @Nullable LongMap<Subscription> others;
  }

  private final Matches<Route> matches = new Matches<>();
  private volatile PatternTable<Route> byPattern = PatternTable.empty();

  private volatile boolean hasGroups;
  private int groups;

  Routes() {}

  /** Returns whether the realm has a shared subscription. Safe for all threads. */
  public boolean hasGroups() {
    return hasGroups;
  }

  void countGroups(int difference) {
    groups += difference;
    hasGroups = groups > 0;
  }

  /** Returns whether any subscription matches a topic. Safe for all threads. */
  public boolean matchesAny(Uri topic) {
    return byPattern.matchesAny(topic);
  }

  /** Passes each matching subscription, with the id of its session or group. */
  public void match(Uri topic, LongMap.EntryConsumer<Subscription> action) {
    matches.clear();
    byPattern.matchAll(topic, matches);
    for (int i = 0; i < matches.size(); i++) {
      Route route = matches.get(i);
      if (route.first != null) {
        action.accept(route.firstId, route.first);
      }
      if (route.others != null) {
        route.others.forEach(action);
      }
    }
  }

  void put(long id, Subscription subscription) {
    TopicFilter pattern = subscription.pattern();
    Route route = byPattern.get(pattern.match(), pattern.uri());
    if (route == null) {
      route = new Route();
      byPattern = byPattern.put(pattern.match(), pattern.uri(), route);
    }
    if (route.firstId == id || (route.first == null && route.others == null)) {
      route.firstId = id;
      route.first = subscription;
    } else {
      route.others = route.others == null ? new LongMap<>() : route.others;
      route.others.put(id, subscription);
    }
  }

  /** Removes a subscription, unless {@link #put} has replaced it with different options. */
  void remove(long id, Subscription subscription) {
    TopicFilter pattern = subscription.pattern();
    Route route = Objects.requireNonNull(byPattern.get(pattern.match(), pattern.uri()));
    if (route.firstId == id && subscription.equals(route.first)) {
      route.firstId = 0;
      route.first = null;
    } else if (route.others != null && subscription.equals(route.others.get(id))) {
      route.others.remove(id);
      route.others = route.others.isEmpty() ? null : route.others;
    }
    if (route.first == null && route.others == null) {
      byPattern = byPattern.remove(pattern.match(), pattern.uri());
    }
  }
}
