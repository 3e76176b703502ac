package io.starling.policies;

import io.starling.kit.Condition;
import io.starling.kit.Condition.Severity;
import io.starling.router.policy.PolicyCounts;
import io.starling.router.policy.PolicyCounts.Event;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The alarms of call policies. Calls that wait are normal during a deployment, and raise none.
 *
 * <p>Threads: belongs to the thread that checks the node's conditions.
 */
final class PolicyAlarms {

  /**
   * A failed call is a moment. The alarm lasts long enough for people and alert rules to see it.
   */
  static final Duration UNSERVED_TIME = Duration.ofMinutes(5);

  private record Seen(String subject, long unserved) {}

  private final Supplier<Map<String, PolicyCounts>> policies;
  private final LongSupplier nanoTime;

  /** The policies of the previous check. A deleted one disappears with its last waiting call. */
  private Map<PolicyCounts, Seen> seen = Map.of();

  /** When each subject last had an unserved call. */
  private final Map<String, Long> failedAt = new HashMap<>();

  /** Watches the counts of the current policies, whose keys are the subjects of the alarms. */
  PolicyAlarms(Supplier<Map<String, PolicyCounts>> policies, LongSupplier nanoTime) {
    this.policies = policies;
    this.nanoTime = nanoTime;
  }

  List<Condition> conditions() {
    return List.of(
        new Condition("policy_calls_unserved", Severity.WARNING, this::unservedCalls),
        new Condition("policy_callee_ejected", Severity.WARNING, this::ejectedCallees));
  }

  /** Returns the policies that have recently failed a waiting call. */
  Map<String, String> unservedCalls() {
    long now = nanoTime.getAsLong();
    Map<PolicyCounts, Seen> current = new HashMap<>();
    policies.get().forEach((subject, it) -> current.put(it, new Seen(subject, unserved(it))));
    Map<PolicyCounts, Seen> before = new HashMap<>(seen);
    current.forEach((counts, it) -> before.putIfAbsent(counts, new Seen(it.subject, 0)));
    before.forEach(
        (counts, it) -> {
          if (unserved(counts) > it.unserved) {
            failedAt.put(it.subject, now);
          }
        });
    seen = current;
    failedAt.values().removeIf(nanos -> now - nanos >= UNSERVED_TIME.toNanos());
    return failedAt.keySet().stream()
        .collect(Collectors.toMap(subject -> subject, PolicyAlarms::unservedText));
  }

  private static long unserved(PolicyCounts counts) {
    return counts.count(Event.SHED) + counts.count(Event.EXPIRED);
  }

  private static String unservedText(String subject) {
    return "in the last "
        + UNSERVED_TIME.toMinutes()
        + " minutes, calls under the call policy "
        + subject
        + " were shed, or timed out while waiting for a callee. Find their procedures with"
        + " `starling why dropped`, and start more callees";
  }

  Map<String, String> ejectedCallees() {
    Map<String, String> alarms = new HashMap<>();
    for (Map.Entry<String, PolicyCounts> policy : policies.get().entrySet()) {
      List<Long> sessions = policy.getValue().ejected(nanoTime.getAsLong());
      if (!sessions.isEmpty()) {
        alarms.put(
            policy.getKey(),
            "the call policy "
                + policy.getKey()
                + " has ejected session "
                + sessions.getFirst()
                + (sessions.size() == 1 ? "" : " and " + (sessions.size() - 1) + " more")
                + " because calls to it kept failing: repair or restart the service");
      }
    }
    return alarms;
  }
}
