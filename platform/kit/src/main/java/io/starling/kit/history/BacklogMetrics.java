package io.starling.kit.history;

import io.starling.kit.Feature.Measure;
import io.starling.kit.Metric;
import io.starling.kit.Metrics;
import java.util.List;
import java.util.Objects;

/** The two gauges that describe a feature's backlogs. */
public record BacklogMetrics(Metric pending, Metric oldest) {

  /** Declares the gauges. {@code help} says which events are pending. */
  public static BacklogMetrics declare(Metrics metrics, String help, String... labels) {
    return new BacklogMetrics(
        metrics.gauge("pending", help, labels),
        metrics.gauge(
            "oldest.pending.seconds",
            "Age of the oldest event that was pending after the previous scrape, or 0.",
            labels));
  }

  /** Returns the values for one backlog. */
  public List<Measure> of(Pending backlog, String... labels) {
    long age = Objects.requireNonNullElse(backlog.oldestSeconds(), 0L);
    return List.of(pending.of(backlog.events(), labels), oldest.of(age, labels));
  }
}
