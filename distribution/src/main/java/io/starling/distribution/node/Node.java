package io.starling.distribution.node;

import io.netty.channel.EventLoop;
import io.starling.administration.AdminProcedure;
import io.starling.administration.AdminProcedures;
import io.starling.administration.ProtectedProcedures;
import io.starling.administration.backup.CombinedArchive;
import io.starling.cluster.ClusterNode;
import io.starling.cluster.port.ClusterMember;
import io.starling.distribution.config.Configuration;
import io.starling.distribution.config.EffectiveConfiguration;
import io.starling.distribution.config.ListenerSettings;
import io.starling.distribution.node.host.DataDirectory;
import io.starling.distribution.node.host.NodeException;
import io.starling.distribution.node.monitoring.AlarmNews;
import io.starling.distribution.node.monitoring.Alarms;
import io.starling.distribution.node.monitoring.BudgetReport;
import io.starling.distribution.node.monitoring.CallQuantiles;
import io.starling.distribution.node.monitoring.CertificateConditions;
import io.starling.distribution.node.monitoring.ClusterConditions;
import io.starling.distribution.node.monitoring.LastHour;
import io.starling.distribution.node.monitoring.ResourceMonitor;
import io.starling.distribution.node.monitoring.Samples;
import io.starling.distribution.node.monitoring.StallWatch;
import io.starling.gateway.admin.AdminApi;
import io.starling.gateway.admin.ConsoleLogins;
import io.starling.gateway.files.ConsoleFiles;
import io.starling.gateway.files.ManualFiles;
import io.starling.kit.Condition;
import io.starling.kit.Extensions;
import io.starling.kit.FeatureException;
import io.starling.kit.http.IssuerClient;
import io.starling.kit.http.OutboundPolicy;
import io.starling.kit.work.RealmWorkers;
import io.starling.router.Router;
import io.starling.router.history.api.HistoryStorage;
import io.starling.router.policy.CallPolicies;
import io.starling.router.port.CallTimes;
import io.starling.router.port.Descriptions;
import io.starling.router.port.DisconnectMode;
import io.starling.router.port.Limits;
import io.starling.router.port.Origin;
import io.starling.router.port.Ports;
import io.starling.router.port.RemoteRoutes;
import io.starling.router.port.Tracer;
import io.starling.router.port.ValueMemory;
import io.starling.security.authentication.CookieLogins;
import io.starling.security.authentication.LoginServices;
import io.starling.security.authentication.NodeLogins;
import io.starling.security.authentication.RealmAuthenticator;
import io.starling.security.authorization.DirectoryAuthorizer;
import io.starling.security.authorization.Enforcement;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.oauth.Issuers;
import io.starling.store.StoreException;
import io.starling.transport.LocalClient;
import io.starling.transport.NettyTransport;
import io.starling.transport.http.HttpRoutes;
import io.starling.wamp.text.DurationText;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running node: router, listeners and admin HTTP, joined by plain constructors.
 *
 * <pre>{@code
 * Node node = Node.start(configuration, "1.0");
 * ... node.listeners() ...
 * node.drain();
 * }</pre>
 *
 * <p>Threads: starting and draining belong to one thread, and block it.
 */
public final class Node {
  private static final Logger LOG = LoggerFactory.getLogger(Node.class);

  /** Without the realms, which belong to the {@link Administration}. */
  private final Configuration configuration;

  /** Is run now and then while the node waits for others. */
  private final Runnable needsTime;

  private final Readiness readiness = new Readiness();
  private final DataDirectory data;
  private final String version;
  private final Administration administration;
  private final RealmAuthenticator authenticator;
  private final IssuerClient issuerClient;
  private final ValueMemory values;
  private final NodeLogins logins = new NodeLogins();
  private final StallWatch stalls = new StallWatch();
  private Runnable stopWatchingWorkers = () -> {};
  private final Features features;
  private final MemberNews news;
  private final @Nullable ClusterNode cluster;
  private final Router router;
  private final ResourceMonitor resourceMonitor;
  private final Alarms alarms;
  private final LastHour lastHour;
  private final NettyTransport transport;
  private final OpenListeners listeners;
  private final NodeDocuments documents;
  private final Reload reload;
  private @Nullable NodeMetrics metrics;

  private Node(
      EffectiveConfiguration effective, String version, DataDirectory data, Runnable needsTime) {
    this.needsTime = needsTime;
    this.configuration = effective.configuration().withoutRealms();
    this.data = data;
    this.version = version;
    Limits limits = Wiring.limits(configuration.limits());
    OutboundPolicy outbound = Wiring.outbound(effective);
    this.issuerClient = Wiring.issuerClient(configuration, outbound);
    this.administration = Administration.open(effective.configuration(), data.path());
    if (effective.developmentMode()) {
      administration.bootstrap().keepToken();
    }
    SecurityDirectory directory = administration.directory();
    Issuers issuers = new Issuers(configuration.security().oauth2(), issuerClient);
    this.authenticator =
        new RealmAuthenticator(
            directory,
            configuration.security().authentication(),
            Clock.systemUTC(),
            administration.loginSecret(),
            new LoginServices(
                administration.recordUpgrade(),
                administration.tickets(),
                issuers,
                administration.revokedTokens()),
            System::nanoTime);
    authenticator.setListeners(Wiring.listenerPolicies(configuration));
    this.values = administration.values();
    this.news = new MemberNews(administration.masterRealm(), configuration.node().name());
    String name = configuration.node().name();
    NodeReports reports =
        new NodeReports(
            name,
            administration.masterRealm(),
            administration.procedures().ofAllNodes(administration::ask),
            this::members);
    OperatorFeed operatorFeed = new OperatorFeed(name);
    LossReports losses =
        new LossReports(LossReports.open(name, administration), InstantSource.system());
    this.features = new Features(List.of(losses));
    NodeContext context =
        new NodeContext(
            configuration,
            administration,
            news,
            this::connect,
            this::loop,
            outbound,
            logins.origin(),
            values,
            effective.readSecrets(),
            data.path(),
            version,
            losses.losses(),
            reports,
            operatorFeed,
            features,
            new HashMap<>());
    context.openFeatures();
    Extensions extensions = features.extensions();
    HistoryStorage histories = extensions.get(HistoryStorage.class, HistoryStorage.NONE);
    administration.procedures().with(features.procedures());
    this.documents = new NodeDocuments(features.documents());
    documents.addTo(administration);
    administration
        .procedures()
        .explain(extensions.get(ProtectedProcedures.class, ProtectedProcedures.NONE));
    administration.procedures().explain(features.explainer());
    administration.procedures().consult(features::historyReaders, losses::durableLosses);
    administration.procedures().saveLossesWith(context.losses()::flush);
    administration.procedures().backUp(new CombinedArchive(features.archives()));
    administration.onOtherCredentials(features::credentialsChanged);
    administration.onRealmRemoved(features::realmRemoved);
    administration.onRealmRemoved(authenticator.refused()::removeRealm);
    this.cluster =
        configuration.clusterListener() == null
            ? null
            : ClusterWiring.create(
                configuration,
                administration,
                data.path(),
                authenticator.lockouts(),
                news,
                version);
    this.router = router(limits, directory);
    router.keepHistories(histories);
    router.keepIdsTo(administration.loginSecret().hmac("ids"));
    authenticator.callBy(router::call);
    authenticator.acceptCookies(extensions.get(CookieLogins.class, CookieLogins.NONE));
    router.tellRefusedLogins(authenticator.refused()::views);
    connect(operatorFeed);
    administration.follow(router);
    router.logSlowCalls(configuration.log().slowCalls());
    this.reload = new Reload(configuration, effective, this::reloadCertificates, this::takeUp);
    Enforcement enforcement = new Enforcement(directory, router);
    directory.onChange(enforcement);
    enforcement.follow(administration.tickets());
    enforcement.follow(administration.revokedTokens());
    this.transport =
        NettyTransport.start(
            router,
            limits,
            Wiring.transport(
                configuration.transport(), configuration.limits(), effective.developmentMode()));
    watchThreads();
    this.listeners = new OpenListeners(configuration, transport, features, data.path(), version);
    this.resourceMonitor =
        new ResourceMonitor(
            configuration.limits().memoryShort(), administration.masterRealm(), router);
    this.alarms =
        new Alarms(
            conditions(issuers),
            InstantSource.system(),
            new AlarmNews(router, administration.masterRealm(), configuration.node().name()));
    NodeStatus status = new NodeStatus(configuration, version, router, administration, readiness);
    ClusterHealth health = new ClusterHealth(name, reports, alarms::now, features, losses);
    reports.add(features.reports());
    router.reportWith(reports);
    Supplier<Map<String, Object>> view = () -> status.view(listeners(), transport.connections());
    this.lastHour = new LastHour(view, new CallQuantiles(this::showCallTimes));
    administration
        .procedures()
        .with(new ClusterProcedures(cluster, histories).all())
        .with(new ListenerProcedures(listeners).all())
        .with(new NodeProcedures(view, lastHour, health, reload).all())
        .with(consoleProcedures(reports, view));
    try {
      AdminApi api = adminApi();
      HttpRoutes.Handler metricsPage =
          configuration.metrics().enabled()
              ? AdminRoutes.metrics(configuration.metrics(), api, this::writeMetrics)
              : null;
      HttpRoutes admin =
          ConsoleFiles.addTo(
                  api.addTo(AdminRoutes.of(readiness, listeners.suspended(), metricsPage)))
              .withFrontPage(FrontPages.ofAdministration(version))
              .withBodies(configuration.limits().messages().messageSize().toIntBytes());
      ManualFiles.ofThisNode().addTo(admin);
      features.addToAdmin(admin);
      openListeners(effective, admin);
    } catch (RuntimeException e) {
      close(System.nanoTime());
      throw e;
    }
  }

  /**
   * Starts a node; when this returns, all its listeners are open.
   *
   * @param version the version of this software
   * @throws NodeException when an address is taken or the data directory is in use
   * @throws io.starling.settings.ConfigException when the configuration asks for what is not
   *     available
   */
  public static Node start(EffectiveConfiguration effective, String version) {
    return start(effective, version, () -> {});
  }

  /**
   * Returns the same under a supervisor, who would end a node that takes too long to start.
   *
   * @param needsTime is run every few seconds while the node waits for what others have
   */
  public static Node start(EffectiveConfiguration effective, String version, Runnable needsTime) {
    DataDirectory data = DataDirectory.open(effective.configuration().node().dataDir());
    try {
      Node node = new Node(effective, version, data, needsTime);
      node.readiness.open(
          node.cluster == null ? () -> true : node.cluster::isReady,
          node.listeners::isNodeSuspended);
      return node;
    } catch (FeatureException e) {
      data.close();
      throw new NodeException(String.valueOf(e.getMessage()), e);
    } catch (RuntimeException e) {
      data.close();
      throw e;
    }
  }

  private LocalClient connect(Origin origin, LocalClient.Receiver receiver) {
    return transport.connect(origin, receiver);
  }

  private void connect(OperatorFeed feed) {
    feed.publishWith((topic, event) -> router.publish(administration.masterRealm(), topic, event));
    router.reportTo(feed);
    authenticator.reportTo(feed);
  }

  private void watchThreads() {
    stopWatchingWorkers = RealmWorkers.shared().reportTo(stalls);
    List<Executor> loops = transport.executors();
    for (int i = 0; i < loops.size(); i++) {
      stalls.watch("event loop " + i, loops.get(i), router.loop(i)::currentOwner);
    }
  }

  private EventLoop loop() {
    return transport.loop();
  }

  private void showCallTimes(Consumer<CallTimes> visitor) {
    router.forEachCallTimes((_, loops) -> loops.forEach(visitor));
  }

  private List<Condition> conditions(Issuers issuers) {
    List<Condition> all =
        new ArrayList<>(
            new NodeConditions(
                    configuration.node().name(), data.path(), administration, resourceMonitor)
                .all());
    all.add(stalls.condition());
    all.add(BudgetReport.condition(values.budget()));
    all.addAll(administration.limitConditions());
    all.add(ListenerProcedures.condition(listeners));
    all.add(reload.condition());
    all.add(documents.condition());
    all.addAll(new CertificateConditions(this::certificates, InstantSource.system()).all());
    all.add(CertificateConditions.revocationLists(transport::revocationProblems));
    all.add(new Condition("issuer_away", Condition.Severity.WARNING, issuers::away));
    if (cluster != null) {
      all.addAll(ClusterConditions.of(cluster));
    }
    all.addAll(features.conditions());
    return all;
  }

  /** Returns those that others are shown, by the keys of their settings. */
  private Map<String, X509Certificate> certificates() {
    Map<String, X509Certificate> shown = new TreeMap<>();
    transport
        .certificates()
        .forEach((name, certificate) -> shown.put("listeners." + name + ".tls", certificate));
    X509Certificate ofCluster =
        cluster == null || !cluster.isReady() ? null : cluster.certificate();
    if (ofCluster != null) {
      shown.put("cluster.tls", ofCluster);
    }
    return shown;
  }

  private List<AdminProcedure> consoleProcedures(
      NodeReports reports, Supplier<Map<String, Object>> status) {
    List<AdminProcedure> all =
        new ArrayList<>(
            new ClusterOverview(reports)
                .withStatus(status, lastHour)
                .withAlarms(alarms)
                .withListeners(listeners)
                .withConfiguration(reload)
                .procedures());
    Path audit = data.path().resolve(Administration.AUDIT_FOLDER);
    all.add(
        new AuditProcedure(reports, configuration.security().audit().enabled() ? audit : null)
            .declaration());
    all.addAll(new TryProcedures(administration, this::connect, logins.origin()).all());
    return all;
  }

  private AdminApi adminApi() {
    AdminApi api =
        new AdminApi(
            administration.procedures(),
            // The listener's restriction to the master realm is for its WebSockets.
            (origin, receiver) -> transport.connect(origin.inAllRealms(), receiver),
            AdminApi.Settings.of(administration.masterRealm()),
            new ConsoleLogins(administration.loginSecret(), InstantSource.system()),
            values,
            readiness::isOpen);
    administration.onOtherCredentials(api::forget);
    return api;
  }

  private Router router(Limits limits, SecurityDirectory directory) {
    Extensions extensions = features.extensions();
    int loops = configuration.transport().loops();
    return new Router(
        limits,
        new Ports(
            directory,
            logins.guard(administration.bootstrap().guard(authenticator)),
            features.authorizer(new DirectoryAuthorizer(directory)),
            administration.procedures().and(features.services()),
            cluster == null ? RemoteRoutes.NONE : cluster.routes(),
            features.outlet(),
            extensions.get(Descriptions.class, Descriptions.NONE),
            values,
            extensions.get(Tracer.class, Tracer.NONE),
            extensions.get(CallPolicies.class, new CallPolicies())),
        Router.Randomness.secure(),
        loops == 0 ? defaultLoops(Runtime.getRuntime().availableProcessors()) : loops,
        System.nanoTime());
  }

  /**
   * Returns all processors but one, which is left to the kernel's network work, the compiler and
   * the garbage collector. On two processors that makes one loop, where a message never changes its
   * thread: it costs a third less than with two.
   */
  private static int defaultLoops(int processors) {
    return Math.clamp(processors - 1, 1, Router.LOOPS_MAX);
  }

  /** Metrics are made when they are first asked for: that saves time at the start. */
  private synchronized String writeMetrics() {
    if (metrics == null) {
      metrics = new NodeMetrics(router, version);
    }
    Samples all = new Samples();
    NodeMetrics.addTransport(all, transport);
    NodeMetrics.addStore(all, administration);
    NodeMetrics.addLogins(all, authenticator);
    NodeMetrics.addResources(all, resourceMonitor, values);
    NodeMetrics.addAlarms(all, alarms);
    if (cluster != null) {
      NodeMetrics.addCluster(all, cluster.counters());
    }
    features.measures().forEach(all::add);
    return metrics.write(all);
  }

  /**
   * Opens last what clients use: by then they find what other nodes have. What administrators and
   * probes use is open before, so that they may look on while the node waits for the others.
   */
  private void openListeners(EffectiveConfiguration effective, HttpRoutes admin) {
    if (cluster == null) {
      administration.declare();
    } else {
      start(cluster);
    }
    alarms.start();
    lastHour.start();
    listeners.open(type -> type == ListenerSettings.Type.ADMIN_HTTP, effective, admin);
    if (cluster != null) {
      join(cluster);
      news.publishBy(router);
    }
    features.start(router);
    documents.declare(effective.configuration().realms());
    listeners.open(OpenListeners::isForClients, effective, admin);
  }

  private void start(ClusterNode node) {
    try {
      node.start(router, transport);
    } catch (IOException e) {
      throw new NodeException("listener cluster: " + e.getMessage(), e);
    }
    administration.procedures().awaitHolders(node::awaitHolders);
    administration.procedures().nameAbsentNodes(() -> ClusterConditions.absent(node));
    listeners.opened(ListenerSettings.Type.CLUSTER.toString(), node.addresses());
  }

  /** Takes up what other nodes have, and lays this node's configuration over it. */
  private void join(ClusterNode node) {
    try {
      if (!node.awaitMembers(this::stillWaits)) {
        String refused = node.status().members().getFirst().refused();
        if (refused != null) {
          throw new NodeException(refused);
        }
        LOG.atWarn()
            .addKeyValue("waited", DurationText.of(configuration.cluster().waitForOthers()))
            .log("data from other nodes did not arrive in time; serving clients without it");
      }
      declare();
      node.awaitRoutes(this::stillWaits);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new NodeException("interrupted while waiting for other nodes", e);
    }
  }

  private void declare() {
    try {
      administration.declare();
    } catch (StoreException notKept) { // What others have is in force, and clients wait for it.
      LOG.atWarn()
          .addKeyValue("error", notKept.getMessage())
          .log(
              "the configured realms cannot be saved; free some disk space, then reload the"
                  + " configuration");
    }
  }

  /** Takes up what may change while the node runs. */
  private void takeUp(Configuration written) {
    administration.declare(written);
    documents.declare(written.realms());
    router.logSlowCalls(written.log().slowCalls());
  }

  private void stillWaits(String awaited) {
    LOG.atInfo()
        .addKeyValue("from", awaited)
        .log("waiting for data from other nodes before accepting clients");
    needsTime.run();
  }

  /**
   * Returns the open listeners, each with the addresses it listens on, as {@code host:port} or a
   * path.
   */
  public Map<String, List<String>> listeners() {
    return listeners.addresses();
  }

  /**
   * Returns the token with which the first administrator logs in to the master realm, once: then it
   * is another. Null when there is somebody who can administer.
   */
  public @Nullable String bootstrapToken() {
    return administration.bootstrap().token();
  }

  /** Returns what is wrong, and what could be. */
  Alarms alarms() {
    return alarms;
  }

  Administration administration() {
    return administration;
  }

  /** Returns the procedures of administration. */
  AdminProcedures procedures() {
    return administration.procedures();
  }

  /**
   * Says where the configuration is read when it has changed; without it only certificates are.
   *
   * @param written gives null when there is no file
   */
  public void reloadFrom(Supplier<@Nullable EffectiveConfiguration> written) {
    reload.from(written);
  }

  /**
   * Takes up what has changed in the configuration, and logs what waits for a restart.
   *
   * @return {@code restart}: the keys of what waits
   * @throws io.starling.settings.ConfigException when it is wrong; then all stays as it was
   */
  public Map<String, Object> reload() {
    return reload.run();
  }

  /** Returns whether all event loops turn. */
  boolean isResponsive(Duration most) throws InterruptedException {
    return transport.isResponsive(most);
  }

  /** Reads the certificates of all listeners again; one that cannot be used leaves the old one. */
  private void reloadCertificates() {
    try {
      transport.reloadCertificates();
      LOG.atInfo().log("certificates were reloaded");
    } catch (IOException e) {
      LOG.atWarn().addKeyValue("error", e.getMessage()).log("a certificate could not be reloaded");
    }
  }

  /** Runs something when this node has left the cluster, or cannot stay in it. */
  public void whenExcluded(Runnable stop) {
    CompletableFuture<?> _ = news.excluded().thenRun(stop);
  }

  private List<ClusterMember> members() {
    return cluster == null ? List.of() : cluster.members();
  }

  /** Returns whether any client may join a realm without restrictions. */
  public boolean isOpen(String realm) {
    Realm found = administration.directory().realm(Uri.of(realm));
    return found != null && !found.isSecurityEnabled();
  }

  /** Returns the folder for what the node keeps on disk. */
  public Path dataDirectory() {
    return data.path();
  }

  /**
   * Stops the node without cutting off calls in flight, for as long as {@code limits.drain-timeout}
   * allows; then closes everything.
   */
  public void drain() {
    LOG.atInfo().addKeyValue("node", configuration.node().name()).log("node drains");
    int cut =
        new Drain(new Draining(), System::nanoTime).run(configuration.limits().drainTimeout());
    if (cut > 0) {
      LOG.atWarn()
          .addKeyValue("sessions", cut)
          .log("limits.drain-timeout has expired, so the node stops with calls still open");
    }
    LOG.atInfo().addKeyValue("node", configuration.node().name()).log("node stopped");
  }

  /** Returns how long clients may make {@link #drain} take. */
  public Duration drainMax() {
    return configuration
        .limits()
        .drainTimeout()
        .plus(configuration.limits().routing().goodbyeTimeout());
  }

  private final class Draining implements Drain.Target {

    /** When the last clients were told to go. */
    private long parted;

    @Override
    public void becomeUnready() {
      readiness.drain();
    }

    @Override
    public void stopAccepting() {
      listeners.stopAccepting();
    }

    @Override
    public int handOver(int most) {
      return transport.handOver(most);
    }

    @Override
    public void leave() {
      if (cluster != null) {
        cluster.leave();
      }
      features.stop();
    }

    @Override
    public int partFromIdle(int most) {
      return transport.partFromIdle(most, parting());
    }

    @Override
    public void comeToRest(boolean evenInCall) {
      transport.comeToRest(evenInCall);
    }

    @Override
    public int inCall() {
      return transport.sessionsInCall();
    }

    @Override
    public void partFromAll() {
      transport.partFromAll(parting());
      parted = System.nanoTime();
    }

    @Override
    public void awaitNobody(Duration most) throws InterruptedException {
      transport.awaitNoSessions(most);
    }

    @Override
    public void close() {
      Node.this.close(parted + configuration.limits().routing().goodbyeTimeout().toNanos());
      data.close();
    }
  }

  /** Closes what the constructor has opened, in reverse; clients have until a time to go. */
  private void close(long deadline) {
    lastHour.close();
    stopWatchingWorkers.run();
    alarms.close();
    features.close();
    if (cluster != null) {
      cluster.close();
    }
    transport.close(Duration.ofNanos(Math.max(0, deadline - System.nanoTime())), parting());
    features.closeStorage();
    resourceMonitor.close();
    authenticator.close();
    issuerClient.close();
    administration.close();
  }

  private DisconnectMode parting() {
    return configuration.limits().drainGoodbye() ? DisconnectMode.GOODBYE : DisconnectMode.HANG_UP;
  }
}
