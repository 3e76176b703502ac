package io.starling.node.admin;

import io.starling.node.config.Configuration;
import io.starling.node.config.ListenerSettings;
import io.starling.node.data.Readiness;
import io.starling.node.host.Banner;
import io.starling.node.monitoring.BudgetReport;
import io.starling.node.storage.Administration;
import io.starling.router.Router;
import io.starling.router.port.Counter;
import io.starling.router.port.Quota;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * The result of {@code starling.node.status}: a node's key figures. Counters are totals since the
 * start, so a rate needs two results.
 */
final class NodeStatus {

  static final String OVERVIEW_SHAPE =
      """
      NodeOverview {
        samples: Samples,
        ...NodeNumbers {node: string, version: string, state: string, started_at: integer,
          time_ms: integer, listeners: {*: string[]}, realms: integer, connections: integer,
          sessions: integer, messages_received: integer, messages_sent: integer, calls: integer,
          publications: integer, events: integer, errors: integer, heap_used_bytes: integer,
          heap_max_bytes: integer, memory_pools: {*: integer}, warnings: string[]}
      }
      """;

  private final Configuration configuration;
  private final String version;
  private final Router router;
  private final Administration administration;
  private final Readiness readiness;

  NodeStatus(NodeParts node) {
    this.configuration = node.storage().configuration();
    this.version = node.version();
    this.router = node.listeners().router();
    this.administration = node.storage().administration();
    this.readiness = node.features().readiness();
  }

  Map<String, Object> view(Map<String, List<String>> listeners, int connections) {
    Runtime runtime = Runtime.getRuntime();
    long used = runtime.totalMemory() - runtime.freeMemory();
    Map<String, Object> view = new LinkedHashMap<>();
    view.put("node", configuration.node().name());
    view.put("version", version);
    view.put("state", readiness.state().label());
    view.put("started_at", ManagementFactory.getRuntimeMXBean().getStartTime() / 1_000);
    view.put("time_ms", System.currentTimeMillis());
    view.put("listeners", urls(listeners));
    view.put("realms", administration.directory().realms().size());
    view.put("connections", connections);
    view.put("sessions", Math.max(0, count(Counter.SESSIONS_OPENED) - closed()));
    view.put("messages_received", count(Counter.MESSAGES_RECEIVED));
    view.put("messages_sent", count(Counter.MESSAGES_SENT));
    view.put("calls", count(Counter.CALLS));
    view.put("publications", count(Counter.PUBLICATIONS));
    view.put("events", count(Counter.EVENTS));
    view.put("errors", count(Counter.ERRORS));
    view.put("heap_used_bytes", used);
    view.put("heap_max_bytes", runtime.maxMemory());
    view.put("memory_budget", BudgetReport.view(administration.values().budget()));
    view.put("memory_pools", administration.values().node().usage());
    view.put("warnings", warnings());
    return view;
  }

  private long closed() {
    return count(Counter.SESSIONS_CLOSED);
  }

  private Map<String, List<String>> urls(Map<String, List<String>> listeners) {
    Map<String, List<String>> urls = new LinkedHashMap<>();
    listeners.forEach(
        (name, addresses) -> {
          ListenerSettings settings = Objects.requireNonNull(configuration.listeners().get(name));
          urls.put(name, addresses.stream().map(address -> Banner.url(settings, address)).toList());
        });
    return urls;
  }

  private List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    if (administration.auditFailures() > 0) {
      warnings.add("actions are missing from the audit log: " + administration.auditFailures());
    }
    if (administration.bootstrap().token() != null
        && !administration.bootstrap().hasAdministrator()) {
      warnings.add(
          "this node has no administrator yet, so only the bootstrap user can administer it");
    }
    for (Quota quota : Quota.values()) {
      long reached = sum(loop -> router.loop(loop).counters().get(quota));
      if (reached > 0) {
        warnings.add(
            "limits." + quota.key().replace('_', '-') + " was reached (count: " + reached + ")");
      }
    }
    return warnings;
  }

  private long count(Counter counter) {
    return sum(loop -> router.loop(loop).counters().get(counter));
  }

  private long sum(ToLongFunction<Integer> ofLoop) {
    return IntStream.range(0, router.loops()).mapToLong(ofLoop::applyAsLong).sum();
  }
}
