package io.starling.connectors;

import io.starling.connectors.call.CallCounts;
import io.starling.connectors.call.RunningConnector;
import io.starling.kit.Feature.Measure;
import io.starling.kit.Metric;
import io.starling.kit.Metrics;
import io.starling.kit.OtherFeatures;
import io.starling.kit.document.DocumentId;
import io.starling.kit.report.Evidence;
import io.starling.kit.report.JobStatus;
import io.starling.kit.report.NodeAnswers;
import io.starling.kit.report.Status;
import io.starling.kit.report.Subject;
import io.starling.kit.report.WebhookName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The metrics, alarms and status rows of connectors. */
final class ConnectorReports {

  static final Metrics METRICS = new Metrics("starling.connector");

  private static final Metric CALLS =
      METRICS.counter(
          "calls",
          "Completed connector calls, by outcome: result or error.",
          "realm",
          "connector",
          "outcome");
  private static final Metric IN_FLIGHT =
      METRICS.gauge(
          "calls.in.flight",
          "Connector calls that are waiting for the service.",
          "realm",
          "connector");

  /** Bounds the number of time series. */
  private static final int MEASURED_MAX = 1_000;

  private static final List<String> COUNTS = List.of("in_flight", "results", "errors");

  static final String STATUS_FIELDS =
      """
      {
        in_flight: integer, results: integer, errors: integer, last_error: string,
        refused: {*: integer}
      }
      """;

  private final ConnectorTable table;
  private final OtherFeatures features;
  private final String node;

  ConnectorReports(ConnectorTable table, OtherFeatures features, String node) {
    this.node = node;
    this.table = table;
    this.features = features;
  }

  /** While a webhook's consumer is paused, its connector has no work that could be blocked. */
  Status status(RunningConnector connector) {
    Status status = connector.status();
    Subject subject = status.subject();
    return status.state() == Status.State.BLOCKED
            && connector.document().webhook() != null
            && features.isPaused(subject.realm(), "consumer", subject.name())
        ? new Evidence().statusOf(subject)
        : status;
  }

  List<Measure> measures() {
    List<Measure> measures = new ArrayList<>();
    for (RunningConnector connector : table.all().limit(MEASURED_MAX).toList()) {
      String realm = connector.subject().realm().text();
      String name = connector.subject().name();
      measures.add(CALLS.of(connector.counts().results(), realm, name, "result"));
      measures.add(CALLS.of(connector.counts().errors(), realm, name, "error"));
      measures.add(IN_FLIGHT.of(connector.counts().inFlight(), realm, name));
    }
    return measures;
  }

  Map<String, String> unreachable() {
    Map<String, String> alarms = new TreeMap<>();
    for (RunningConnector connector : table.all().toList()) {
      Status status = status(connector);
      if (status.state() == Status.State.BLOCKED) {
        alarms.put(alarmKey(status.subject()), alarm(status, connector.document().webhook()));
      }
    }
    return alarms;
  }

  private static String alarm(Status status, @Nullable WebhookName webhook) {
    String failure = status.subject() + " fail: " + status.detail();
    return webhook == null
        ? "calls to " + failure
        : String.join(
            " ",
            "deliveries of " + failure + "; see starling webhook attempts",
            status.subject().realm().text(),
            webhook.text());
  }

  static String alarmKey(Subject subject) {
    return WebhookName.ofDocument(subject.name()) == null ? key(subject) : subject.toString();
  }

  static String key(Subject subject) {
    return subject.realm() + "/" + subject.name();
  }

  /**
   * Returns this node's rows, by {@link #key}.
   *
   * @param problems the store's problems, which say why a connector does not run here
   */
  Object local(Map<DocumentId, String> problems) {
    Map<String, Object> rows = new HashMap<>();
    problems.forEach(
        (id, problem) ->
            rows.put(
                key(new Subject(id.realm(), "connector", id.id())),
                Map.of(
                    "state",
                    Status.State.BLOCKED.label(),
                    "last_error",
                    "on node " + node + ", " + problem)));
    table.all().forEach(connector -> rows.put(key(connector.subject()), row(connector)));
    return rows;
  }

  private Map<String, Object> row(RunningConnector connector) {
    Status status = status(connector);
    CallCounts counts = connector.counts();
    return Map.of(
        "state", status.state().label(),
        "in_flight", counts.inFlight(),
        "results", counts.results(),
        "errors", counts.errors(),
        "last_error", status.detail().isEmpty() ? counts.lastError() : status.detail());
  }

  /** Combines the rows that all nodes have reported for one connector. */
  static Map<String, Object> combined(NodeAnswers answers, Subject subject) {
    List<Map<?, ?>> rows = new ArrayList<>();
    for (Object report : new TreeMap<>(answers.byNode()).values()) {
      if (report instanceof Map<?, ?> all && all.get(key(subject)) instanceof Map<?, ?> row) {
        rows.add(row);
      }
    }
    String state = JobStatus.combinedState(rows).orElse(Status.State.BLOCKED.label());
    rows.sort(Comparator.comparing(row -> !state.equals(row.get("state"))));
    Map<String, Object> combined = new LinkedHashMap<>();
    combined.put("state", state);
    for (String count : COUNTS) {
      combined.put(
          count,
          rows.stream()
              .mapToLong(row -> row.get(count) instanceof Number n ? n.longValue() : 0)
              .sum());
    }
    combined.put(
        "last_error",
        rows.stream()
            .map(row -> Objects.toString(row.get("last_error"), ""))
            .filter(error -> !error.isEmpty())
            .findFirst()
            .orElse(""));
    return combined;
  }
}
