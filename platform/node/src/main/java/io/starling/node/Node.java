package io.starling.node;

import io.netty.channel.EventLoop;
import io.starling.administration.AdminProcedures;
import io.starling.administration.ProtectedProcedures;
import io.starling.administration.backup.CombinedArchive;
import io.starling.administration.backup.EventArchive;
import io.starling.cluster.ClusterNode;
import io.starling.cluster.port.ClusterMember;
import io.starling.kit.Extensions;
import io.starling.kit.FeatureException;
import io.starling.kit.assignment.Fence;
import io.starling.kit.data.ClusterContact;
import io.starling.kit.http.IssuerClient;
import io.starling.kit.http.OutboundPolicy;
import io.starling.node.config.Configuration;
import io.starling.node.config.EffectiveConfiguration;
import io.starling.node.config.ListenerSettings;
import io.starling.node.data.Readiness;
import io.starling.node.host.DataDirectory;
import io.starling.node.host.DepartureFile;
import io.starling.node.host.Drill;
import io.starling.node.host.MemberFile;
import io.starling.node.host.NodeException;
import io.starling.node.host.UnfinishedLoad;
import io.starling.node.monitoring.Alarms;
import io.starling.router.Router;
import io.starling.router.RouterLoop;
import io.starling.router.history.api.HistoryStorage;
import io.starling.router.policy.CallPolicies;
import io.starling.router.port.Descriptions;
import io.starling.router.port.Limits;
import io.starling.router.port.Origin;
import io.starling.router.port.Ports;
import io.starling.router.port.RemoteRoutes;
import io.starling.router.port.Tracer;
import io.starling.security.authentication.CookieLogins;
import io.starling.security.authorization.DirectoryAuthorizer;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.transport.LocalClient;
import io.starling.transport.NettyTransport;
import io.starling.transport.http.HttpRoutes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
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

  private final Readiness readiness = new Readiness();
  private final DataDirectory data;
  private final NewDisk newDisk;
  private final JoinGate gate;
  private final Administration administration;
  private final Logins logins;
  private final Features features;
  private final ClusterData storedData;
  private final @Nullable ClusterJoin join;
  private final @Nullable DataMonitor dataMonitor;
  private final MemberNews news;
  private final @Nullable ClusterNode cluster;
  private final Router router;
  private final NettyTransport transport;
  private final OpenListeners listeners;
  private final NodeDocuments documents;
  private final Reload reload;
  private final ScheduledBackups backups;
  private final NodeMonitoring monitoring;
  private final Shutdown shutdown;

  private Node(
      EffectiveConfiguration effective, String version, DataDirectory data, Runnable needsTime) {
    boolean isDrill = Drill.isIn(data.path());
    Configuration written = effective.configuration();
    Configuration used = isDrill ? written.withoutCluster() : written;
    this.configuration = used.withoutRealms();
    this.data = data;
    Limits limits = Wiring.limits(configuration.limits());
    OutboundPolicy outbound =
        isDrill ? OutboundPolicy.DEFAULT.closed(Drill.REASON) : Wiring.outbound(effective);
    IssuerClient issuerClient = Wiring.issuerClient(configuration, outbound);
    this.newDisk = new NewDisk(data.path(), configuration.clusterListener() != null);
    this.gate = new JoinGate(newDisk);
    this.administration = Administration.open(used, data.path(), newDisk);
    if (effective.developmentMode()) {
      administration.bootstrap().keepToken();
    }
    this.logins = new Logins(configuration, administration, issuerClient);
    Fence fence =
        new Fence(
            configuration.cluster().limits().silence(), System::nanoTime, InstantSource.system());
    Witness witness = new Witness(fence, this::hasFetchedData);
    this.news =
        new MemberNews(administration.masterRealm(), configuration.node().name(), fence, witness);
    String name = configuration.node().name();
    NodeReports reports =
        new NodeReports(
            name,
            administration.masterRealm(),
            administration.procedures().ofAllNodes(administration::ask),
            this::members,
            RealmIncarnations.of(administration.directory(), administration.secrets()));
    OperatorFeed operatorFeed = new OperatorFeed(name);
    LossReports losses =
        new LossReports(LossReports.open(name, administration), InstantSource.system());
    List<ClusterMember> abandoned =
        configuration.clusterListener() == null ? savedPeers() : List.of();
    DownMembers down =
        new DownMembers(
            abandoned.isEmpty() ? this::members : () -> abandoned,
            this::isLinkedTo,
            witness::hasFollowed,
            administration.secrets(),
            administration.masterRealm(),
            System::nanoTime);
    administration.alongWithNewHistories(down::recordCreation);
    DataAlarms dataAlarms = new DataAlarms(down, name, abandoned);
    losses.losses().setOnLostDisks(dataAlarms::onLostDisks);
    BooleanSupplier hasRoom = () -> DiskWatch.hasRoom(data.path(), administration);
    this.storedData = new ClusterData(reports, down, hasRoom);
    storedData.add("store", new StoreData(administration.store(), administration.masterRealm()));
    DiskStallWatch stalls =
        new DiskStallWatch(name, data, reports, this::members, () -> readiness.state().isServing());
    this.features = new Features(List.of(stalls, losses, dataAlarms));
    NodeContext context =
        new NodeContext(
            configuration,
            administration,
            newDisk.generation(),
            news,
            this::isFenced,
            gate::whenJoined,
            this::connect,
            this::loop,
            outbound,
            logins.origin(),
            administration.values(),
            effective.readSecrets(),
            data.path(),
            effective.privateFiles(),
            version,
            losses.losses(),
            reports,
            storedData,
            this::clusterContact,
            this::hasAllChanges,
            operatorFeed,
            features,
            new HashMap<>());
    context.openFeatures();
    features.add(new DamageReports(storedData, reports, administration.secrets(), losses.losses()));
    this.backups = new ScheduledBackups(configuration, administration, context, archive(), reports);
    features.add(backups);
    features.add(administration.guardRealms(context, context.forFeatures().realms()));
    Extensions extensions = features.extensions();
    HistoryStorage histories = extensions.get(HistoryStorage.class, HistoryStorage.NONE);
    this.documents = new NodeDocuments(features.documents());
    administerFeatures(losses);
    administration.onRealmRemoved(logins.authenticator().refused()::removeRealm);
    this.cluster =
        configuration.clusterListener() == null
            ? null
            : ClusterWiring.create(
                configuration,
                administration,
                data.path(),
                newDisk.generation(),
                logins.authenticator().lockouts(),
                news,
                version);
    DiskWatch disk = DiskWatch.of(hasRoom, readiness, reports);
    if (cluster != null) {
      features.add(disk);
    }
    ExistingCluster existing = new ExistingCluster(configuration.node(), newDisk, reports);
    if (cluster == null) {
      this.join = null;
      this.dataMonitor = null;
    } else {
      Duration wait = configuration.cluster().waitForOthers();
      this.join = new ClusterJoin(cluster, administration, newDisk, existing, gate, wait);
      this.dataMonitor =
          new DataMonitor(name, cluster, storedData, down, newDisk, join, dataAlarms);
    }
    this.router = router(limits);
    router.keepHistories(histories);
    router.keepIdsTo(administration.loginSecret().hmac("ids"));
    connect(operatorFeed);
    administration.follow(router);
    router.logSlowCalls(configuration.log().slowCalls());
    this.reload =
        new Reload(written.withoutRealms(), effective, this::reloadCertificates, this::takeUp);
    logins.serve(router, extensions.get(CookieLogins.class, CookieLogins.NONE));
    this.transport =
        NettyTransport.start(
            router,
            limits,
            Wiring.transport(
                configuration.transport(), configuration.limits(), effective.developmentMode()));
    this.listeners =
        new OpenListeners(configuration, transport, features, gate, data.path(), version);
    readiness.follow(
        new ReadinessFacts(cluster, dataMonitor, gate, storedData, news, disk, stalls),
        listeners::isNodeSuspended);
    NodeParts parts =
        new NodeParts(
            configuration,
            version,
            data.path(),
            readiness,
            administration,
            logins,
            features,
            storedData,
            cluster,
            router,
            transport,
            listeners);
    this.monitoring =
        new NodeMonitoring(
            parts,
            List.of(reload.condition(), documents.condition(), Drill.condition(name, isDrill)));
    this.shutdown = new Shutdown(parts, monitoring);
    AdminEndpoint admin = new AdminEndpoint(parts, monitoring);
    admin.addProcedures(reports, losses, reload);
    try {
      openListeners(effective, admin.routes(), needsTime);
    } catch (RuntimeException e) {
      shutdown.closeParts(System.nanoTime());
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
      UnfinishedLoad.refuseIn(data.path());
      String instance = effective.configuration().node().instance();
      if (instance != null && effective.configuration().clusterListener() != null) {
        DepartureFile.prepareToJoin(data.path(), instance);
      }
      Node node = new Node(effective, version, data, needsTime);
      node.readiness.open();
      node.backups.startWhen(node.readiness::mayActForCluster);
      return node;
    } catch (FeatureException e) {
      data.close();
      throw new NodeException(String.valueOf(e.getMessage()), e);
    } catch (RuntimeException e) {
      data.close();
      throw e;
    }
  }

  private boolean hasFetchedData() {
    return storedData.isStarted() && !storedData.isRebuilding();
  }

  /** Returns whether this node refuses applications, because it has yet to join its cluster. */
  public boolean isWaiting() {
    return !gate.isOpen();
  }

  boolean isFenced() {
    return isWaiting() || news.isFenced();
  }

  private boolean isLinkedTo(UUID member) {
    return cluster != null && cluster.isLinkedTo(member);
  }

  private boolean hasAllChanges() {
    return cluster == null || cluster.hasCaughtUpWithAll();
  }

  private ClusterContact clusterContact() {
    return dataMonitor == null ? ClusterContact.SETTLED : dataMonitor.contact();
  }

  /** Returns the other members that this node knew before its start. */
  private List<ClusterMember> savedPeers() {
    byte[] saved = MemberFile.in(data.path()).load();
    return saved.length == 0 ? List.of() : ClusterNode.savedPeers(saved, administration.nodeId());
  }

  /** Gives the features their part in administration, backups and diagnosis. */
  private void administerFeatures(LossReports losses) {
    AdminProcedures procedures = administration.procedures();
    procedures.with(features.procedures());
    documents.addTo(administration);
    procedures.explain(
        features.extensions().get(ProtectedProcedures.class, ProtectedProcedures.NONE));
    procedures.explain(features.explainer());
    procedures.consult(features::historyReaders, losses::durableLosses);
    procedures.saveLossesWith(losses.losses()::flush);
    procedures.backUp(archive());
    procedures.restrictUntil(gate::isOpen);
    administration.onOtherCredentials(features::credentialsChanged);
    administration.onRealmRemoved(features::realmRemoved);
  }

  private EventArchive archive() {
    return new CheckedArchive(
        new CombinedArchive(storedData.archives()),
        storedData::report,
        gate::hasJoined,
        readiness::isBehind,
        administration.masterRealm());
  }

  private LocalClient connect(Origin origin, LocalClient.Receiver receiver) {
    return transport.connect(origin, receiver);
  }

  private void connect(OperatorFeed feed) {
    feed.publishWith(
        (topic, event) -> router.client().publish(administration.masterRealm(), topic, event));
    router.reportTo(feed);
    logins.authenticator().reportTo(feed);
  }

  private EventLoop loop() {
    return transport.loop();
  }

  private Router router(Limits limits) {
    SecurityDirectory directory = administration.directory();
    Extensions extensions = features.extensions();
    int loops = configuration.transport().loops();
    return new Router(
        limits,
        new Ports(
            directory,
            gate.guard(logins.port(), administration.masterRealm(), logins.origin()),
            features.authorizer(new DirectoryAuthorizer(directory)),
            administration.procedures().and(features.services()),
            cluster == null ? RemoteRoutes.NONE : cluster.routes(),
            features.outlet(),
            extensions.get(Descriptions.class, Descriptions.NONE),
            administration.values(),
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

  /**
   * Opens last what clients use: by then they find what other nodes have. What administrators and
   * probes use is open before, so that they may look on while the node waits for the others.
   */
  private void openListeners(
      EffectiveConfiguration effective, HttpRoutes admin, Runnable needsTime) {
    gate.whenJoined(administration::confirmDeclarations);
    if (cluster == null) {
      administration.declare();
    } else {
      ClusterWiring.start(cluster, router, transport, administration);
      listeners.opened(ListenerSettings.Type.CLUSTER.toString(), cluster.addresses());
    }
    monitoring.start();
    listeners.open(type -> type == ListenerSettings.Type.ADMIN_HTTP, effective, admin);
    if (join != null) {
      join.run(news.excluded(), needsTime);
      news.publishBy(router);
    }
    DepartureFile.discard(data.path());
    features.start(router);
    storedData.start();
    gate.whenJoined(() -> documents.declare(effective.configuration().realms()));
    listeners.open(OpenListeners::isForClients, effective, admin);
    if (dataMonitor != null) {
      dataMonitor.start();
    }
  }

  /** Takes up what may change while the node runs. */
  private void takeUp(Configuration written) {
    administration.declare(written);
    gate.whenJoined(() -> documents.declare(written.realms()));
    router.logSlowCalls(written.log().slowCalls());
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

  /** Runs an action once for each event loop, on its thread, and returns the number of loops. */
  int onEachLoop(Consumer<RouterLoop> action) {
    for (int i = 0; i < router.loops(); i++) {
      RouterLoop loop = router.loop(i);
      transport.executors().get(i).execute(() -> action.accept(loop));
    }
    return router.loops();
  }

  /** Returns what is wrong, and what could be. */
  Alarms alarms() {
    return monitoring.alarms();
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

  ClusterData storedData() {
    return storedData;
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

  /** Returns whether the store has failed, and a restart on the same disk would repair it. */
  public boolean needsRestart() {
    return administration.store().isReopenable();
  }

  /** Runs an action, which must not wait, as soon as the node {@link #needsRestart}. */
  public void whenRestartIsNeeded(Runnable stop) {
    administration.store().whenReopenable(stop);
  }

  private List<ClusterMember> members() {
    return cluster == null ? List.of() : cluster.members();
  }

  /**
   * Returns the realms that accept clients, each with whether it does so without restrictions. A
   * secured master realm is omitted.
   */
  public Map<String, Boolean> clientRealms() {
    Map<String, Boolean> realms = new TreeMap<>();
    administration.directory().realms().stream()
        .filter(Realm::allowsConnections)
        .forEach(realm -> realms.put(realm.uri().text(), !realm.isSecurityEnabled()));
    realms.remove(administration.masterRealm().text(), false);
    return realms;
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
    if (!news.excluded().isDone() && !needsRestart()) {
      shutdown.handOverData();
    }
    if (dataMonitor != null) {
      dataMonitor.stop();
    }
    int cut = new Drain(shutdown, System::nanoTime).run(configuration.limits().drainTimeout());
    data.close();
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
        .plus(configuration.node().handOverOnStop())
        .plus(configuration.limits().routing().goodbyeTimeout());
  }
}
