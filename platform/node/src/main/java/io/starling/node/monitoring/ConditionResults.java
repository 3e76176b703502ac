package io.starling.node.monitoring;

import io.starling.kit.Condition;
import io.starling.router.loop.GuardedWork;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks alarm conditions. A check that throws says nothing about the node's health, so its
 * condition keeps the previous result, and the failure raises an alarm of its own.
 *
 * <p>Threads: belongs to the alarms' thread.
 */
final class ConditionResults {

  private static final class Result {
    private final GuardedWork work = new GuardedWork("alarm-condition");
    private Map<String, String> wrong = Map.of();
  }

  private final IdentityHashMap<Condition, Result> results = new IdentityHashMap<>();
  private final Map<String, String> failed = new TreeMap<>();

  /** Returns what is wrong, by subject. */
  Map<String, String> check(Condition condition) {
    Result result = results.computeIfAbsent(condition, _ -> new Result());
    if (result.work.attempt(() -> result.wrong = new LinkedHashMap<>(condition.wrong().get()))) {
      failed.remove(condition.name());
    } else {
      failed.put(
          condition.name(),
          "this alarm cannot be checked, and keeps its last state: report the stack trace in the"
              + " node's log as a bug");
    }
    return result.wrong;
  }

  /** Returns the condition that holds while others cannot be checked. Check it last. */
  Condition failures() {
    return new Condition("alarm_check_failed", Condition.Severity.WARNING, () -> failed);
  }
}
