package io.starling.cluster.link;

import io.starling.wamp.retry.Backoff;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The possible addresses of other nodes, and when to dial each. A new address is dialled at once,
 * and then retried indefinitely with backoff, except while its node is linked. Times are
 * nanoseconds of an arbitrary origin.
 */
final class AddressBook {

  private static final Duration PAUSE_MIN = Duration.ofMillis(300);
  private static final Backoff REDIAL = Backoff.doubling(PAUSE_MIN, Duration.ofSeconds(30));

  /** Applies while a node is likely to start, so that the order of starting does not matter. */
  private static final Backoff REDIAL_EAGERLY = Backoff.doubling(PAUSE_MIN, Duration.ofSeconds(1));

  /** Applies to a node that was linked, so that even a long network partition heals quickly. */
  private static final Backoff REDIAL_LOST = Backoff.doubling(PAUSE_MIN, Duration.ofSeconds(2));

  /** The count at which the eager delay reaches its maximum. Later delays grow from there. */
  private static final int FAILURES_EAGER = 3;

  private static final long EAGER = Duration.ofMinutes(1).toNanos();

  /** When two nodes learn of each other, the one with the higher id delays its dial. */
  private static final long COURTESY = Duration.ofSeconds(1).toNanos();

  /** Concurrent handshakes share one thread. Too many of them would all time out together. */
  static final int DIALS_MAX = 16;

  /** An attempt that takes longer probably waits for a dead host, and costs nothing. */
  private static final long DIAL_TIME = Duration.ofSeconds(1).toNanos();

  /**
   * All nodes dial a lost node. These attempts slow down by one step for this many links, so that
   * it gets about the same number of them per second in a cluster of any size.
   */
  private static final int LINKS_PER_STEP = 8;

  private static final int STEPS_MAX = 30;

  private static final int ADDRESSES_MAX = 4096;

  private static final class Place {

    private final Set<String> sources = new HashSet<>();
    private @Nullable UUID node;
    private long next;
    private int failures;
    private long eagerUntil;
    private long dialledAt;
    private boolean trying;
    private boolean tried;
    private boolean own;
    private boolean wasLinked;

    private boolean isDue(Set<UUID> linked, long now) {
      return !trying && next - now <= 0 && isWanted(linked);
    }

    private boolean isWanted(Set<UUID> linked) {
      return !own && (node == null || !linked.contains(node));
    }
  }

  private final UUID self;
  private final RandomGenerator random;
  private final Map<InetSocketAddress, Place> places = new LinkedHashMap<>();
  private final Set<UUID> linked = new HashSet<>();

  AddressBook(UUID self, RandomGenerator random) {
    this.self = self;
    this.random = random;
  }

  /**
   * Replaces the addresses of a source.
   *
   * @param source a configured entry, or an address reported by another node
   * @param node the node expected there; null if unknown
   */
  void found(
      String source, Collection<InetSocketAddress> addresses, @Nullable UUID node, long now) {
    for (InetSocketAddress address : addresses) {
      if (places.size() < ADDRESSES_MAX || places.containsKey(address)) {
        places.computeIfAbsent(address, _ -> placeOf(node, now)).sources.add(source);
      }
    }
    places.forEach(
        (address, place) -> {
          if (!addresses.contains(address)) {
            place.sources.remove(source);
          }
        });
    places.values().removeIf(place -> place.sources.isEmpty());
  }

  private Place placeOf(@Nullable UUID node, long now) {
    Place place = new Place();
    place.node = node;
    place.next = node != null && self.compareTo(node) > 0 ? now + COURTESY : now;
    place.eagerUntil = now + EAGER;
    return place;
  }

  void forget(String source, long now) {
    found(source, List.of(), null, now);
  }

  /** Returns the addresses to try now; each is followed by {@link #failed} or {@link #answered}. */
  List<InetSocketAddress> due(long now) {
    List<InetSocketAddress> due = new ArrayList<>();
    long busy =
        places.values().stream().filter(it -> it.trying && now - it.dialledAt < DIAL_TIME).count();
    places.entrySet().stream()
        .filter(entry -> entry.getValue().isDue(linked, now))
        .sorted(Comparator.comparingLong(entry -> entry.getValue().next - now))
        .limit(Math.max(0, DIALS_MAX - busy))
        .forEach(
            entry -> {
              entry.getValue().trying = true;
              entry.getValue().dialledAt = now;
              due.add(entry.getKey());
            });
    return due;
  }

  /** Schedules a retry after an attempt that has produced no link. */
  void failed(InetSocketAddress address, long now) {
    Place place = places.get(address);
    if (place != null) {
      place.trying = false;
      place.tried = true;
      boolean isEager = now - place.eagerUntil < 0;
      place.failures = isEager ? Math.min(place.failures + 1, FAILURES_EAGER) : place.failures + 1;
      place.next = now + pauseNanos(place, isEager);
    }
  }

  private long pauseNanos(Place place, boolean isEager) {
    if (!isEager && !place.wasLinked) {
      return REDIAL.delay(place.failures, random).toNanos();
    }
    int steps = Math.clamp(linked.size() / LINKS_PER_STEP, 1, STEPS_MAX);
    return steps * (isEager ? REDIAL_EAGERLY : REDIAL_LOST).delay(place.failures, random).toNanos();
  }

  /** Records the node that has introduced itself at an address. */
  void answered(InetSocketAddress address, UUID node) {
    Place place = places.get(address);
    if (place != null) {
      place.node = node;
    }
  }

  /** Returns whether a node has ever introduced itself at an address. */
  boolean hasAnswered(InetSocketAddress address) {
    Place place = places.get(address);
    return place != null && place.node != null;
  }

  /** Marks an address as this node's own. */
  void isOwn(InetSocketAddress address) {
    Place place = places.get(address);
    if (place != null) {
      place.own = true;
      place.trying = false;
    }
  }

  /**
   * Stops looking for a node that is linked. It may have dialled from an address that has not
   * answered for a long time, so those addresses are due again.
   */
  void linked(UUID node) {
    linked.add(node);
    for (Place place : places.values()) {
      if (node.equals(place.node)) {
        place.trying = false;
        place.tried = true;
      } else if (place.node == null && place.failures > FAILURES_EAGER) {
        place.next = place.dialledAt;
      }
    }
  }

  /** Redials a node eagerly after its link has ended, because it may be restarting. */
  void unlinked(UUID node, long now) {
    linked.remove(node);
    for (Place place : places.values()) {
      if (node.equals(place.node)) {
        place.wasLinked = true;
        place.failures = 0;
        place.next = now + random.nextLong(PAUSE_MIN.toNanos());
        place.eagerUntil = now + EAGER;
      }
    }
  }

  /** Returns whether every address was tried at least once, or leads to a node that is linked. */
  boolean isSettled() {
    return places.values().stream().allMatch(place -> place.tried || !place.isWanted(linked));
  }

  /** Returns whether all addresses of a source were tried, and none has ever answered. */
  boolean leadsNowhere(String source) {
    return places.values().stream()
        .filter(place -> place.sources.contains(source))
        .allMatch(place -> place.tried && place.node == null && !place.own);
  }

  /**
   * Returns the addresses of a source that lead neither to this node nor to a linked one. There are
   * none once either all IPv4 or all IPv6 addresses have answered, because both name the same
   * hosts.
   *
   * @param hasDelivered whether a linked node counts as having answered
   */
  List<InetSocketAddress> unanswered(String source, Predicate<UUID> hasDelivered) {
    Map<Boolean, List<InetSocketAddress>> byFamily = new TreeMap<>();
    places.forEach(
        (address, place) -> {
          if (place.sources.contains(source)) {
            boolean isIpv6 = address.getAddress() instanceof Inet6Address;
            List<InetSocketAddress> family =
                byFamily.computeIfAbsent(isIpv6, _ -> new ArrayList<>());
            UUID node = place.node;
            if (!place.own
                && (node == null || !linked.contains(node) || !hasDelivered.test(node))) {
              family.add(address);
            }
          }
        });
    return byFamily.values().stream().anyMatch(List::isEmpty)
        ? List.of()
        : byFamily.values().stream().flatMap(List::stream).toList();
  }

  /** Returns whether there is any address that does not lead to this node itself. */
  boolean hasOthers() {
    return places.values().stream().anyMatch(place -> !place.own);
  }

  /** Returns whether there are addresses, and none is known to lead to this node. */
  boolean hasOnlyOthers() {
    return hasOthers() && places.values().stream().noneMatch(place -> place.own);
  }
}
