package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.replica.ClaimMessage;
import io.starling.mqtt.persistent.replica.PeerMessage.Claim;
import io.starling.mqtt.persistent.replica.Peers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * The wills that this node has published, and that have not reached all nodes, by session. A new
 * connection of such a session publishes nothing on any node, so it cannot overtake the will. A
 * node that claims the session gets a report, and keeps it in its {@link ReportedWills}.
 */
final class WillsInTransit {

  /** The longest time that the answer to a claim waits for a will. */
  private static final long ANSWER_MILLIS = 2000;

  private static final class Transit {
    final Set<String> informed = new HashSet<>();
    final List<Runnable> waiting = new ArrayList<>();
    int wills;
  }

  private final Host host;
  private final Peers peers;
  private final Map<Long, Transit> byId = new HashMap<>();
  private final Map<String, Set<Long>> unsentArrivals = new HashMap<>();

  WillsInTransit(Host host, Peers peers) {
    this.host = host;
    this.peers = peers;
  }

  /** A will is being published. */
  void add(long id) {
    byId.computeIfAbsent(id, _ -> new Transit()).wills++;
  }

  /** A will has reached all nodes. */
  void remove(long id) {
    Transit transit = Objects.requireNonNull(byId.get(id));
    if (--transit.wills == 0) {
      byId.remove(id);
      transit.informed.forEach(node -> arrivalsFor(node).add(id));
      transit.waiting.forEach(Runnable::run);
    }
  }

  boolean contains(long id) {
    return byId.containsKey(id);
  }

  /** Runs an action once a session has no will in transit, which can be now. */
  void afterArrival(long id, Runnable action) {
    Transit transit = byId.get(id);
    if (transit == null) {
      action.run();
    } else {
      transit.waiting.add(action);
    }
  }

  /**
   * Returns a condition for answering a node's claims. It reports their wills before it becomes
   * true.
   *
   * @param delaysOthers whether other clients wait for the answer too. If not, a short wait for the
   *     wills saves the report
   */
  BooleanSupplier clearance(String node, List<Claim> claims, boolean delaysOthers) {
    long dueMillis = host.uptimeMillis() + (delaysOthers ? 0 : ANSWER_MILLIS);
    return () -> {
      List<Long> ids =
          claims.stream().filter(Claim::isWaiting).map(Claim::id).filter(this::contains).toList();
      if (ids.isEmpty()) {
        return true;
      }
      boolean isDue = host.uptimeMillis() >= dueMillis;
      if (isDue) {
        report(node, ids);
      }
      return isDue;
    };
  }

  private void report(String node, List<Long> ids) {
    sendArrivals(); // They concern earlier wills.
    ids.forEach(id -> Objects.requireNonNull(byId.get(id)).informed.add(node));
    peers.send(node, new ClaimMessage.Wills(ids, false));
  }

  private Set<Long> arrivalsFor(String node) {
    return unsentArrivals.computeIfAbsent(node, _ -> new HashSet<>());
  }

  /** Called at the end of each turn. */
  void sendArrivals() {
    unsentArrivals.forEach(
        (node, ids) -> peers.send(node, new ClaimMessage.Wills(List.copyOf(ids), true)));
    unsentArrivals.clear();
  }
}
