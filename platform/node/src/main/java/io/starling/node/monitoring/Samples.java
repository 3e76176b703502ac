package io.starling.node.monitoring;

import io.starling.kit.Feature.Measure;
import io.starling.kit.Metric;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The samples of one scrape, and their Prometheus text format.
 *
 * <p>Threads: belongs to one thread.
 */
public final class Samples {

  private final Map<Metric, List<Measure>> byMetric =
      new TreeMap<>(Comparator.comparing(Metric::exportedName));

  public void add(Measure measure) {
    byMetric.computeIfAbsent(measure.metric(), _ -> new ArrayList<>()).add(measure);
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
    Map<String, String> tags = new TreeMap<>();
    for (int i = 0; i < labels.length; i += 2) {
      tags.put(labels[i], labels[i + 1]);
    }
    add(
        new Measure(
            new Metric("starling." + name, kind, help, List.copyOf(tags.keySet())), tags, value));
  }

  /** Returns the text, sorted by metric. */
  public String write() {
    StringBuilder text = new StringBuilder();
    byMetric.forEach(
        (metric, series) -> {
          String name = metric.exportedName();
          text.append(
              header(
                  name, metric.kind() == Metric.Kind.GAUGE ? "gauge" : "counter", metric.help()));
          series.forEach(measure -> text.append(sample(name, measure)));
        });
    return text.toString();
  }

  /** Returns the two comment lines that precede a metric's samples. */
  static String header(String name, String type, String help) {
    String line = help.replace("\\", "\\\\").replace("\n", "\\n");
    return "# HELP " + name + " " + line + "\n# TYPE " + name + " " + type + "\n";
  }

  private static String sample(String name, Measure measure) {
    String labels =
        new TreeMap<>(measure.tags())
            .entrySet().stream()
                .map(tag -> tag.getKey() + "=\"" + escaped(tag.getValue()) + "\"")
                .collect(Collectors.joining(","));
    String series = labels.isEmpty() ? name : name + "{" + labels + "}";
    return series + " " + measure.value().doubleValue() + "\n";
  }

  /** Escapes a label value. */
  static String escaped(String text) {
    return text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
  }
}
