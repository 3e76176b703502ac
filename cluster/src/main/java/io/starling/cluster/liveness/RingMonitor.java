package io.starling.cluster.liveness;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Chooses a node's neighbours, and the links that carry heartbeats, so that neither number grows
 * with the cluster.
 *
 * <p>Up to a threshold, all nodes are neighbours. Above it, a node monitors its neighbours on the
 * {@link Rings}, and the links that carry traffic. When a neighbour is overdue or lost, the news
 * spreads from neighbour to neighbour, and each node probes the suspect. A node ends a link only
 * after its own probe has failed, so a wrong suspicion costs one round of heartbeats.
 *
 * <p>Two more rules find what the neighbours cannot. If most neighbours are overdue, this node is
 * probably in the minority of a network partition, so it probes all links. It also probes all links
 * in turn, slowly, which finds a link that the other end has given up.
 *
 * <p>Above the threshold, deadlines also allow for {@link Congestion}.
 */
public final class RingMonitor {

  /** A link that is up. */
  public interface Link {

    /** Returns the id of the node at the other end. */
    UUID id();

    /** Returns the state of the link's failure detection. */
    Liveness liveness();

    /** Returns the last measured round-trip time, or 0. */
    long roundTripNanos();

    /** Returns whether calls, events or routes were sent since this method was last called. */
    boolean wasUsed();

    /** Returns whether the link has no connections, and cannot be used before it is watched. */
    boolean isClosed();

    /** Sends a heartbeat that the other node must answer. */
    void sendHeartbeat();

    /** Asks the other node to probe some nodes. */
    void sendSuspects(List<Suspicion> suspicions);
  }

  private static final int NEIGHBOURS_MAX = 8;

  private final UUID self;
  private final int threshold;

  /** The time between two routine probes. */
  private final long pause;

  private final NavigableMap<UUID, Link> links = new TreeMap<>();

  /** The links that a tick visits. */
  private final Set<Link> watched = new LinkedHashSet<>();

  private final Congestion congestion;
  private final RecentReports reports;
  private final SplittableRandom reportNumbers;

  /** Lost neighbours that have not been reported, because an earlier report was too recent. */
  private final Set<UUID> lost = new LinkedHashSet<>();

  /** Null while all nodes are neighbours. */
  private @Nullable Rings rings;

  private Set<UUID> avoided = Set.of();
  private boolean haveLinksChanged;
  private UUID lastProbed;
  private @Nullable Long lastProbe;
  private @Nullable Long lastTick;

  /**
   * Starts without links.
   *
   * @param threshold the number of links up to which all are monitored; at least 2
   * @param silence as for {@link Liveness}
   */
  public RingMonitor(UUID self, int threshold, Duration silence) {
    this.self = self;
    this.threshold = threshold;
    this.pause = silence.toNanos();
    this.lastProbed = self;
    this.congestion = new Congestion(silence);
    this.reports = new RecentReports(silence);
    this.reportNumbers = new SplittableRandom(self.getLeastSignificantBits());
  }

  /** Adds a link that has come up. */
  public void add(Link link) {
    links.put(link.id(), link);
    watched.add(link);
    lost.remove(link.id());
    haveLinksChanged = true;
  }

  /** Removes a link that has ended. */
  public void remove(Link link) {
    haveLinksChanged |= links.remove(link.id(), link);
    watched.remove(link);
  }

  /** Reports a lost neighbour to the other nodes, whose closed links cannot notice the loss. */
  public void reportLoss(UUID node, long now) {
    if (rings != null && isNeighbour(node)) {
      lost.add(node);
      report(List.of(node), now);
      updateRings(now);
    }
  }

  /** Includes a closed link in the next ticks, because it is opening. */
  public void watch(UUID node) {
    Link link = links.get(node);
    if (link != null) {
      watched.add(link);
    }
  }

  /** Returns the links that may be waiting for a frame. No other link can become silent. */
  public List<Link> watched() {
    return List.copyOf(watched);
  }

  /** Returns the nodes that this node stays connected to. */
  public List<UUID> neighbours() {
    return List.copyOf(rings == null ? links.keySet() : rings.neighbours());
  }

  /** Returns whether this node stays connected to another. */
  public boolean isNeighbour(UUID node) {
    return rings == null || rings.neighbours().contains(node);
  }

  /** Returns the nodes from this one to another along the rings; empty if there is no path. */
  public List<UUID> pathTo(UUID node) {
    return rings == null ? List.of() : rings.pathTo(node);
  }

  /** Sends the heartbeats that are due. Call it once per {@link Liveness#interval}. */
  public void tick(long now) {
    updateAllowance(now);
    updateRings(now);
    for (Link link : watched()) {
      boolean isMonitored = link.wasUsed() || isNeighbour(link.id());
      if (link.liveness().tick(isMonitored, now)) {
        link.sendHeartbeat();
      } else if (link.isClosed() && !link.liveness().isWaiting()) {
        watched.remove(link);
      }
    }
    reports.tick(now);
    forwardReports();
    if (rings != null) {
      checkNeighbours(now);
      probeInTurn(now);
    }
  }

  /** Returns how many ticks longer than usual a response may take, because of congestion. */
  public int allowanceTicks() {
    return rings == null ? 0 : congestion.allowanceTicks();
  }

  /** A small cluster forwards nothing and reports nothing, so it keeps its fixed deadlines. */
  private long allowance() {
    return rings == null ? 0 : congestion.allowance();
  }

  private void updateAllowance(long now) {
    long longestGap = 0;
    for (Link link : watched) {
      longestGap = Math.max(longestGap, link.liveness().takeLongestGap());
    }
    congestion.tick(lastTick == null ? 0 : now - lastTick, longestGap, distantRoundTrip());
    lastTick = now;
    watched.forEach(link -> link.liveness().setAllowance(allowance()));
  }

  /** Returns the second longest round trip to a neighbour, so that one slow node is ignored. */
  private long distantRoundTrip() {
    if (rings == null) {
      return 0;
    }
    long[] all = neighbourLinks().stream().mapToLong(Link::roundTripNanos).sorted().toArray();
    return all.length < 2 ? 0 : all[all.length - 2];
  }

  private void updateRings(long now) {
    Set<UUID> overdue = new HashSet<>();
    for (Link link : watched) {
      if (link.liveness().isOverdue(now)) {
        overdue.add(link.id());
      }
    }
    if (haveLinksChanged || !overdue.equals(avoided)) {
      haveLinksChanged = false;
      avoided = overdue;
      int count = Math.min(threshold, NEIGHBOURS_MAX) / 2;
      rings = links.size() > threshold ? new Rings(self, links.keySet(), count, avoided) : null;
      watched.addAll(neighbourLinks());
    }
  }

  private List<Link> neighbourLinks() {
    return neighbours().stream().map(links::get).filter(Objects::nonNull).toList();
  }

  private void checkNeighbours(long now) {
    if (avoided.isEmpty() && lost.isEmpty()) {
      return;
    }
    List<UUID> neighbours = neighbours();
    List<UUID> overdue = neighbours.stream().filter(avoided::contains).toList();
    List<UUID> suspects = new ArrayList<>(lost);
    suspects.addAll(overdue);
    report(suspects, now);
    if (2 * overdue.size() > neighbours.size()) {
      List.copyOf(links.keySet()).forEach(node -> probe(node, now));
    }
  }

  private void report(List<UUID> suspects, long now) {
    List<UUID> news = suspects.stream().filter(node -> !reports.covers(node)).toList();
    news.forEach(lost::remove);
    suspect(
        news.stream().map(it -> new Suspicion(it, reportNumbers.nextLong() ^ now)).toList(), now);
  }

  /** Probes the nodes that another node has reported, and passes the news to the neighbours. */
  public void suspect(List<Suspicion> suspicions, long now) {
    for (Suspicion suspicion : suspicions) {
      Link link = reports.add(suspicion, now) ? links.get(suspicion.node()) : null;
      if (link != null && link.liveness().suspect(now)) {
        watched.add(link);
        link.sendHeartbeat();
      }
    }
    forwardReports();
  }

  private void forwardReports() {
    List<Suspicion> batch = reports.nextBatch();
    if (rings != null && !batch.isEmpty()) {
      neighbourLinks().forEach(link -> link.sendSuspects(batch));
    }
  }

  private void probeInTurn(long now) {
    if (lastProbe == null || now - lastProbe >= pause) {
      lastProbe = now;
      lastProbed = Objects.requireNonNullElse(links.higherKey(lastProbed), links.firstKey());
      probe(lastProbed, now);
    }
  }

  /** Checks that the link to a node still works, unless that is known or being checked. */
  public void probe(UUID node, long now) {
    Link link = links.get(node);
    if (link != null && link.liveness().probe(now)) {
      watched.add(link);
      link.sendHeartbeat();
    }
  }
}
