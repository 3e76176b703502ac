package io.starling.distribution.node;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryBudget.Usage;
import io.starling.router.port.MemoryHolder;
import java.util.List;
import java.util.function.Function;

/**
 * The metrics of the memory budget.
 *
 * <p>Threads: one at a time.
 */
final class BudgetMetrics {

  private static final String HOLDER = "holder";

  private final MemoryBudget budget;
  private final MultiGauge used;
  private final MultiGauge waiting;

  BudgetMetrics(MemoryBudget budget, MeterRegistry registry) {
    this.budget = budget;
    Gauge.builder("starling.memory.budget.size.bytes", budget, MemoryBudget::size)
        .description("Size of the memory budget for data held outside sessions.")
        .register(registry);
    this.used =
        MultiGauge.builder("starling.memory.budget.used.bytes")
            .description("Memory that a holder has reserved in a realm.")
            .register(registry);
    this.waiting =
        MultiGauge.builder("starling.memory.budget.waiting")
            .description("Reservations that are waiting for memory.")
            .register(registry);
    for (MemoryHolder holder : MemoryHolder.values()) {
      FunctionCounter.builder(
              "starling.memory.budget.refused", budget, it -> (double) it.refusals(holder))
          .description("Requests for memory that the budget refused.")
          .tag(HOLDER, holder.label())
          .register(registry);
    }
  }

  /** Refreshes the series of the accounts that hold memory or wait for it. */
  void update() {
    List<Usage> usage = budget.usage();
    used.register(rows(usage, Usage::bytes), true);
    waiting.register(rows(usage, Usage::waiting), true);
  }

  private static List<MultiGauge.Row<?>> rows(List<Usage> usage, Function<Usage, Number> value) {
    return usage.stream()
        .<MultiGauge.Row<?>>map(
            account ->
                MultiGauge.Row.of(
                    Tags.of(
                        MetricNames.REALM,
                        account.realm().text(),
                        HOLDER,
                        account.holder().label()),
                    () -> value.apply(account)))
        .toList();
  }
}
