package io.starling.node.admin;

import io.starling.administration.AdminCall;
import io.starling.administration.DurableLoss;
import io.starling.kit.Feature;
import io.starling.kit.report.Losses;
import io.starling.kit.report.NodeAnswers;
import io.starling.kit.report.Status;
import io.starling.node.cluster.NodeReports;
import io.starling.node.monitoring.Alarm;
import io.starling.node.monitoring.Alarms;
import io.starling.node.monitoring.ClusterAlarms;
import io.starling.node.storage.LossReports;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The alarms, feature states and losses of the whole cluster, for {@code alarm list} and {@code
 * status}.
 *
 * <p>Threads: safe for all, except event loops.
 */
final class ClusterHealth {

  private static final String REPORT = "node.health";

  /** Limits the blocked subjects of each node, and the losses, that a status lists. */
  private static final int LISTED_MAX = 20;

  static final String STATUS_SHAPE =
      """
      NodeStatus {
        ...NodeNumbers, nodes: string[], features: {*: {*: integer}}, critical: string[],
        summaries: {*: string},
        lost: {realm: string, subject: string, cause: string, messages: integer}[],
        memory_budget: {size_bytes: integer, used_bytes: integer,
          holders: {realm: string, holder: string, bytes: integer, waiting: integer}[]}
      }
      """;

  private final String node;
  private final NodeReports reports;
  private final Alarms alarms;
  private final Feature features;
  private final Losses losses;

  ClusterHealth(String node, NodeReports reports, Alarms alarms, Feature features, Losses losses) {
    this.node = node;
    this.reports = reports;
    this.alarms = alarms;
    this.features = features;
    this.losses = losses;
    reports.addQuery(REPORT, _ -> ofThisNode());
  }

  private Object ofThisNode() {
    Map<String, Map<String, Long>> states = new TreeMap<>();
    List<String> blocked = new ArrayList<>();
    for (Status status : features.statuses()) {
      states
          .computeIfAbsent(status.subject().kind(), _ -> new TreeMap<>())
          .merge(status.state().label(), 1L, Long::sum);
      if (status.state() == Status.State.BLOCKED && blocked.size() < LISTED_MAX) {
        blocked.add(status.subject() + " is blocked: " + status.detail());
      }
    }
    return Map.of(
        "alarms",
        alarms.now().stream().map(Alarm::view).toList(),
        "states",
        states,
        "blocked",
        blocked);
  }

  /** Returns the alarms of all nodes, and warns the caller of the nodes that are missing. */
  List<Map<Object, Object>> alarms(AdminCall call) {
    NodeAnswers answers = reports.ask(REPORT);
    answers.warnings().forEach(call::warn);
    return alarms(answers);
  }

  private List<Map<Object, Object>> alarms(NodeAnswers answers) {
    Map<String, List<?>> byNode = new LinkedHashMap<>();
    answers.byNode().forEach((name, report) -> byNode.put(name, list(report, "alarms")));
    return ClusterAlarms.list(alarms.conditions(), byNode);
  }

  /** Returns this node's status, with the problems and feature states of all nodes added. */
  Map<String, Object> status(Supplier<Map<String, Object>> ofThisNode) {
    NodeAnswers answers = reports.ask(REPORT);
    List<Object> warnings = new ArrayList<>();
    List<Object> critical = new ArrayList<>();
    Map<Object, String> summaries = new LinkedHashMap<>();
    for (Map<Object, Object> alarm : alarms(answers)) {
      warnings.add(where(list(alarm, "nodes")) + alarm.get("text"));
      if (alarm.get("summary") instanceof String summary) {
        summaries.put(warnings.getLast(), summary);
      }
      if ("critical".equals(alarm.get("severity"))) {
        critical.add(warnings.getLast());
      }
    }
    answers
        .byNode()
        .forEach(
            (name, report) ->
                list(report, "blocked").forEach(text -> warnings.add(where(List.of(name)) + text)));
    warnings.addAll(answers.warnings());
    Map<String, Object> status = new LinkedHashMap<>(ofThisNode.get());
    warnings.addAll(list(status, "warnings"));
    status.put("nodes", List.copyOf(answers.byNode().keySet()));
    status.put("features", states(answers));
    status.put("lost", lost());
    status.put("warnings", warnings);
    status.put("critical", critical); // These are also among the warnings.
    status.put("summaries", summaries);
    return status;
  }

  private String where(List<?> nodes) {
    return nodes.contains(node)
        ? ""
        : "on " + String.join(", ", nodes.stream().map(String::valueOf).toList()) + ": ";
  }

  /** Returns how many subjects of each kind are in each state. */
  private static Map<String, Map<String, Long>> states(NodeAnswers answers) {
    Map<String, Map<String, Long>> sums = new TreeMap<>();
    for (Object report : answers.byNode().values()) {
      if (((Map<?, ?>) report).get("states") instanceof Map<?, ?> kinds) {
        kinds.forEach(
            (kind, states) -> {
              Map<String, Long> sum = sums.computeIfAbsent("" + kind, _ -> new TreeMap<>());
              ((Map<?, ?>) states)
                  .forEach(
                      (state, count) ->
                          sum.merge("" + state, ((Number) count).longValue(), Long::sum));
            });
      }
    }
    return sums;
  }

  /** Returns the totals by subject and cause, the most recent first. They are replicated. */
  private List<Map<String, Object>> lost() {
    Map<List<String>, Long> totals = new LinkedHashMap<>();
    LossReports.durable(losses).stream()
        .sorted(Comparator.comparingLong(DurableLoss::unixMillis).reversed())
        .forEach(
            loss ->
                totals.merge(
                    List.of(loss.realm().text(), loss.loser(), loss.cause()),
                    loss.events(),
                    Long::sum));
    return totals.entrySet().stream()
        .limit(LISTED_MAX)
        .map(
            total ->
                Map.<String, Object>of(
                    "realm",
                    total.getKey().get(0),
                    "subject",
                    total.getKey().get(1),
                    "cause",
                    total.getKey().get(2),
                    "messages",
                    total.getValue()))
        .toList();
  }

  private static List<?> list(Object values, String key) {
    return ((Map<?, ?>) values).get(key) instanceof List<?> list ? list : List.of();
  }
}
