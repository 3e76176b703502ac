package io.starling.kit;

import java.util.List;

/**
 * Alarms that explain another one. While any of them is raised, the other alarm is listed under it,
 * and fires no alert.
 *
 * @param alarms the names of critical alarms; the first one that is raised is the cause
 */
public record AlarmCause(Scope scope, List<String> alarms) {
  /** The node cannot write to its disk. */
  public static final AlarmCause OWN_DISK = onSameNode("store_failed", "disk_full");

  /** The node's disk has less free space than stored messages must leave. */
  public static final AlarmCause LOW_SPACE = onSameNode("disk_full", "events_without_room");

  /** Some node cannot take replicas. */
  public static final AlarmCause UNAVAILABLE_NODE =
      onAnyNode("node_down", "link_down", "store_failed", "disk_full", "disk_stalled");

  /** Where the cause must be raised. */
  public enum Scope {
    SAME_NODE,
    ANY_NODE
  }

  /** Returns a cause that affects only the node that raises it. */
  public static AlarmCause onSameNode(String... alarms) {
    return new AlarmCause(Scope.SAME_NODE, List.of(alarms));
  }

  /** Returns a cause that affects the whole cluster. */
  public static AlarmCause onAnyNode(String... alarms) {
    return new AlarmCause(Scope.ANY_NODE, List.of(alarms));
  }
}
