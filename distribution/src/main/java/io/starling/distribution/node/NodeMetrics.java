package io.starling.distribution.node;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.starling.administration.Uploads;
import io.starling.cluster.port.ClusterCounter;
import io.starling.cluster.port.ClusterCounters;
import io.starling.kit.Feature;
import io.starling.router.Router;
import io.starling.router.port.CallTimes;
import io.starling.router.port.Counter;
import io.starling.router.port.Counters;
import io.starling.router.port.KnownErrors;
import io.starling.router.port.Quota;
import io.starling.router.port.ValueMemory;
import io.starling.security.authentication.Lockouts;
import io.starling.security.authentication.RealmAuthenticator;
import io.starling.security.authentication.Refusal;
import io.starling.security.model.AuthMethod;
import io.starling.store.StoreCounter;
import io.starling.transport.metrics.TransportCounter;
import io.starling.transport.metrics.TransportCounters;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The metrics of a node for Prometheus: the counters of the router and the transport, the sizes of
 * their tables, and those of the JVM.
 *
 * <p>The hot path counts in plain numbers for each loop, which are added up when Prometheus asks;
 * so nothing here costs anything in between.
 *
 * <p>Threads: safe for all. Writing takes milliseconds, and is not for event loops.
 */
final class NodeMetrics {
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final Router router;
  private final CallMetrics calls;
  private final MultiGauge registrations;
  private final MultiGauge subscriptions;
  private final MultiGauge retainedEvents;
  private final MultiGauge retainedBytes;
  private final MultiGauge historyEvents;
  private final MultiGauge historyBytes;
  private final MultiGauge detachedSessions;
  private final MultiGauge detachedBytes;
  private final MultiGauge alarming;
  private @Nullable Alarms alarms;
  private @Nullable BudgetMetrics budget;
  private Feature features = new Feature() {};

  /**
   * Makes the metrics.
   *
   * @param transport the counters of the transport's threads
   * @param connections the number of open connections
   * @param unfinished the memory for messages of which only a part has come
   * @param outbound the memory for what is queued for clients that do not keep up
   * @param authenticator counts logins
   * @param cluster counts what goes to other nodes; null for a node that is alone
   */
  NodeMetrics(
      Router router,
      List<TransportCounters> transport,
      IntSupplier connections,
      LongSupplier unfinished,
      LongSupplier outbound,
      RealmAuthenticator authenticator,
      Administration administration,
      @Nullable ClusterCounters cluster,
      String version) {
    this.router = router;
    this.calls = new CallMetrics();
    for (Counter counter : Counter.values()) {
      count(MetricNames.of(counter), metrics -> metrics.sum(counter));
    }
    for (Quota quota : Quota.values()) {
      FunctionCounter.builder(
              MetricNames.LIMITS_REACHED,
              this,
              metrics -> metrics.sum(counters -> counters.get(quota)))
          .tag(MetricNames.LIMIT, quota.key())
          .register(registry);
    }
    KnownErrors.ALL.forEach(error -> countErrors(error, error.text()));
    countErrors(Uri.of(CallMetrics.OTHERS), CallMetrics.OTHERS);
    for (TransportCounter counter : TransportCounter.values()) {
      count(
          MetricNames.of(counter),
          metrics -> transport.stream().mapToLong(counters -> counters.get(counter)).sum());
    }
    Gauge.builder(MetricNames.SESSIONS, this, NodeMetrics::sessions).register(registry);
    Gauge.builder(MetricNames.CONNECTIONS, connections::getAsInt).register(registry);
    Gauge.builder(MetricNames.UNFINISHED_BYTES, unfinished::getAsLong).register(registry);
    Gauge.builder(MetricNames.OUTBOUND_BYTES, outbound::getAsLong).register(registry);
    Gauge.builder(MetricNames.ROUTING_BYTES, router, Router::routingBytes).register(registry);
    Gauge.builder(MetricNames.BUILD, () -> 1).tag(MetricNames.VERSION, version).register(registry);
    registrations = MultiGauge.builder(MetricNames.REGISTRATIONS).register(registry);
    subscriptions = MultiGauge.builder(MetricNames.SUBSCRIPTIONS).register(registry);
    retainedEvents = MultiGauge.builder(MetricNames.RETAINED_EVENTS).register(registry);
    retainedBytes = MultiGauge.builder(MetricNames.RETAINED_BYTES).register(registry);
    historyEvents = MultiGauge.builder(MetricNames.HISTORY_EVENTS).register(registry);
    historyBytes = MultiGauge.builder(MetricNames.HISTORY_BYTES).register(registry);
    detachedSessions = MultiGauge.builder(MetricNames.DETACHED_SESSIONS).register(registry);
    detachedBytes = MultiGauge.builder(MetricNames.DETACHED_BYTES).register(registry);
    alarming = MultiGauge.builder(MetricNames.ALARM).register(registry);
    countLogins(authenticator);
    countStore(administration);
    if (cluster != null) {
      countCluster(cluster);
    }
    bindJvm();
  }

  private void countErrors(Uri error, String label) {
    FunctionCounter.builder(
            MetricNames.CALL_ERRORS,
            this,
            metrics -> metrics.sum(counters -> counters.callErrors(error)))
        .tag(MetricNames.ERROR, label)
        .register(registry);
  }

  private void countCluster(ClusterCounters cluster) {
    for (ClusterCounter counter : ClusterCounter.values()) {
      count(MetricNames.of(counter), _ -> cluster.get(counter));
    }
    Gauge.builder(MetricNames.CLUSTER_LINKS, cluster, ClusterCounters::links).register(registry);
    Gauge.builder(MetricNames.CLUSTER_TUNNELS, cluster, ClusterCounters::tunnels)
        .register(registry);
    Gauge.builder(MetricNames.CLUSTER_MEMBERS, cluster, ClusterCounters::membersUp)
        .tag(MetricNames.STATE, "up")
        .register(registry);
    Gauge.builder(MetricNames.CLUSTER_MEMBERS, cluster, ClusterCounters::membersDown)
        .tag(MetricNames.STATE, "down")
        .register(registry);
    Gauge.builder(MetricNames.CLUSTER_BEHIND, cluster, ClusterCounters::behind).register(registry);
    Gauge.builder(MetricNames.CLUSTER_QUEUED_BYTES, cluster, ClusterCounters::queuedBytes)
        .register(registry);
  }

  private void countStore(Administration administration) {
    for (StoreCounter counter : StoreCounter.values()) {
      FunctionCounter.builder(MetricNames.of(counter), administration, kept -> kept.count(counter))
          .register(registry);
    }
    Gauge.builder(MetricNames.STORE_ENTRIES, administration, Administration::storeEntries)
        .register(registry);
    Gauge.builder(MetricNames.STORE_WRITABLE, administration, Administration::isStoreWritable)
        .register(registry);
    Gauge.builder(MetricNames.STORE_DISK_FULL, administration, Administration::isDiskFull)
        .register(registry);
    Gauge.builder(MetricNames.STORE_UNWRITTEN, administration, Administration::unwritten)
        .register(registry);
    FunctionCounter.builder(
            MetricNames.AUDIT_FAILURES, administration, Administration::auditFailures)
        .register(registry);
    Gauge.builder(MetricNames.UPLOADED_BYTES, administration.uploads(), Uploads::bytes)
        .register(registry);
    FunctionCounter.builder(
            MetricNames.UPLOADS_REFUSED, administration.uploads(), Uploads::refusals)
        .register(registry);
    Gauge.builder(MetricNames.REALMS, administration, kept -> kept.directory().realms().size())
        .register(registry);
  }

  private void countLogins(RealmAuthenticator authenticator) {
    for (AuthMethod method : AuthMethod.values()) {
      FunctionCounter.builder(
              MetricNames.LOGINS, authenticator, logins -> logins.counters().count(method))
          .tag(MetricNames.METHOD, method.wireName())
          .register(registry);
    }
    for (Refusal refusal : Refusal.values()) {
      FunctionCounter.builder(
              MetricNames.LOGINS_REFUSED, authenticator, logins -> logins.counters().count(refusal))
          .tag(MetricNames.REASON, refusal.label())
          .register(registry);
    }
    for (Lockouts.By by : Lockouts.By.values()) {
      FunctionCounter.builder(
              MetricNames.LOCKOUTS, authenticator, logins -> logins.lockouts().begun(by))
          .tag(MetricNames.BY, by.label())
          .register(registry);
    }
    Gauge.builder(MetricNames.LOCKOUT_ENTRIES, authenticator, logins -> logins.lockouts().size())
        .register(registry);
    FunctionCounter.builder(
            MetricNames.LOCKOUT_ENTRIES_FORGOTTEN,
            authenticator,
            logins -> logins.lockouts().forgotten())
        .register(registry);
    FunctionCounter.builder(
            MetricNames.PASSWORD_UPGRADES, authenticator, logins -> logins.counters().upgrades())
        .register(registry);
    Gauge.builder(
            MetricNames.LOGINS_WAITING_FOR_PROCEDURES,
            authenticator,
            RealmAuthenticator::waitingForProcedures)
        .register(registry);
    Gauge.builder(
            MetricNames.LOGINS_WAITING_FOR_SIGNATURES,
            authenticator,
            RealmAuthenticator::waitingForSignatures)
        .register(registry);
    Gauge.builder(MetricNames.LOGINS_WAITING, authenticator, RealmAuthenticator::waiting)
        .register(registry);
  }

  private void count(MetricNames metric, ToDoubleFunction<NodeMetrics> value) {
    FunctionCounter.Builder<NodeMetrics> builder =
        FunctionCounter.builder(metric.name(), this, value);
    if (metric.label() != null) {
      builder.tag(metric.label(), metric.value());
    }
    builder.register(registry);
  }

  private void bindJvm() {
    new JvmMemoryMetrics().bindTo(registry);
    new JvmThreadMetrics().bindTo(registry);
    new ProcessorMetrics().bindTo(registry);
    new FileDescriptorMetrics().bindTo(registry);
    new UptimeMetrics().bindTo(registry);
  }

  private long sum(Counter counter) {
    return sum(counters -> counters.get(counter));
  }

  private long sum(ToLongFunction<Counters> ofLoop) {
    return IntStream.range(0, router.loops())
        .mapToLong(loop -> ofLoop.applyAsLong(router.loop(loop).counters()))
        .sum();
  }

  private double sessions() {
    long closed = sum(Counter.SESSIONS_CLOSED);
    return Math.max(0, sum(Counter.SESSIONS_OPENED) - closed);
  }

  /** Tells of memory and clock as well. */
  NodeMetrics with(ResourceMonitor resourceMonitor) {
    Gauge.builder(MetricNames.MEMORY_SHORTAGE, resourceMonitor, ResourceMonitor::shortage)
        .register(registry);
    FunctionCounter.builder(MetricNames.CLOCK_JUMPS, resourceMonitor, ResourceMonitor::clockJumps)
        .register(registry);
    return this;
  }

  /** Tells of the memory for what the node reads itself as well. */
  NodeMetrics with(ValueMemory values) {
    budget = new BudgetMetrics(values.budget(), registry);
    Gauge.builder(MetricNames.VALUES_BYTES, values, ValueMemory::taken).register(registry);
    FunctionCounter.builder(MetricNames.VALUES_REFUSED, values, ValueMemory::refusals)
        .register(registry);
    return this;
  }

  /** Tells what is wrong as well. */
  NodeMetrics with(Alarms all) {
    alarms = all;
    return this;
  }

  /** Tells what features measure as well. */
  NodeMetrics with(Feature all) {
    features = all;
    return this;
  }

  /** Writes all metrics in the text format of Prometheus. */
  synchronized String write() {
    if (budget != null) {
      budget.update();
    }
    if (alarms != null) {
      alarming.register(alarms.uncleared().stream().map(NodeMetrics::row).toList(), true);
    }
    List<MultiGauge.Row<?>> registered = new ArrayList<>();
    List<MultiGauge.Row<?>> subscribed = new ArrayList<>();
    List<MultiGauge.Row<?>> events = new ArrayList<>();
    List<MultiGauge.Row<?>> bytes = new ArrayList<>();
    List<MultiGauge.Row<?>> recorded = new ArrayList<>();
    List<MultiGauge.Row<?>> recordedBytes = new ArrayList<>();
    List<MultiGauge.Row<?>> detached = new ArrayList<>();
    List<MultiGauge.Row<?>> kept = new ArrayList<>();
    router.forEachRealm(
        (realm, tables) -> {
          Tags tags = Tags.of(MetricNames.REALM, realm.text());
          registered.add(row(tags, tables::registrations));
          subscribed.add(row(tags, tables::subscriptions));
          events.add(row(tags, tables::retainedEvents));
          bytes.add(row(tags, tables::retainedBytes));
          recorded.add(row(tags, tables::historyEvents));
          recordedBytes.add(row(tags, tables::historyBytes));
          detached.add(row(tags, tables::detachedSessions));
          kept.add(row(tags, tables::detachedBytes));
        });
    registrations.register(registered, true);
    subscriptions.register(subscribed, true);
    retainedEvents.register(events, true);
    retainedBytes.register(bytes, true);
    historyEvents.register(recorded, true);
    historyBytes.register(recordedBytes, true);
    detachedSessions.register(detached, true);
    detachedBytes.register(kept, true);
    Map<Uri, List<CallTimes>> times = new HashMap<>();
    router.forEachCallTimes(times::put);
    return registry.scrape() + Exposition.write(features.measures()) + calls.write(times);
  }

  private static MultiGauge.Row<?> row(Alarm alarm) {
    return row(
        Tags.of(MetricNames.NAME, alarm.condition().name(), MetricNames.SUBJECT, alarm.subject()),
        () -> 1);
  }

  private static MultiGauge.Row<?> row(Tags tags, Supplier<Number> size) {
    return MultiGauge.Row.of(tags, size);
  }
}
