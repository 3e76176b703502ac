package io.starling.kit;

import io.starling.kit.Feature.Measure;
import io.starling.router.port.DurationHistogram;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The declaration of a Prometheus metric. {@link Metrics} creates it.
 *
 * @param name with dots and without {@code total}, such as {@code starling.kafka.sent.bytes}
 * @param help a sentence that says what is measured
 * @param labels the label names
 */
public record Metric(String name, Kind kind, String help, List<String> labels) {

  /** How a metric is exported. */
  public enum Kind {
    /** A value that can rise and fall. */
    GAUGE,
    /** A value that only rises while the node runs. Its exported name ends in {@code _total}. */
    COUNTER,
    /** Durations in buckets. A node exports a limited number of them, shared fairly by realm. */
    HISTOGRAM
  }

  /** Refuses a metric without help text. */
  public Metric {
    labels = List.copyOf(labels);
    if (help.isBlank()) {
      throw new IllegalArgumentException("the metric " + name + " has no help text");
    }
  }

  /** Returns the name that Prometheus sees. */
  public String exportedName() {
    return name.replace('.', '_') + (kind == Kind.COUNTER ? "_total" : "");
  }

  /** Returns a current value, with one label value for each label, in the declared order. */
  public Measure of(Number value, String... labelValues) {
    return new Measure(this, tags(labelValues), value, null);
  }

  /** Returns the current value of a histogram. */
  public Measure ofHistogram(DurationHistogram histogram, String... labelValues) {
    return new Measure(this, tags(labelValues), histogram.seconds(), histogram);
  }

  private Map<String, String> tags(String... labelValues) {
    if (labelValues.length != labels.size()) {
      throw new IllegalArgumentException(
          name + " has the labels " + labels + ", but got " + List.of(labelValues));
    }
    Map<String, String> tags = new LinkedHashMap<>();
    for (int i = 0; i < labelValues.length; i++) {
      tags.put(labels.get(i), labelValues[i]);
    }
    return tags;
  }
}
