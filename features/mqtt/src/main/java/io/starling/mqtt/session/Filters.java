package io.starling.mqtt.session;

import io.starling.mqtt.topic.TopicFilter;
import io.starling.router.loop.LongMap;
import io.starling.router.memory.TopicMatch;
import io.starling.router.routing.Matches;
import io.starling.router.routing.PatternTable;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/** The subscriptions of one client. Most devices have only one, which needs no index. */
final class Filters {

  private @Nullable Filter only;
  private @Nullable LongMap<Filter> byId;
  private PatternTable<Filter> byPattern = PatternTable.empty();

  boolean hasSeveral() {
    return byId != null && byId.size() > 1;
  }

  @Nullable Filter get(long subscription) {
    if (byId != null) {
      return byId.get(subscription);
    }
    return only != null && only.subscription() == subscription ? only : null;
  }

  @Nullable Filter get(TopicFilter pattern) {
    if (byId != null) {
      return byPattern.get(pattern.match(), pattern.uri());
    }
    return only != null && only.pattern().equals(pattern) ? only : null;
  }

  /** Adds the subscriptions that match a topic. */
  void match(Uri topic, Matches<Filter> out) {
    if (only == null) {
      byPattern.matchAll(topic, out);
    } else if (TopicMatch.matches(only.pattern().match(), only.pattern().uri(), topic)) {
      out.add(only);
    }
  }

  /** Adds a subscription, or replaces the one with its id. */
  void put(Filter filter) {
    Filter first = only;
    if (byId == null && (first == null || first.subscription() == filter.subscription())) {
      only = filter;
      return;
    }
    only = null;
    if (first != null) {
      index(first);
    }
    index(filter);
  }

  private void index(Filter filter) {
    if (byId == null) {
      byId = new LongMap<>();
    }
    byId.put(filter.subscription(), filter);
    byPattern = byPattern.put(filter.pattern().match(), filter.pattern().uri(), filter);
  }

  void remove(Filter filter) {
    only = null;
    if (byId != null) {
      byId.remove(filter.subscription());
      byPattern = byPattern.remove(filter.pattern().match(), filter.pattern().uri());
    }
  }
}
