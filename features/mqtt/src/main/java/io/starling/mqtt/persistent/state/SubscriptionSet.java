package io.starling.mqtt.persistent.state;

import io.starling.wamp.message.Copies;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The subscriptions of a session. For each filter, the latest change wins, so the changes on both
 * sides of a network partition survive.
 *
 * @param stamps when each of the subscriptions was made, in the same order
 * @param removals when the most recently removed filters were removed
 * @param horizon any other subscription up to this stamp has been removed
 */
public record SubscriptionSet(
    List<Subscription> subscriptions, List<Long> stamps, Map<String, Long> removals, long horizon) {

  /** Has no subscriptions, and removes none in a merge. */
  public static final SubscriptionSet EMPTY = startingAt(0);

  private static final int REMOVALS_MAX = 64;

  private static final int REMOVAL_BYTES = 80;

  private record Entry(Subscription subscription, long stamp) {}

  /** Makes the record compact. */
  public SubscriptionSet {
    subscriptions = List.copyOf(subscriptions);
    stamps = List.copyOf(stamps);
    removals = removals.isEmpty() ? Map.of() : Copies.ofMap(removals);
  }

  /** Returns an empty set that removes all subscriptions up to a stamp in a merge. */
  public static SubscriptionSet startingAt(long stamp) {
    return new SubscriptionSet(List.of(), List.of(), Map.of(), stamp);
  }

  /** Returns a set with other subscriptions. The differences get the stamp. */
  public SubscriptionSet with(List<Subscription> all, long stamp) {
    Map<String, Entry> before = entries();
    Map<String, Entry> after = new LinkedHashMap<>();
    for (Subscription subscription : all) {
      Entry old = before.remove(subscription.filter());
      boolean isKept = old != null && old.subscription().equals(subscription);
      after.put(subscription.filter(), isKept ? old : new Entry(subscription, stamp));
    }
    Map<String, Long> removed = new HashMap<>(removals);
    before.keySet().forEach(filter -> removed.put(filter, stamp));
    return of(after, removed, horizon);
  }

  /** Returns the latest change of each filter in either set. */
  SubscriptionSet merge(SubscriptionSet other) {
    if (equals(other)) {
      return this;
    }
    Map<String, Entry> merged = entries();
    Map<String, Entry> theirs = other.entries();
    merged
        .entrySet()
        .removeIf(own -> !theirs.containsKey(own.getKey()) && other.removes(own.getValue()));
    Set<String> ownFilters = entries().keySet();
    theirs.forEach(
        (filter, entry) -> {
          if (ownFilters.contains(filter) || !removes(entry)) {
            merged.merge(filter, entry, (own, their) -> their.stamp() > own.stamp() ? their : own);
          }
        });
    Map<String, Long> removed = new HashMap<>(removals);
    other.removals.forEach((filter, stamp) -> removed.merge(filter, stamp, Math::max));
    return of(merged, removed, Math.max(horizon, other.horizon));
  }

  private boolean removes(Entry absent) {
    return absent.stamp() <= removals.getOrDefault(absent.subscription().filter(), horizon);
  }

  private Map<String, Entry> entries() {
    Map<String, Entry> byFilter = new LinkedHashMap<>();
    for (int i = 0; i < subscriptions.size(); i++) {
      byFilter.put(subscriptions.get(i).filter(), new Entry(subscriptions.get(i), stamps.get(i)));
    }
    return byFilter;
  }

  /** Replaces the oldest removals with a later horizon if there are too many. */
  private static SubscriptionSet of(
      Map<String, Entry> entries, Map<String, Long> removed, long horizon) {
    removed.keySet().removeIf(entries::containsKey);
    long dropped =
        removed.values().stream()
            .sorted(Comparator.reverseOrder())
            .skip(REMOVALS_MAX)
            .findFirst()
            .orElse(horizon);
    long later = Math.max(horizon, dropped);
    removed.values().removeIf(stamp -> stamp <= later);
    return new SubscriptionSet(
        entries.values().stream().map(Entry::subscription).toList(),
        entries.values().stream().map(Entry::stamp).toList(),
        removed,
        later);
  }

  /**
   * Returns the stamp of the earliest change that the set remembers, or the limit if it is lower.
   */
  public long earliestStamp(long limit) {
    return Stream.concat(stamps.stream(), removals.values().stream())
        .reduce(horizon == 0 ? limit : Math.min(horizon, limit), Math::min);
  }

  /** Returns the stamp of the latest change. */
  public long latestStamp() {
    return Stream.concat(stamps.stream(), removals.values().stream()).reduce(horizon, Math::max);
  }

  /** Returns the approximate heap that the set takes, including its routes. */
  long memory() {
    long bytes = 0;
    for (Subscription subscription : subscriptions) {
      bytes += Subscription.memoryOf(subscription.filter());
    }
    for (String filter : removals.keySet()) {
      bytes += REMOVAL_BYTES + 2L * filter.length();
    }
    return bytes;
  }
}
