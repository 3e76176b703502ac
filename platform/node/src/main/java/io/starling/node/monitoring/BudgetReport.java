package io.starling.node.monitoring;

import io.starling.kit.Condition;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryBudget.Usage;
import io.starling.router.port.MemoryHolder;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/** Reports the memory budget in the node's status and as an alarm. */
public final class BudgetReport {

  /** The status lists only the largest accounts; the metrics have all of them. */
  private static final int ACCOUNTS_SHOWN = 10;

  private BudgetReport() {}

  /** Returns the {@code memory_budget} section of the status. */
  public static Map<String, Object> view(MemoryBudget budget) {
    Map<String, Object> view = new LinkedHashMap<>();
    view.put("size_bytes", budget.size());
    view.put("used_bytes", budget.used());
    view.put(
        "holders", budget.usage().stream().limit(ACCOUNTS_SHOWN).map(BudgetReport::view).toList());
    return view;
  }

  private static Map<String, Object> view(Usage usage) {
    Map<String, Object> view = new LinkedHashMap<>();
    view.put("realm", usage.realm().text());
    view.put("holder", usage.holder().label());
    view.put("bytes", usage.bytes());
    view.put("waiting", usage.waiting());
    return view;
  }

  /** Returns the alarm for holders that were refused memory since the last check. */
  public static Condition condition(MemoryBudget budget) {
    Map<MemoryHolder, Long> seen = new EnumMap<>(MemoryHolder.class);
    return new Condition(
        "memory_budget_reached",
        Condition.Severity.WARNING,
        () -> {
          Map<String, String> refused = new TreeMap<>();
          for (MemoryHolder holder : MemoryHolder.values()) {
            long refusals = budget.refusals(holder);
            if (refusals > seen.getOrDefault(holder, 0L) && !holder.isOptional()) {
              refused.put(
                  holder.label(),
                  "the memory budget has no room for "
                      + holder.label()
                      + "; `starling status` shows which realm uses the memory; raise the heap size"
                      + " or limits.memory-budget");
            }
            seen.put(holder, refusals);
          }
          return refused;
        });
  }
}
