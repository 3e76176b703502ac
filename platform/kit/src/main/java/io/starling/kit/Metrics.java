package io.starling.kit;

import java.util.ArrayList;
import java.util.List;

/**
 * The metrics that a feature declares.
 *
 * <pre>{@code
 * static final Metrics METRICS = new Metrics("starling.mail");
 * static final Metric SENT = METRICS.counter("sent", "Mails that the server accepted.", "realm");
 * }</pre>
 *
 * <p>Threads: filled in a static initializer, then only read.
 */
public final class Metrics {

  private final String prefix;
  private final List<Metric> all = new ArrayList<>();

  /** Creates an empty set whose names start with {@code prefix} and a dot. */
  public Metrics(String prefix) {
    this.prefix = prefix;
  }

  /** Declares a gauge. */
  public Metric gauge(String name, String help, String... labels) {
    return add(name, Metric.Kind.GAUGE, help, labels);
  }

  /** Declares a counter. */
  public Metric counter(String name, String help, String... labels) {
    return add(name, Metric.Kind.COUNTER, help, labels);
  }

  /** Declares a histogram of durations. Its name ends in {@code seconds}. */
  public Metric histogram(String name, String help, String... labels) {
    return add(name, Metric.Kind.HISTOGRAM, help, labels);
  }

  private Metric add(String name, Metric.Kind kind, String help, String... labels) {
    Metric metric = new Metric(prefix + "." + name, kind, help, List.of(labels));
    all.add(metric);
    return metric;
  }

  /** Returns the metrics in the order of their declaration. */
  public List<Metric> all() {
    return List.copyOf(all);
  }
}
