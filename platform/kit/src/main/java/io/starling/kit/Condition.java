package io.starling.kit;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Something that can be wrong with a node. It is declared once, and the node does the rest: it
 * lists what is wrong, tells of it by events and measures it.
 *
 * <pre>{@code
 * new Condition("tool_server_away", Severity.WARNING, this::serversAway)
 * }</pre>
 *
 * @param name by which people and programs know it; it has an alert rule and a row in the manual
 * @param severity how soon somebody should see to it
 * @param wrong returns what is wrong now: a sentence that says what to do, by what it is about,
 *     such as a node or a file; asked every second, always by the same thread
 * @param causes what can explain it, in order of preference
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

  /** How soon somebody should see to something. */
  public enum Severity {
    /** By day. */
    WARNING,
    /** At once: clients or data suffer. */
    CRITICAL
  }
}
