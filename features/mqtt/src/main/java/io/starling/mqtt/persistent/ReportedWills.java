package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.replica.ClaimMessage;
import io.starling.mqtt.persistent.replica.Peers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The other nodes' {@link WillsInTransit} that this node's connections must wait for. */
final class ReportedWills {

  private final Peers peers;

  /** The waiting actions, by node and session. */
  private final Map<String, Map<Long, List<Runnable>>> byNode = new HashMap<>();

  ReportedWills(Peers peers) {
    this.peers = peers;
  }

  void received(String node, ClaimMessage.Wills report) {
    Map<Long, List<Runnable>> byId = byNode.computeIfAbsent(node, _ -> new HashMap<>());
    for (long id : report.ids()) {
      if (report.haveArrived()) {
        List<Runnable> due = byId.remove(id);
        if (due != null) {
          due.forEach(Runnable::run);
        }
      } else {
        byId.putIfAbsent(id, new ArrayList<>());
      }
    }
    if (byId.isEmpty()) {
      byNode.remove(node);
    }
  }

  /** Returns a node that has reported a will of a session, or null. */
  @Nullable String reporterOf(long id) {
    return byNode.entrySet().stream()
        .filter(reports -> reports.getValue().containsKey(id))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(null);
  }

  /** Runs an action when a session's reported will has arrived, or its node is interrupted. */
  void afterArrival(long id, Runnable action) {
    String node = reporterOf(id);
    if (node == null) {
      action.run();
    } else {
      Objects.requireNonNull(Objects.requireNonNull(byNode.get(node)).get(id)).add(action);
    }
  }

  /** A node's report of an arrival may never come. */
  void interrupted(String node) {
    Map<Long, List<Runnable>> byId = byNode.remove(node);
    if (byId != null) {
      byId.values().forEach(waiting -> waiting.forEach(Runnable::run));
    }
  }

  /** Called every second. A ping reveals a lost report or a silent node. */
  void tick() {
    for (String node : List.copyOf(byNode.keySet())) {
      if (!peers.ping(node)) {
        interrupted(node);
      }
    }
  }
}
