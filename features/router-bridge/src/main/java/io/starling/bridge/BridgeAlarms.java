package io.starling.bridge;

import io.starling.bridge.document.SpanId;
import io.starling.kit.Condition;
import io.starling.kit.Condition.Severity;
import io.starling.kit.report.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The alarms of bridges. */
final class BridgeAlarms {

  /** How long an alarm about an incident stays raised. */
  private static final Duration HOLD = Duration.ofHours(1);

  private static final String CLONE_ADVICE =
      " has found another site with the same realm id, probably cloned from the same disk image."
          + " Events between the two sites can be mistaken for loops and dropped. To fix this, run"
          + " 'starling export' on one of the two sites, and restart that site with an empty data"
          + " directory. Then run 'starling apply' there, and load its bridges again";

  private final Bridges bridges;

  BridgeAlarms(Bridges bridges) {
    this.bridges = bridges;
  }

  List<Condition> conditions() {
    return List.of(
        new Condition("bridge_down", Severity.WARNING, this::down),
        new Condition("bridge_misconfigured", Severity.WARNING, this::misconfigured),
        new Condition("bridge_cloned_realm", Severity.WARNING, this::clones));
  }

  private Map<String, String> clones() {
    Map<String, String> alarms = new TreeMap<>();
    Instant oldest = Instant.now().minus(HOLD);
    for (Span span : bridges.spans()) {
      Instant seen = span.ledger().cloneSeenAt();
      if (seen != null && seen.isAfter(oldest)) {
        alarms.put(span.id().toString(), describe(span.id()) + CLONE_ADVICE);
      }
    }
    return alarms;
  }

  private Map<String, String> misconfigured() {
    Map<String, String> alarms = bridges.problems();
    alarms.replaceAll((name, problem) -> "bridge " + name + " needs correction: " + problem);
    return alarms;
  }

  private Map<String, String> down() {
    return Status.alarms(
        bridges.runner().statuses(),
        subject -> SpanId.of(subject).toString(),
        status -> describe(SpanId.of(status.subject())) + " is blocked: " + status.detail());
  }

  private static String describe(SpanId id) {
    return "bridge " + id.bridge() + " (realm " + id.realm() + ")";
  }
}
