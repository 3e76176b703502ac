package io.starling.router.broker;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A realm's subscriptions with many members on one loop, so that other loops can estimate the work
 * that their mail causes.
 *
 * <p>Threads: the loop changes it, and all may read it. An outdated size does no harm.
 */
final class Crowds {

  private static final int MEMBERS_MIN = 8;

  /** A larger crowd needs longer batches, or it would get one write for every few events. */
  private static final int MEMBERS_MAX = 1024;

  /** Each of these adds about the cost of delivering a small event. */
  private static final int BYTES_PER_DELIVERY = 1024;

  private final Map<Long, Members> groups = new ConcurrentHashMap<>();

  void joined(Members group) {
    if (group.size() == MEMBERS_MIN) {
      groups.put(group.id, group);
    }
  }

  void ended(Members group) {
    groups.remove(group.id);
  }

  /** Returns the work for one event, in deliveries of a small one. */
  int deliveries(List<Subscription> subscriptions, long bytes) {
    long members = 0;
    for (int i = 0; i < subscriptions.size(); i++) {
      Members group = groups.isEmpty() ? null : groups.get(subscriptions.get(i).id());
      members += group == null ? MEMBERS_MIN / 2 : group.size();
    }
    long work = Math.min(members, MEMBERS_MAX) * (1 + bytes / BYTES_PER_DELIVERY);
    return Math.clamp(work, 0, Integer.MAX_VALUE);
  }
}
