package io.starling.node.admin;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.netty.util.internal.PlatformDependent;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.starling.cluster.port.ClusterCounter;
import io.starling.cluster.port.ClusterCounters;
import io.starling.node.data.Readiness;
import io.starling.node.host.Logging;
import io.starling.node.monitoring.Alarm;
import io.starling.node.monitoring.Alarms;
import io.starling.node.monitoring.CallMetrics;
import io.starling.node.monitoring.MetricNames;
import io.starling.node.monitoring.ProcedureMetrics;
import io.starling.node.monitoring.ResourceMonitor;
import io.starling.node.monitoring.Samples;
import io.starling.node.storage.Administration;
import io.starling.node.storage.LossReports;
import io.starling.router.Router;
import io.starling.router.loop.GuardedWork;
import io.starling.router.port.CallTimes;
import io.starling.router.port.Counter;
import io.starling.router.port.Counters;
import io.starling.router.port.Fate;
import io.starling.router.port.KnownErrors;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.Quota;
import io.starling.router.port.ValueMemory;
import io.starling.security.authentication.Lockouts;
import io.starling.security.authentication.RealmAuthenticator;
import io.starling.security.authentication.Refusal;
import io.starling.security.model.AuthMethod;
import io.starling.store.Store;
import io.starling.store.StoreCounter;
import io.starling.transport.NettyTransport;
import io.starling.transport.metrics.TransportCounter;
import io.starling.wamp.uri.Uri;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The metrics of a node for Prometheus. The message path only adds to plain numbers of its own
 * loop. This class reads them when Prometheus asks, and costs nothing in between.
 *
 * <p>Threads: safe for all. Writing takes milliseconds, and is not for event loops.
 */
final class NodeMetrics {
  private static final Uri OTHER_ERRORS = Uri.of(CallMetrics.OTHERS);

  private final PrometheusMeterRegistry jvm = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final CallMetrics calls = new CallMetrics();
  private final Router router;
  private final String version;

  NodeMetrics(Router router, String version) {
    this.router = router;
    this.version = version;
    new JvmMemoryMetrics().bindTo(jvm);
    Gauge.builder("jvm.buffer.memory.used", PlatformDependent::usedDirectMemory)
        .tag("id", "netty")
        .baseUnit("bytes")
        .register(jvm);
    new JvmThreadMetrics().bindTo(jvm);
    new ProcessorMetrics().bindTo(jvm);
    new FileDescriptorMetrics().bindTo(jvm);
    new UptimeMetrics().bindTo(jvm);
  }

  /** Adds the metrics of the router and the JVM to others, and writes all in the text format. */
  synchronized String write(Samples all) {
    all.gauge("build", "Always 1, with the version as a label.", 1, "version", version);
    addRouter(all, router);
    router.forEachMeasured((realm, procedures) -> ProcedureMetrics.addTo(all, realm, procedures));
    Map<Uri, List<CallTimes>> times = new HashMap<>();
    router.forEachCallTimes(times::put);
    MetricSnapshots.Builder snapshots = MetricSnapshots.builder();
    jvm.getPrometheusRegistry().scrape().forEach(snapshots::metricSnapshot);
    all.snapshots().forEach(snapshots::metricSnapshot);
    snapshots.metricSnapshot(calls.snapshot(times));
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    try {
      PrometheusTextFormatWriter.create().write(text, snapshots.build());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString(StandardCharsets.UTF_8);
  }

  static void addReadiness(Samples all, Readiness.State state) {
    all.gauge("node.ready", "1 while /ready returns 200.", state.isReady() ? 1 : 0);
    all.gauge("node.serving", "1 while /serving returns 200.", state.isServing() ? 1 : 0);
  }

  private static void addRouter(Samples all, Router router) {
    for (Counter counter : Counter.values()) {
      all.add(MetricNames.of(counter).at(sum(router, counters -> counters.get(counter))));
    }
    for (Quota quota : Quota.values()) {
      all.counter(
          "limits.reached",
          "Times that a limit was reached, by the limit's name.",
          sum(router, counters -> counters.get(quota)),
          "limit",
          quota.key());
    }
    for (Fate cause : Fate.values()) {
      if (cause.isLoss()) {
        all.add(
            LossReports.LOST.of(
                sum(router, counters -> counters.get(cause)), "router", "", cause.label()));
      }
    }
    for (Uri error : Stream.concat(KnownErrors.ALL.stream(), Stream.of(OTHER_ERRORS)).toList()) {
      all.counter(
          "call.errors",
          "Errors returned to callers, by error URI.",
          sum(router, counters -> counters.callErrors(error)),
          "error",
          error.text());
    }
    long closed = sum(router, counters -> counters.get(Counter.SESSIONS_CLOSED));
    long opened = sum(router, counters -> counters.get(Counter.SESSIONS_OPENED));
    all.gauge("sessions", "Open sessions.", Math.max(0, opened - closed));
    all.gauge(
        "routing.bytes",
        "Memory used out of limits.routing-size, including what event loops have reserved.",
        router.routingBytes());
    // The Prometheus library sorts each metric's series, which is cheap if they are in order.
    Map<Uri, Router.RealmTables> realms = new TreeMap<>(Comparator.comparing(Uri::text));
    router.forEachRealm(realms::put);
    realms.forEach(
        (uri, tables) -> {
          String[] realm = {"realm", uri.text()};
          all.gauge("registrations", "Distinct registrations.", tables.registrations(), realm);
          all.gauge("subscriptions", "Distinct subscriptions.", tables.subscriptions(), realm);
          all.gauge("retained.events", "Retained events.", tables.retainedEvents(), realm);
          all.gauge(
              "retained.bytes",
              "Approximate size of the retained events.",
              tables.retainedBytes(),
              realm);
          all.gauge(
              "history.events",
              "Events in the realm's histories, if the realm has been used since the node started.",
              tables.historyEvents(),
              realm);
          all.gauge(
              "history.bytes",
              "Approximate size of the events in the realm's histories.",
              tables.historyBytes(),
              realm);
          all.gauge(
              "sessions.detached",
              "Detached sessions, which have lost their connection and can still be resumed.",
              tables.detachedSessions(),
              realm);
          all.gauge(
              "sessions.detached.bytes",
              "Approximate size of the messages buffered for detached sessions.",
              tables.detachedBytes(),
              realm);
        });
  }

  private static long sum(Router router, ToLongFunction<Counters> ofLoop) {
    return IntStream.range(0, router.loops())
        .mapToLong(loop -> ofLoop.applyAsLong(router.loop(loop).counters()))
        .sum();
  }

  static void addTransport(Samples all, NettyTransport transport) {
    for (TransportCounter counter : TransportCounter.values()) {
      all.add(
          MetricNames.of(counter)
              .at(transport.counters().stream().mapToLong(loop -> loop.get(counter)).sum()));
    }
    all.gauge(
        "connections",
        "Open connections on all listeners, with or without a session.",
        transport.connections());
    all.gauge(
        "unfinished.bytes",
        "Memory used by partly received messages.",
        transport.unfinishedBytes());
    all.gauge(
        "outbound.bytes",
        "Memory used by messages queued for slow clients (limits.outbound-size).",
        transport.outboundBytes());
  }

  static void addCluster(Samples all, ClusterCounters cluster) {
    for (ClusterCounter counter : ClusterCounter.values()) {
      all.add(MetricNames.of(counter).at(cluster.get(counter)));
    }
    all.gauge("cluster.links", "Nodes that this node has a link to.", cluster.links());
    all.gauge(
        "cluster.links.connected",
        "Links with open connections. In a large cluster, idle links have none.",
        cluster.connectedLinks());
    all.gauge(
        "cluster.tunnels",
        "Links that this node relays between nodes that cannot connect directly.",
        cluster.tunnels());
    Map.of("up", cluster.membersUp(), "down", cluster.membersDown())
        .forEach(
            (state, members) ->
                all.gauge(
                    "cluster.members",
                    "Cluster members, including this node.",
                    members,
                    "state",
                    state));
    all.gauge(
        "cluster.behind",
        "Changes to realms, users and permissions that the most lagging member has not received.",
        cluster.behind());
    all.gauge("cluster.queued.bytes", "Bytes queued for other nodes.", cluster.queuedBytes());
  }

  static void addStore(Samples all, Administration administration) {
    Store store = administration.store();
    for (StoreCounter counter : StoreCounter.values()) {
      all.add(MetricNames.of(counter).at(store.count(counter)));
    }
    all.gauge("store.entries", "Store entries, including deleted ones.", store.entries());
    all.gauge(
        "store.writable",
        "1 normally. 0 after a disk failure, when the store refuses changes until a restart.",
        store.failure() == null ? 1 : 0);
    all.gauge(
        "store.disk.full",
        "1 if the last change could not be written, usually because the disk is full.",
        store.shortage() == null ? 0 : 1);
    all.gauge(
        "store.unwritten",
        "Changes from other nodes that are in effect but not saved, because the disk is full or has"
            + " failed.",
        store.unwritten());
    all.counter(
        "audit.failures",
        "Calls that could not be written to the audit log.",
        administration.auditFailures());
    all.gauge(
        "uploaded.bytes",
        "Size of documents that have been uploaded in parts and not yet applied.",
        administration.uploads().bytes());
    all.counter(
        "uploads.refused",
        "Uploaded parts refused because of limits.upload-size.",
        administration.uploads().refusals());
    all.gauge("realms", "Realms that exist.", administration.directory().realms().size());
  }

  static void addLogins(Samples all, RealmAuthenticator logins) {
    for (AuthMethod method : AuthMethod.values()) {
      all.counter(
          "logins",
          "Logins to realms with security enabled, by method.",
          logins.counters().count(method),
          "method",
          method.wireName());
    }
    for (Refusal refusal : Refusal.values()) {
      all.counter(
          "logins.refused",
          "Logins that were refused or disconnected for a later retry, by reason.",
          logins.counters().count(refusal),
          "reason",
          refusal.label());
    }
    for (Lockouts.By by : Lockouts.By.values()) {
      all.counter(
          "lockouts",
          "Lock-outs of a user, an address, or a user at one address (user_and_address).",
          logins.lockouts().begun(by),
          "by",
          by.label());
    }
    all.gauge(
        "lockout.entries",
        "Users and addresses whose failed logins are being tracked.",
        logins.lockouts().size());
    all.counter(
        "lockout.entries.forgotten",
        "Tracked users and addresses evicted early because of security.lockout.entries.",
        logins.lockouts().forgotten());
    all.counter(
        "password.upgrades", "Password hashes upgraded at login.", logins.counters().upgrades());
    all.gauge("logins.waiting", "Logins waiting for a password check.", logins.waiting());
    all.gauge(
        "logins.waiting.for.procedures",
        "Logins waiting for the dynamic_authenticator procedure.",
        logins.waitingForProcedures());
    all.gauge(
        "logins.waiting.for.signatures",
        "Logins waiting for a ticket or token signature check.",
        logins.waitingForSignatures());
  }

  static void addResources(Samples all, ResourceMonitor resources, ValueMemory values) {
    all.gauge("memory.shortage", "Memory pressure.", resources.shortage());
    all.counter("clock.jumps", "Jumps of the system clock.", resources.clockJumps());
    all.counter(
        "log.lines.dropped",
        "Log lines dropped because the log's reader was too slow.",
        Logging.droppedLines());
    GuardedWork.failures()
        .forEach(
            (work, count) ->
                all.counter(
                    "periodic.failures",
                    "Rounds of periodic work that failed with an exception.",
                    count,
                    "work",
                    work));
    all.gauge(
        "values.bytes", "Memory used by parsed requests (limits.values-size).", values.taken());
    all.counter(
        "values.refused",
        "Requests refused because of limits.values-size or limits.values-per-request.",
        values.refusals());
    MemoryBudget budget = values.budget();
    all.gauge("memory.budget.size.bytes", "Size of the memory budget.", budget.size());
    for (MemoryHolder holder : MemoryHolder.values()) {
      all.counter(
          "memory.budget.refused",
          "Requests for memory that the memory budget refused.",
          budget.refusals(holder),
          "holder",
          holder.label());
    }
    for (MemoryBudget.Usage usage : budget.usage()) {
      String[] account = {"realm", usage.realm().text(), "holder", usage.holder().label()};
      all.gauge(
          "memory.budget.used.bytes",
          "Memory reserved from the memory budget, by realm and by purpose (holder).",
          usage.bytes(),
          account);
      all.gauge(
          "memory.budget.waiting",
          "Reservations that are waiting for memory.",
          usage.waiting(),
          account);
    }
  }

  static void addAlarms(Samples all, Alarms alarms) {
    for (Alarm alarm : alarms.uncleared()) {
      String[] labels = {"name", alarm.condition().name(), "subject", alarm.subject()};
      all.gauge("alarm", "1 while an alarm is active.", 1, labels);
    }
  }
}
