package io.starling.node.admin;

import static io.starling.administration.AdminProcedure.ofMaster;
import static io.starling.administration.Argument.duration;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminProcedure;
import io.starling.kit.report.NodeAnswers;
import io.starling.node.cluster.NodeReports;
import io.starling.node.listeners.OpenListeners;
import io.starling.node.monitoring.Alarms;
import io.starling.node.monitoring.LastHour;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The procedures that show all nodes in one result: their measurements, past alarms, listeners and
 * configuration.
 *
 * <p>Threads: safe for all, except event loops.
 */
final class ClusterOverview {

  private static final String OVERVIEW = "node.overview";
  private static final String PAST_ALARMS = "node.past_alarms";
  private static final String LISTENERS = "node.listeners";
  private static final String CONFIGURATION = "node.configuration";

  private static final long HOUR_SECONDS = 3_600;

  private final NodeReports reports;

  ClusterOverview(NodeReports reports) {
    this.reports = reports;
  }

  /** Reports this node's status and measurements to the other nodes. */
  ClusterOverview withStatus(Supplier<Map<String, Object>> status, LastHour lastHour) {
    reports.addQuery(
        OVERVIEW,
        query -> {
          long seconds = query.get("seconds") instanceof Long asked ? asked : HOUR_SECONDS;
          Map<String, Object> view = new LinkedHashMap<>(status.get());
          view.remove("memory_budget");
          view.put("samples", lastHour.behind(System.currentTimeMillis() - seconds * 1_000));
          return List.of(view);
        });
    return this;
  }

  ClusterOverview withAlarms(Alarms alarms) {
    reports.addQuery(PAST_ALARMS, _ -> alarms.past());
    return this;
  }

  ClusterOverview withListeners(OpenListeners listeners) {
    reports.addQuery(LISTENERS, _ -> listeners.describe());
    return this;
  }

  ClusterOverview withConfiguration(Reload reload) {
    reports.addQuery(CONFIGURATION, _ -> List.of(reload.describe()));
    return this;
  }

  List<AdminProcedure> procedures() {
    return List.of(
        ofMaster("cluster.overview", this::overview)
            .returns(NodeStatus.OVERVIEW_SHAPE + "[]")
            .keywords(duration("seconds"))
            .at("GET /cluster/overview"),
        ofMaster("alarm.history", this::pastAlarms)
            .returns("PastAlarm {...RaisedAlarm, node: string, cleared_at: integer}[]")
            .at("GET /alarms/history"),
        ofMaster("cluster.listener.list", call -> rows(call, reports.ask(LISTENERS)))
            .returns(OpenListeners.SHAPE + "[]")
            .at("GET /cluster/listeners"),
        ofMaster("cluster.configuration", call -> rows(call, reports.ask(CONFIGURATION)))
            .returns("NodeConfiguration {node: string, yaml: string, restart: string[]}[]")
            .at("GET /cluster/configuration"));
  }

  private Object overview(AdminCall call) {
    long seconds = Math.min(call.secondsKeyword("seconds", HOUR_SECONDS), HOUR_SECONDS);
    return rows(call, reports.ask(OVERVIEW, Map.of("seconds", seconds)));
  }

  private Object pastAlarms(AdminCall call) {
    return rows(call, reports.ask(PAST_ALARMS)).stream()
        .sorted(
            Comparator.comparingLong(
                alarm -> alarm.get("cleared_at") instanceof Number at ? -at.longValue() : 0))
        .toList();
  }

  /** Joins reports that are lists of objects, adds {@code node}, and warns of missing nodes. */
  static List<Map<Object, Object>> rows(AdminCall call, NodeAnswers answers) {
    answers.warnings().forEach(call::warn);
    answers
        .offline()
        .forEach(node -> call.warn("node " + node + " is offline, so it is not included"));
    List<Map<Object, Object>> rows = new ArrayList<>();
    answers
        .byNode()
        .forEach(
            (node, report) -> {
              for (Object each : (List<?>) report) {
                Map<Object, Object> row = new LinkedHashMap<>(Map.of("node", node));
                row.putAll((Map<?, ?>) each);
                rows.add(row);
              }
            });
    return rows;
  }
}
