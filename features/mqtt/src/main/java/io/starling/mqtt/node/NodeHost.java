package io.starling.mqtt.node;

import io.starling.kit.ClusterNodes;
import io.starling.kit.Messaging;
import io.starling.kit.RealmStore;
import io.starling.kit.data.ClusterContact;
import io.starling.kit.history.Erasures;
import io.starling.mqtt.persistent.Host;
import io.starling.mqtt.persistent.Loss;
import io.starling.mqtt.persistent.StoreExecutor;
import io.starling.mqtt.persistent.replica.Placement;
import io.starling.mqtt.persistent.state.Content;
import io.starling.mqtt.persistent.state.DelayedWill;
import io.starling.mqtt.persistent.state.Owner;
import io.starling.mqtt.persistent.state.StoredMessage;
import io.starling.mqtt.session.SessionCounterpart;
import io.starling.mqtt.session.StoreChannel;
import io.starling.router.Router;
import io.starling.router.heap.NodeMemory;
import io.starling.router.port.Access;
import io.starling.router.port.Authorizer;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.MemoryAccount;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.Passage;
import io.starling.router.port.Principal;
import io.starling.router.port.RealmRights;
import io.starling.router.port.SessionPeers;
import io.starling.security.authorization.DirectoryAuthorizer;
import io.starling.security.directory.NameHistory;
import io.starling.security.directory.Realm;
import io.starling.store.disk.Disk;
import io.starling.store.disk.FileDisk;
import io.starling.store.log.Journal;
import io.starling.store.log.JournalKeys;
import io.starling.store.log.JournalSettings;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The clocks, network and disk of a running node, for its session store. */
final class NodeHost implements Host {

  static final String FOLDER = "mqtt-sessions";
  private static final String EARLY_FOLDER = "before-joining";

  /** Sessions and queue indexes can take this fraction of the heap. */
  private static final int HEAP_DIVISOR = 3;

  private final QueueLosses losses;
  private final ClusterNodes cluster;
  private final RealmStore realms;
  private final JournalKeys journalKeys;
  private final Messaging messaging;
  private final Erasures erasures;
  private final Executor storeThread;
  private final Path folder;
  private final NodeMemory.Pool pool;
  private final long origin;
  private final long startedNanos = System.nanoTime();
  private volatile @Nullable Router router;
  private volatile SessionPeers.@Nullable Services services;
  private volatile @Nullable StoreChannel channel;
  private @Nullable FileDisk disk;
  private @Nullable FileDisk earlyDisk;
  private @Nullable Authorizer grants;
  private LongSummaryStatistics clockOffsets = new LongSummaryStatistics(1, 0, 0, 0);

  NodeHost(
      ClusterNodes cluster,
      RealmStore realms,
      JournalKeys journalKeys,
      Messaging messaging,
      Erasures erasures,
      Path folder,
      Executor storeThread) {
    this.cluster = cluster;
    this.realms = realms;
    this.journalKeys = journalKeys;
    this.messaging = messaging;
    this.erasures = erasures;
    this.origin = Placement.newOrigin(cluster.nodeName(), new SecureRandom());
    this.losses = new QueueLosses(realms);
    this.storeThread = storeThread;
    this.folder = folder;
    NodeMemory memory = messaging.values().node();
    this.pool = memory.addPoolWithinTotal("mqtt_sessions", memory.heap() / HEAP_DIVISOR);
  }

  void connect(Router started, StoreExecutor sessions) {
    router = started;
    grants = new DirectoryAuthorizer(realms.directory());
    services = started.keepSessions(new SessionCounterpart(sessions));
    channel = new StoreChannel(started, sessions);
  }

  private StoreChannel channel() {
    return Objects.requireNonNull(channel);
  }

  private SessionPeers.Services services() {
    return Objects.requireNonNull(services);
  }

  /** Reads how far the other nodes' clocks are from this node's. */
  void readClocks() {
    clockOffsets = Objects.requireNonNull(router).clockOffsets();
  }

  @Override
  public String nodeName() {
    return cluster.nodeName();
  }

  @Override
  public String zone() {
    return cluster.zone();
  }

  @Override
  public long origin() {
    return origin;
  }

  @Override
  public long uptimeMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNanos);
  }

  @Override
  public long latestMillis() {
    return System.currentTimeMillis() + clockOffsets.getMax();
  }

  @Override
  public long earliestMillis() {
    return System.currentTimeMillis() + clockOffsets.getMin();
  }

  @Override
  public ClusterContact clusterContact() {
    return cluster.clusterContact();
  }

  @Override
  public boolean hasEarlyJournal() {
    return Files.isDirectory(folder.resolve(EARLY_FOLDER));
  }

  @Override
  public Journal openEarlyJournal() throws IOException {
    if (earlyDisk == null) {
      earlyDisk = FileDisk.open(folder.resolve(EARLY_FOLDER));
    }
    return openJournal(earlyDisk, journalKeys);
  }

  @Override
  public boolean isFenced() {
    return cluster.isFenced();
  }

  @Override
  public boolean isOnlyNode() {
    return cluster.isOnlyNode();
  }

  @Override
  public boolean mayMemberReturn() {
    return cluster.hasDownMember();
  }

  @Override
  public boolean isClusterComplete() {
    return services().isClusterComplete();
  }

  @Override
  public void send(String to, byte[] message) {
    channel().send(to, message);
  }

  @Override
  public BooleanSupplier replyDeadline(String node, long replyMillis) {
    AtomicBoolean isOverdue = new AtomicBoolean();
    channel().whenOverdue(node, Duration.ofMillis(replyMillis), () -> isOverdue.set(true));
    return isOverdue::get;
  }

  @Override
  public boolean isErased(StoredMessage message, Content content) {
    return erasures.covers(
        Uri.of(message.realm()),
        content.provenance().publication(),
        message.millis(),
        content.message().topic()::uri);
  }

  @Override
  public boolean hasJournal() {
    return Files.isDirectory(folder);
  }

  @Override
  public Journal openJournal() throws IOException {
    if (disk == null) {
      disk = FileDisk.open(folder);
    }
    return openJournal(disk, journalKeys);
  }

  static Journal openJournal(Disk disk, JournalKeys keys) throws IOException {
    Duration unlimited = ChronoUnit.MILLENNIA.getDuration();
    return Journal.open(
        disk,
        new JournalSettings(
                JournalSettings.SEGMENT_BYTES,
                0,
                Long.MAX_VALUE,
                unlimited,
                true,
                UUID.randomUUID())
            .withKeys(keys));
  }

  void close() throws IOException {
    if (disk != null) {
      disk.close();
    }
    if (earlyDisk != null) {
      earlyDisk.close();
    }
  }

  @Override
  public NodeMemory.Pool sessionPool() {
    return pool;
  }

  @Override
  public MemoryAccount deliveries(String realm) {
    return messaging.budget().account(Uri.of(realm), MemoryHolder.DELIVERIES);
  }

  @Override
  public void later(Runnable task) {
    storeThread.execute(task);
  }

  @Override
  public int incarnation(String realm) {
    return realms.secrets().incarnation(Uri.of(realm));
  }

  @Override
  public NameHistory historyOf(String realm, String user) {
    return realms.directory().historyOf(Uri.of(realm), user);
  }

  @Override
  public boolean hasAllChanges() {
    return cluster.hasAllChanges();
  }

  @Override
  public boolean hasAccount(Owner owner) {
    Realm realm = realms.directory().realm(Uri.of(owner.realm()));
    String user = owner.user();
    return realm != null && user != null && realm.user(user) != null;
  }

  @Override
  public long rightsVersion(String realm) {
    return Objects.requireNonNull(grants).in(Uri.of(realm)).version();
  }

  @Override
  public boolean mayRead(String realm, Principal.Rights client, Uri pattern, MatchPolicy match) {
    RealmRights rights = Objects.requireNonNull(grants).in(Uri.of(realm));
    return switch (Access.decide(rights, client, Action.SUBSCRIBE, pattern, match)) {
      case ALLOW, ASK -> true; // The message is only queued here, and is checked again at delivery.
      case DENY -> false;
    };
  }

  @Override
  public void afterEventsOf(String node, String realm, Runnable then) {
    channel().afterEventsOf(node, realm, then);
  }

  @Override
  public void publishWill(Owner owner, DelayedWill will, Runnable then) {
    SessionCounterpart.publishWill(this, services(), owner, will, () -> storeThread.execute(then));
  }

  @Override
  public boolean isTracing() {
    Router started = router;
    return started != null && started.client().isTracing();
  }

  @Override
  public void trace(Uri realm, Supplier<List<Passage>> passages) {
    Objects.requireNonNull(router).client().trace(realm, passages);
  }

  @Override
  public void lost(@Nullable String realm, @Nullable String queue, Loss cause, long messages) {
    losses.count(realm == null ? realms.masterRealm() : Uri.of(realm), queue, cause, messages);
  }
}
