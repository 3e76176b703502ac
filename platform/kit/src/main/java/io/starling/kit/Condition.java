package io.starling.kit;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * An alarm condition. A feature declares it once, and the node lists its alarms, publishes events
 * for them and exports a metric.
 *
 * <pre>{@code
 * new Condition("tool_server_away", Severity.WARNING, this::serversAway)
 * }</pre>
 *
 * @param name the alarm's name; it has an alert rule and a row in the manual
 * @param severity how urgently an operator must act
 * @param wrong returns the current problems by subject, such as a node or a file, each as a
 *     sentence that says what to do; polled every second, always on the same thread
 * @param causes the alarms that can explain it, in order of preference
 */
public record Condition(
    String name, Severity severity, Supplier<Map<String, String>> wrong, List<AlarmCause> causes) {
  /** Creates a condition that no other alarm explains. */
  public Condition(String name, Severity severity, Supplier<Map<String, String>> wrong) {
    this(name, severity, wrong, List.of());
  }

  /**
   * Returns this condition as a consequence of other alarms. An alarm about lost or unreachable
   * data must have no cause, because an operator needs to see it before they act on any other.
   */
  public Condition causedBy(AlarmCause... possible) {
    return new Condition(name, severity, wrong, List.of(possible));
  }

  /** How urgently an operator must act. */
  public enum Severity {
    /** During working hours. */
    WARNING,
    /** Immediately: clients or data are affected. */
    CRITICAL
  }
}
