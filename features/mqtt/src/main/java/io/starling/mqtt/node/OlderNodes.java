package io.starling.mqtt.node;

import io.starling.kit.Condition;
import io.starling.kit.assignment.LiveNodes;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Raises an alarm for each live node without a session store, while sessions are stored. Such a
 * node acknowledges events without queueing them, and no other node can delay that.
 *
 * <p>Threads: safe for all.
 */
public final class OlderNodes {

  private final BooleanSupplier hasSessions;
  private volatile Set<String> names = Set.of();

  /** Creates an alarm that knows no nodes yet. */
  public OlderNodes(BooleanSupplier hasSessions) {
    this.hasSessions = hasSessions;
  }

  /** Sets the live nodes. */
  public void setNodes(LiveNodes live) {
    names = live.legacy();
  }

  /** Returns the alarm's condition. */
  public Condition condition() {
    return new Condition("mqtt_queues_bypassed", Condition.Severity.CRITICAL, this::problems);
  }

  private Map<String, String> problems() {
    return names.isEmpty() || !hasSessions.getAsBoolean()
        ? Map.of()
        : names.stream().collect(Collectors.toMap(name -> name, OlderNodes::problem));
  }

  private static String problem(String node) {
    return "offline MQTT sessions and shared subscriptions miss the events that are published on "
        + node
        + ", which runs an older version: upgrade it, or move its publishers to another node";
  }
}
