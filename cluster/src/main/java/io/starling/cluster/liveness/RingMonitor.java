package io.starling.cluster.liveness;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the links that carry heartbeats, so that their number does not grow with the cluster.
 *
 * <p>Up to a threshold, all links are monitored. Above it, a node monitors the links that carry
 * traffic, and its neighbours on a ring of node ids. When a neighbour is overdue, the node asks all
 * others to probe it. Each node closes a link only after its own probe has failed, so a wrong
 * suspicion costs one round of heartbeats. The Linux kernel's TIPC supervises its links similarly.
 *
 * <p>Two more rules find what the ring cannot. Several overdue neighbours suggest a network
 * partition, so the node probes all links. Each tick also probes the link that has been quiet for
 * the longest time, which finds a broken link between two healthy nodes.
 */
public final class RingMonitor {

  /** A link that is up. */
  public interface Link {

    /** Returns the id of the node at the other end. */
    UUID id();

    /** Returns the state of the link's failure detection. */
    Liveness liveness();

    /** Returns whether calls, events or routes were sent since this method was last called. */
    boolean wasUsed();

    /** Returns whether the other node takes part in the ring; older releases do not. */
    boolean reportsSuspects();

    /** Sends a heartbeat that the other node must answer. */
    void sendHeartbeat();

    /** Asks the other node to probe some nodes. */
    void sendSuspects(List<UUID> nodes);
  }

  private static final int NEIGHBOURS_MAX = 8;

  private final UUID self;
  private final int threshold;
  private final long reportPause;
  private final NavigableMap<UUID, Link> links = new TreeMap<>();
  private @Nullable Long lastReport;

  /**
   * Starts without links.
   *
   * @param threshold the number of links up to which all are monitored; at least 2
   * @param silence as for {@link Liveness}
   */
  public RingMonitor(UUID self, int threshold, Duration silence) {
    this.self = self;
    this.threshold = threshold;
    this.reportPause = silence.toNanos();
  }

  /** Adds a link that has come up. */
  public void add(Link link) {
    links.put(link.id(), link);
  }

  /** Removes a link that has closed. */
  public void remove(Link link) {
    links.remove(link.id(), link);
  }

  /** Sends the heartbeats that are due. Call it once per {@link Liveness#interval}. */
  public void tick(long now) {
    List<Link> all = List.copyOf(links.values());
    boolean isRing = all.size() > threshold && all.stream().allMatch(Link::reportsSuspects);
    List<Link> neighbours = isRing ? neighbours() : List.of();
    for (Link link : all) {
      boolean isMonitored = link.wasUsed() || !isRing || neighbours.contains(link);
      if (link.liveness().tick(isMonitored, now)) {
        link.sendHeartbeat();
      }
    }
    if (isRing) {
      report(neighbours, all, now);
      all.stream()
          .filter(link -> !link.liveness().isWaiting())
          .min(Comparator.comparingLong(link -> link.liveness().heardAt() - now))
          .ifPresent(link -> probe(link, now));
    }
  }

  private List<Link> neighbours() {
    int perSide = Math.min(threshold, NEIGHBOURS_MAX) / 2;
    return Stream.concat(
            following(links).limit(perSide), following(links.descendingMap()).limit(perSide))
        .toList();
  }

  private Stream<Link> following(NavigableMap<UUID, Link> ring) {
    return Stream.concat(ring.tailMap(self, false).values().stream(), ring.values().stream());
  }

  private void report(List<Link> neighbours, List<Link> all, long now) {
    List<Link> overdue = neighbours.stream().filter(it -> it.liveness().isOverdue(now)).toList();
    List<UUID> suspects =
        overdue.stream().filter(it -> !it.liveness().isSuspected()).map(Link::id).toList();
    // The pause keeps an overloaded cluster, where everything is late, from adding to its load.
    if (!suspects.isEmpty() && (lastReport == null || now - lastReport >= reportPause)) {
      lastReport = now;
      suspect(suspects, now);
      all.forEach(link -> link.sendSuspects(suspects));
    }
    if (overdue.size() > 1) {
      all.forEach(link -> probe(link, now));
    }
  }

  /** Probes the nodes that another node has found overdue. */
  public void suspect(Collection<UUID> nodes, long now) {
    for (UUID node : nodes) {
      Link link = links.get(node);
      if (link != null && link.liveness().suspect(now)) {
        link.sendHeartbeat();
      }
    }
  }

  /** Checks that a link still works, unless that is known or being checked. */
  public void probe(Link link, long now) {
    if (link.liveness().probe(now)) {
      link.sendHeartbeat();
    }
  }
}
