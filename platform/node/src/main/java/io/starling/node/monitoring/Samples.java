package io.starling.node.monitoring;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.starling.kit.Feature.Measure;
import io.starling.kit.Metric;
import io.starling.settings.VisibleText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The counters and gauges of one scrape. The Prometheus library refuses a series that occurs twice,
 * and a negative counter. Neither may fail the whole scrape, so a series keeps its first value, and
 * a counter is at least 0. Labels contain names that users choose, so they become {@link
 * VisibleText}.
 *
 * <p>Threads: belongs to one thread.
 */
public final class Samples {

  private final Map<Metric, Map<Labels, Number>> byMetric =
      new TreeMap<>(Comparator.comparing(Metric::name).thenComparing(Metric::kind));

  public void add(Measure measure) {
    Labels.Builder labels = Labels.builder();
    measure.tags().forEach((name, value) -> labels.label(name, VisibleText.line(value)));
    add(measure.metric(), labels.build(), measure.value());
  }

  /** Adds a gauge's sample. The labels are pairs of name and value. */
  public void gauge(String name, String help, Number value, String... labels) {
    add(name, Metric.Kind.GAUGE, help, value, labels);
  }

  /** Adds a counter's sample. The labels are pairs of name and value. */
  public void counter(String name, String help, Number value, String... labels) {
    add(name, Metric.Kind.COUNTER, help, value, labels);
  }

  private void add(String name, Metric.Kind kind, String help, Number value, String... labels) {
    String[] visible = labels.clone();
    Arrays.setAll(visible, i -> VisibleText.line(labels[i]));
    add(new Metric("starling." + name, kind, help, List.of()), Labels.of(visible), value);
  }

  private void add(Metric metric, Labels labels, Number value) {
    byMetric.computeIfAbsent(metric, _ -> new LinkedHashMap<>()).putIfAbsent(labels, value);
  }

  /** Returns a snapshot of each metric. */
  public List<MetricSnapshot> snapshots() {
    return byMetric.entrySet().stream().map(it -> snapshot(it.getKey(), it.getValue())).toList();
  }

  private static MetricSnapshot snapshot(Metric metric, Map<Labels, Number> series) {
    MetricMetadata metadata = new MetricMetadata(metric.exportedName(), metric.help());
    return switch (metric.kind()) {
      case GAUGE -> {
        List<GaugeDataPointSnapshot> points = new ArrayList<>();
        series.forEach(
            (labels, value) ->
                points.add(new GaugeDataPointSnapshot(value.doubleValue(), labels, null)));
        yield new GaugeSnapshot(metadata, points);
      }
      case COUNTER -> {
        List<CounterDataPointSnapshot> points = new ArrayList<>();
        series.forEach(
            (labels, value) ->
                points.add(
                    new CounterDataPointSnapshot(
                        Math.max(0, value.doubleValue()), labels, null, 0)));
        yield new CounterSnapshot(metadata, points);
      }
    };
  }
}
