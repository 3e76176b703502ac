package io.starling.node;

import io.starling.cluster.ClusterNode;
import io.starling.kit.Condition;
import io.starling.kit.work.RealmWorkers;
import io.starling.node.monitoring.AlarmLog;
import io.starling.node.monitoring.AlarmNews;
import io.starling.node.monitoring.Alarms;
import io.starling.node.monitoring.BudgetReport;
import io.starling.node.monitoring.CallQuantiles;
import io.starling.node.monitoring.CertificateConditions;
import io.starling.node.monitoring.ClusterConditions;
import io.starling.node.monitoring.LastHour;
import io.starling.node.monitoring.PlannedChanges;
import io.starling.node.monitoring.ResourceMonitor;
import io.starling.node.monitoring.Samples;
import io.starling.node.monitoring.StallWatch;
import io.starling.router.Router;
import io.starling.router.port.CallTimes;
import io.starling.wamp.uri.Uri;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What a node observes about itself: its status, alarms, metrics, stalled threads and last hour.
 *
 * <p>Threads: one thread starts and closes it. The other methods are safe for all.
 */
final class NodeMonitoring implements AutoCloseable {
  private final NodeParts node;
  private final StallWatch stalls = new StallWatch();
  private final PlannedChanges changes = new PlannedChanges();
  private final Runnable stopWatchingWorkers;
  private final ResourceMonitor resources;
  private final Alarms alarms;
  private final NodeStatus status;
  private final LastHour lastHour;
  private @Nullable NodeMetrics metrics;

  /**
   * Starts to watch threads and memory.
   *
   * @param ofConfiguration the alarm conditions for reloads and declared documents
   */
  NodeMonitoring(NodeParts node, List<Condition> ofConfiguration) {
    this.node = node;
    Router router = node.router();
    Uri master = node.administration().masterRealm();
    this.stopWatchingWorkers = RealmWorkers.shared().reportTo(stalls);
    List<Executor> loops = node.transport().executors();
    for (int i = 0; i < loops.size(); i++) {
      stalls.watch("event loop " + i, loops.get(i), router.loop(i)::currentOwner);
    }
    this.resources =
        new ResourceMonitor(node.configuration().limits().memoryShort(), master, router);
    this.alarms =
        new Alarms(
            conditions(ofConfiguration),
            InstantSource.system(),
            new AlarmNews(router, master, node.name(), new AlarmLog(this::isChangePlanned)));
    this.status =
        new NodeStatus(
            node.configuration(), node.version(), router, node.administration(), node.readiness());
    this.lastHour = new LastHour(this::status, new CallQuantiles(this::visitCallTimes));
  }

  private boolean isChangePlanned() {
    ClusterNode cluster = node.cluster();
    return cluster != null
        && (!cluster.isReady()
            || changes.isUnderWay(cluster.members(), cluster.shutDownMembers(), System.nanoTime()));
  }

  private List<Condition> conditions(List<Condition> ofConfiguration) {
    Administration administration = node.administration();
    List<Condition> all =
        new ArrayList<>(
            new NodeConditions(node.name(), node.data(), administration, resources).all());
    all.add(stalls.condition());
    all.add(BudgetReport.condition(administration.values().budget()));
    all.addAll(administration.limitConditions());
    all.add(ListenerProcedures.condition(node.listeners()));
    all.addAll(ofConfiguration);
    all.addAll(new CertificateConditions(this::certificates, InstantSource.system()).all());
    all.add(CertificateConditions.revocationLists(node.transport()::revocationProblems));
    all.add(node.logins().condition());
    ClusterNode cluster = node.cluster();
    if (cluster != null) {
      all.addAll(ClusterConditions.of(cluster));
    }
    all.addAll(node.features().conditions());
    return all;
  }

  /** Returns the certificates that the node presents, by the keys of their settings. */
  private Map<String, X509Certificate> certificates() {
    Map<String, X509Certificate> shown = new TreeMap<>();
    node.transport()
        .certificates()
        .forEach((name, certificate) -> shown.put("listeners." + name + ".tls", certificate));
    ClusterNode cluster = node.cluster();
    X509Certificate ofCluster =
        cluster == null || !cluster.isReady() ? null : cluster.certificate();
    if (ofCluster != null) {
      shown.put("cluster.tls", ofCluster);
    }
    return shown;
  }

  private void visitCallTimes(Consumer<CallTimes> visitor) {
    node.router().forEachCallTimes((_, loops) -> loops.forEach(visitor));
  }

  /** Starts to check alarms and to sample the last hour. */
  void start() {
    alarms.start();
    lastHour.start();
  }

  Alarms alarms() {
    return alarms;
  }

  LastHour lastHour() {
    return lastHour;
  }

  /** Returns the result of {@code starling.node.status}. */
  Map<String, Object> status() {
    return status.view(node.listeners().addresses(), node.transport().connections());
  }

  /** Returns the page for Prometheus. The first call creates the meters, to keep the start fast. */
  synchronized String writeMetrics() {
    if (metrics == null) {
      metrics = new NodeMetrics(node.router(), node.version());
    }
    Samples all = new Samples();
    NodeMetrics.addReadiness(all, node.readiness().state());
    NodeMetrics.addTransport(all, node.transport());
    NodeMetrics.addStore(all, node.administration());
    NodeMetrics.addLogins(all, node.logins().authenticator());
    NodeMetrics.addResources(all, resources, node.administration().values());
    NodeMetrics.addAlarms(all, alarms);
    ClusterNode cluster = node.cluster();
    if (cluster != null) {
      NodeMetrics.addCluster(all, cluster.counters());
    }
    node.features().measures().forEach(all::add);
    return metrics.write(all);
  }

  /** Stops the sampling and the alarms, before the parts that they read are closed. */
  void stop() {
    lastHour.close();
    stopWatchingWorkers.run();
    alarms.close();
  }

  /** Stops watching the memory, once no client is left. */
  @Override
  public void close() {
    resources.close();
  }
}
