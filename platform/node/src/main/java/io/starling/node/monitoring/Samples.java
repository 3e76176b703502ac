package io.starling.node.monitoring;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.starling.kit.Feature.Measure;
import io.starling.kit.Metric;
import io.starling.settings.VisibleText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The series of one scrape. The Prometheus library refuses a series that occurs twice, and a
 * negative counter. Neither may fail the whole scrape, so a series keeps its first value, and a
 * counter is at least 0. Labels contain names that users choose, so they become {@link
 * VisibleText}.
 *
 * <p>Threads: belongs to one thread.
 */
public final class Samples {

  /** Bounds the memory of a scrape: each histogram is 15 series. It applies to each metric. */
  static final int HISTOGRAMS_MAX = 2_000;

  private final Map<Metric, Map<Labels, Measure>> byMetric =
      new TreeMap<>(Comparator.comparing(Metric::name).thenComparing(Metric::kind));

  public void add(Measure measure) {
    Labels.Builder labels = Labels.builder();
    measure.tags().forEach((name, value) -> labels.label(name, VisibleText.line(value)));
    add(labels.build(), measure);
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
    add(Labels.of(visible), new Metric("starling." + name, kind, help, List.of()).of(value));
  }

  private void add(Labels labels, Measure measure) {
    byMetric
        .computeIfAbsent(measure.metric(), _ -> new LinkedHashMap<>())
        .putIfAbsent(labels, measure);
  }

  /** Returns a snapshot of each metric. */
  public List<MetricSnapshot> snapshots() {
    return byMetric.entrySet().stream().map(it -> snapshot(it.getKey(), it.getValue())).toList();
  }

  private static MetricSnapshot snapshot(Metric metric, Map<Labels, Measure> series) {
    MetricMetadata metadata = new MetricMetadata(metric.exportedName(), metric.help());
    return switch (metric.kind()) {
      case GAUGE -> {
        List<GaugeDataPointSnapshot> points = new ArrayList<>();
        series.forEach(
            (labels, measure) ->
                points.add(
                    new GaugeDataPointSnapshot(measure.value().doubleValue(), labels, null)));
        yield new GaugeSnapshot(metadata, points);
      }
      case COUNTER -> {
        List<CounterDataPointSnapshot> points = new ArrayList<>();
        series.forEach(
            (labels, measure) ->
                points.add(
                    new CounterDataPointSnapshot(
                        Math.max(0, measure.value().doubleValue()), labels, null, 0)));
        yield new CounterSnapshot(metadata, points);
      }
      case HISTOGRAM ->
          new HistogramSnapshot(
              metadata,
              fairShares(series.keySet())
                  .map(it -> point(it, Objects.requireNonNull(series.get(it))))
                  .toList());
    };
  }

  private static HistogramDataPointSnapshot point(Labels labels, Measure measure) {
    return CallMetrics.point(labels, Objects.requireNonNull(measure.histogram()).numbers());
  }

  /** Takes one histogram of each realm in turn, so the limit cuts off only the largest realms. */
  private static Stream<Labels> fairShares(Set<Labels> histograms) {
    record Turn(int round, Labels labels) {}
    Map<@Nullable String, Integer> rounds = new HashMap<>();
    List<Turn> turns = new ArrayList<>();
    for (Labels labels : new TreeSet<>(histograms)) {
      turns.add(new Turn(rounds.merge(labels.get("realm"), 1, Integer::sum), labels));
    }
    return turns.stream()
        .sorted(Comparator.comparingInt(Turn::round))
        .limit(HISTOGRAMS_MAX)
        .map(Turn::labels);
  }
}
