package io.starling.node.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.starling.kit.Metric;
import io.starling.kit.Metrics;
import io.starling.router.port.DurationHistogram;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One odd sample does not fail a scrape. */
class SamplesTest {
  private final Samples samples = new Samples();

  @Test
  void aRepeatedSeriesKeepsItsFirstValue() {
    samples.gauge("open", "Open things.", 1, "realm", "shop", "kind", "door");
    samples.gauge("open", "Open things.", 2, "kind", "door", "realm", "shop");

    assertThat(lines()).containsExactly("starling_open{kind=\"door\",realm=\"shop\"} 1.0");
  }

  @Test
  void aCounterIsNeverNegative() {
    samples.counter("things.sent", "Sent things.", -1);

    assertThat(lines()).containsExactly("starling_things_sent_total 0.0");
  }

  @Test
  void aLabelValueStaysInItsLine() {
    samples.gauge("open", "Open things.", 1, "name", "a\"\\\n\u00e4", "realm", "");

    assertThat(lines())
        .containsExactly("starling_open{name=\"a\\\"\\\\\\\\n\u00e4\",realm=\"\"} 1.0");
  }

  @Test
  void aRealmWithTooManyHistogramsLeavesTheOthersTheirs() {
    Metric metric = new Metrics("starling").histogram("seconds", "Durations.", "realm", "path");
    DurationHistogram times = new DurationHistogram();
    times.add(3_000_000);
    for (int i = 0; i < Samples.HISTOGRAMS_MAX; i++) {
      samples.add(metric.ofHistogram(times, "large", "/" + i));
    }
    samples.add(metric.ofHistogram(times, "small", "/y"));
    samples.add(metric.ofHistogram(times, "small", "/z"));

    List<String> lines = lines();

    assertThat(lines).filteredOn(it -> it.contains("_count")).hasSize(Samples.HISTOGRAMS_MAX);
    assertThat(lines)
        .contains(
            "starling_seconds_bucket{path=\"/y\",realm=\"small\",le=\"0.002\"} 0",
            "starling_seconds_bucket{path=\"/y\",realm=\"small\",le=\"0.005\"} 1",
            "starling_seconds_sum{path=\"/z\",realm=\"small\"} 0.003");
  }

  private List<String> lines() {
    return PrometheusTextFormatWriter.create()
        .toDebugString(new MetricSnapshots(samples.snapshots()))
        .lines()
        .filter(line -> !line.startsWith("#"))
        .toList();
  }
}
