package io.starling.distribution.node;

import io.starling.kit.Feature.Measure;
import io.starling.kit.Metric;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Writes measures in the Prometheus text format. Micrometer cannot do it, because it refuses a
 * counter and its alias as two metrics with one name.
 */
final class Exposition {

  private Exposition() {}

  /** Returns the lines for the measures, sorted by metric. */
  static String write(Collection<Measure> measures) {
    Map<Metric, List<Measure>> byMetric = new TreeMap<>(Comparator.comparing(Metric::name));
    byMetric.putAll(measures.stream().collect(Collectors.groupingBy(Measure::metric)));
    StringBuilder text = new StringBuilder();
    byMetric.forEach(
        (metric, series) -> {
          String name = metric.exportedName();
          text.append(
              header(
                  name, metric.kind() == Metric.Kind.GAUGE ? "gauge" : "counter", metric.help()));
          series.forEach(measure -> text.append(sample(name, measure)));
          if (metric.kind() == Metric.Kind.COUNTER_WITH_ALIAS) {
            String alias = metric.name().replace('.', '_');
            text.append(header(alias, "gauge", "Deprecated alias of " + name + "."));
            series.forEach(measure -> text.append(sample(alias, measure)));
          }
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
