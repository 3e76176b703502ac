package io.starling.mqtt.session;

import io.starling.mqtt.topic.TopicFilter;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The filters of a persistent session whose retained messages were replayed before their fence had
 * passed. A retained event that arrives until then may be in no queue, so its filters are replayed
 * again.
 */
final class EarlyReplays {

  private final Set<TopicFilter> patterns = new HashSet<>();
  private final Set<TopicFilter> outdated = new LinkedHashSet<>();
  private int fences;

  /** Adds the filters that precede one fence. */
  void add(Collection<TopicFilter> replayed) {
    patterns.addAll(replayed);
    fences++;
  }

  /** A retained event has matched some filters. Returns whether one of them was replayed early. */
  boolean changed(List<Filter> matching) {
    List<TopicFilter> early =
        matching.stream().map(Filter::pattern).filter(patterns::contains).toList();
    outdated.addAll(early);
    return !early.isEmpty();
  }

  /** A fence has passed. Returns the filters to replay again. */
  List<TopicFilter> passed() {
    fences--;
    List<TopicFilter> due = List.copyOf(outdated);
    outdated.clear();
    return due;
  }

  boolean awaitsFence() {
    return fences > 0;
  }
}
