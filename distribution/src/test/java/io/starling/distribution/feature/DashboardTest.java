package io.starling.distribution.feature;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.documents.json.Json;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metric;
import io.starling.kit.Metrics;
import io.starling.node.config.FeatureSettings;
import io.starling.node.monitoring.ProcedureMetrics;
import io.starling.settings.Schema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Compares the Grafana dashboard of the features with their declared metrics. {@code -Dpage=write}
 * rewrites it, with one row for each feature and one panel for each metric.
 */
class DashboardTest {
  private static final Path FILE = Path.of("../docker/monitoring/dashboards/features.json");
  private static final String SOURCE =
      "\"datasource\": {\"type\": \"prometheus\", \"uid\": \"${datasource}\"}";

  private static final String DASHBOARD =
      """
      {
        "title": "Starling features",
        "uid": "starling-features",
        "schemaVersion": 39,
        "refresh": "10s",
        "time": {"from": "now-1h", "to": "now"},
        "templating": {"list": [
          {"name": "datasource", "type": "datasource", "query": "prometheus"},
          {"name": "instance", "type": "query", %s, "query": "label_values(starling_build, instance)", \
      "includeAll": true, "multi": true, "current": {"text": "All", "value": "$__all"}}
        ]},
        "panels": [
      %s
        ]
      }
      """;

  private static final String ROW =
      """
          {"type": "row", "title": %s, "collapsed": true, "gridPos": {"h": 1, "w": 24, "x": 0, "y": %d}, "panels": [
      %s
          ]}\
      """;

  private static final String PANEL =
      """
            {"type": "timeseries", "title": %s, "description": %s, %s, \
      "gridPos": {"h": 8, "w": 8, "x": %d, "y": %d}, \
      "fieldConfig": {"defaults": {"min": 0}, "overrides": []}, \
      "targets": [{"refId": "A", "expr": %s}]}\
      """;

  @Test
  void everyFeatureHasARowWithItsMetrics() throws IOException {
    List<String> rows = new ArrayList<>();
    for (FeatureProvider<?> feature : Schema.defaults(FeatureSettings.class).sections().keySet()) {
      rows.add(row(feature.name(), feature.metrics(), rows.size()));
    }
    rows.add(row("procedures", ProcedureMetrics.METRICS, rows.size()));
    String wanted = DASHBOARD.formatted(SOURCE, String.join(",\n", rows));
    if ("write".equals(System.getProperty("page"))) {
      Files.writeString(FILE, wanted);
    }

    assertThat(Json.read(Files.readString(FILE)))
        .as("rewrite it with -Dpage=write")
        .isEqualTo(Json.read(wanted));
  }

  private static String row(String title, Metrics metrics, int row) {
    List<String> panels = new ArrayList<>();
    metrics.all().forEach(metric -> panels.add(panel(metric, panels.size(), row)));
    return ROW.formatted(Json.write(title), row, String.join(",\n", panels));
  }

  private static String panel(Metric metric, int index, int row) {
    String query =
        switch (metric.kind()) {
          case GAUGE -> "sum by (%s) (%s{%s})";
          case COUNTER -> "sum by (%s) (rate(%s{%s}[$__rate_interval]))";
          case HISTOGRAM ->
              "histogram_quantile(0.99, sum by (%s, le) (rate(%s_bucket{%s}[$__rate_interval])))";
        };
    String unit =
        switch (metric.kind()) {
          case GAUGE -> "";
          case COUNTER -> " per second";
          case HISTOGRAM -> ", 99th percentile";
        };
    String labels = String.join(", ", metric.labels());
    String title = metric.name().replaceFirst("starling\\.\\w+\\.", "").replace('.', ' ');
    return PANEL.formatted(
        Json.write(title + unit),
        Json.write(metric.help()),
        SOURCE,
        index % 3 * 8,
        row + 1 + index / 3 * 8,
        Json.write(query.formatted(labels, metric.exportedName(), "instance=~\"$instance\"")));
  }
}
