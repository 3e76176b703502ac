package io.starling.node.admin;

import io.starling.cluster.ClusterNode;
import io.starling.kit.Condition;
import io.starling.kit.work.RealmWorkers;
import io.starling.node.host.CloseStack;
import io.starling.node.listeners.ListenerStage;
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
import io.starling.node.storage.Administration;
import io.starling.node.storage.StorageStage;
import io.starling.router.Router;
import io.starling.router.port.CallTimes;
import io.starling.wamp.uri.Uri;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What a node observes about itself: its status, alarms, metrics, stalled threads and last hour.
 *
 * <p>Threads: one thread starts it. The other methods are safe for all.
 */
public final class NodeMonitoring {
  private final NodeParts node;
  private final StorageStage storage;
  private final ListenerStage listeners;
  private final StallWatch stalls = new StallWatch();
  private final PlannedChanges changes = new PlannedChanges();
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
  NodeMonitoring(NodeParts node, List<Condition> ofConfiguration, CloseStack stack) {
    this.node = node;
    this.storage = node.storage();
    this.listeners = node.listeners();
    Router router = listeners.router();
    Uri master = storage.administration().masterRealm();
    List<Executor> loops = listeners.transport().executors();
    for (int i = 0; i < loops.size(); i++) {
      stalls.watch("event loop " + i, loops.get(i), router.loop(i)::currentOwner);
    }
    this.resources =
        new ResourceMonitor(
            storage.configuration().limits().memoryShort(),
            master,
            router,
            listeners.transport().connectionMemory());
    stack.push(CloseStack.Layer.BASE, resources::close);
    this.alarms =
        new Alarms(
            conditions(ofConfiguration),
            InstantSource.system(),
            new AlarmNews(router, master, storage.nodeName(), new AlarmLog(this::isChangePlanned)));
    stack.push(CloseStack.Layer.MONITORING, alarms::close);
    // A node that has left loses its links, so all other members would seem to be down.
    CompletableFuture<?> _ = node.cluster().news().excluded().thenRun(alarms::freeze);
    stack.push(CloseStack.Layer.MONITORING, RealmWorkers.shared().reportTo(stalls));
    this.status = new NodeStatus(node);
    this.lastHour = new LastHour(this::status, new CallQuantiles(this::visitCallTimes));
    stack.push(CloseStack.Layer.MONITORING, lastHour::close);
  }

  private boolean isChangePlanned() {
    ClusterNode cluster = node.cluster().node();
    return cluster != null
        && (!cluster.isReady()
            || changes.isUnderWay(cluster.members(), cluster.shutDownMembers(), System.nanoTime()));
  }

  private List<Condition> conditions(List<Condition> ofConfiguration) {
    Administration administration = storage.administration();
    List<Condition> all = new ArrayList<>(new NodeConditions(storage, resources).all());
    all.add(stalls.condition());
    all.add(BudgetReport.condition(administration.values().budget()));
    all.addAll(administration.limitConditions());
    all.add(ListenerProcedures.condition(listeners.sockets()));
    all.addAll(ofConfiguration);

    all.add(CertificateConditions.revocationLists(listeners.transport()::revocationProblems));
    all.addAll(storage.logins().conditions());
    ClusterNode cluster = node.cluster().node();
    if (cluster != null) {
      all.addAll(ClusterConditions.of(cluster));
    }
    all.addAll(node.features().all().conditions());
    return all;
  }

  private void visitCallTimes(Consumer<CallTimes> visitor) {
    listeners.router().forEachCallTimes((_, loops) -> loops.forEach(visitor));
  }

  /** Starts to check alarms and to sample the last hour. */
  public void start() {
    alarms.start();
    lastHour.start();
  }

  public Alarms alarms() {
    return alarms;
  }

  LastHour lastHour() {
    return lastHour;
  }

  /** Returns the result of {@code starling.node.status}. */
  Map<String, Object> status() {
    return status.view(listeners.sockets().addresses(), listeners.transport().connections());
  }

  /** Returns the page for Prometheus. The first call creates the meters, to keep the start fast. */
  synchronized String writeMetrics() {
    if (metrics == null) {
      metrics = new NodeMetrics(listeners.router(), node.version());
    }
    Samples all = new Samples();
    NodeMetrics.addReadiness(all, node.features().readiness().state());
    NodeMetrics.addTransport(all, listeners.transport());
    NodeMetrics.addStore(all, storage.administration());
    NodeMetrics.addLogins(all, storage.logins().authenticator());
    NodeMetrics.addResources(all, resources, storage.administration().values());
    NodeMetrics.addAlarms(all, alarms);
    ClusterNode cluster = node.cluster().node();
    if (cluster != null) {
      NodeMetrics.addCluster(all, cluster.counters());
    }
    node.features().all().measures().forEach(all::add);
    return metrics.write(all);
  }
}
