package io.starling.tasks;

import io.starling.administration.backup.EventArchive;
import io.starling.kit.ClusterNodes;
import io.starling.kit.DataFolders;
import io.starling.kit.LogThreads;
import io.starling.kit.OtherFeatures;
import io.starling.kit.RealmStore;
import io.starling.kit.data.Damage;
import io.starling.kit.data.Holding;
import io.starling.kit.data.StoredData;
import io.starling.kit.log.LogFiles;
import io.starling.kit.log.LogHost;
import io.starling.kit.log.ReplicatedLog;
import io.starling.kit.member.Peers;
import io.starling.kit.report.Subject;
import io.starling.router.Router;
import io.starling.router.policy.CallPolicies;
import io.starling.router.port.ClusterNames;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.NodeChannel;
import io.starling.router.port.RealmRights;
import io.starling.router.port.RemoteNode;
import io.starling.security.directory.Realm;
import io.starling.security.ticket.Tickets;
import io.starling.store.disk.FileFolder;
import io.starling.store.disk.OpenFiles;
import io.starling.tasks.run.RealmTasks;
import io.starling.tasks.run.Reply;
import io.starling.tasks.run.Request;
import io.starling.tasks.run.TaskSettings;
import io.starling.wamp.text.FailureText;
import io.starling.wamp.uri.Uri;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tasks of all realms on this node, each in a folder of its own. A realm without tasks or
 * durable policies has no files, and a node without such a realm starts no thread.
 *
 * <p>Threads: safe for all.
 */
final class TaskStorage implements StoredData {

  static final String FOLDER = "tasks";
  static final int OPEN_FILES = 128;

  private static final Logger LOG = LoggerFactory.getLogger(TaskStorage.class);

  private static final Uri CHANNEL = Uri.of("starling.nodes.tasks");
  private static final CallPolicies NO_POLICIES = new CallPolicies();
  private static final long QUEUE_BYTES = 16 << 20;
  private static final long REPAIR_RATE = 128 << 20;
  private static final Duration LAST_COMMIT = Duration.ofSeconds(5);

  private final TaskSettings settings;
  private final ClusterNodes cluster;
  private final RealmStore realmStore;
  private final Tickets tickets;
  private final DataFolders dataFolders;
  private final MemoryBudget budget;
  private final OtherFeatures features;
  private final TaskHolds holds;
  private final Path folder;
  private final OpenFiles files;
  private final LogThreads threads = new LogThreads(FOLDER);
  private final LogHost host = new LogHost(threads, QUEUE_BYTES, REPAIR_RATE);

  /** It is never shut down, so that every request gets its reply. Its idle threads exit. */
  private final Executor pool =
      LogThreads.pool("tasks-", Math.max(2, Runtime.getRuntime().availableProcessors() / 2));

  /** By cluster name, so that a new realm inherits nothing from a deleted one of its name. */
  private final Map<Uri, RealmTasks> realms = new ConcurrentHashMap<>();

  private volatile @Nullable NodeView view;
  private List<RealmTasks> openedAtStart = List.of();
  private boolean isTicking;
  private boolean isStopping;

  TaskStorage(
      TaskSettings settings,
      ClusterNodes cluster,
      RealmStore realmStore,
      Tickets tickets,
      DataFolders dataFolders,
      MemoryBudget budget,
      OtherFeatures features,
      Path folder) {
    this.settings = settings;
    this.cluster = cluster;
    this.realmStore = realmStore;
    this.tickets = tickets;
    this.dataFolders = dataFolders;
    this.budget = budget;
    this.features = features;
    this.folder = folder;
    this.files = new OpenFiles(folder, OPEN_FILES);
    this.holds =
        new TaskHolds(
            realmStore.secrets(), (realm, procedure) -> policies().tasks(realm, procedure) != null);
  }

  long lost(Uri realm) {
    return realmStore.losses().total(subjectOf(realm));
  }

  static Subject subjectOf(Uri realm) {
    return new Subject(realm, "task", "queue");
  }

  /** Returns a name that every file system accepts. */
  static String folderName(Uri realm, int incarnation) {
    return prefixOf(realm) + incarnation;
  }

  private static String prefixOf(Uri realm) {
    return UUID.nameUUIDFromBytes(realm.text().getBytes(StandardCharsets.UTF_8)) + ".";
  }

  private Path folderOf(Uri realm) {
    return folder.resolve(folderName(realm, realmStore.secrets().incarnation(realm)));
  }

  Uri clusterName(Uri realm) {
    return ClusterNames.of(realm, realmStore.secrets().incarnation(realm));
  }

  CallPolicies policies() {
    return features.extensions().get(CallPolicies.class, NO_POLICIES);
  }

  TaskHolds holds() {
    return holds;
  }

  boolean isStarted() {
    return view != null;
  }

  RealmRights rights(Uri realm) {
    return Objects.requireNonNull(view).router().rights(realm);
  }

  synchronized void start(Router router) {
    NodeChannel channel = router.channel(CHANNEL);
    Peers peers = new Peers(channel, this::serve);
    view = new NodeView(cluster, router, peers);
    channel.listen(peers);
    boolean hasFiles = Files.exists(folder);
    for (Realm realm : realmStore.directory().realms()) {
      if (policies().hasDurable(realm.uri()) || (hasFiles && Files.exists(folderOf(realm.uri())))) {
        open(clusterName(realm.uri()));
      }
    }
    openedAtStart = List.copyOf(all());
  }

  Collection<RealmTasks> all() {
    return realms.values();
  }

  /** Returns whether a realm can have tasks. It then gets a runner, even before its first task. */
  boolean openIfUsed(Uri realm) {
    Uri name = clusterName(realm);
    boolean isUsed = isUsed(name);
    if (isUsed) {
      open(name);
    }
    return isUsed;
  }

  private boolean isUsed(Uri name) {
    return realms.containsKey(name) || policies().hasDurable(ClusterNames.realm(name));
  }

  /** Passes a request to the realm with a cluster name. The reply can arrive on any thread. */
  void submit(Uri name, Request request, Consumer<Reply> then) {
    boolean isUsed = isUsed(name);
    RealmTasks tasks = isUsed ? open(name) : null;
    if (tasks != null) {
      tasks.submit(request, then);
    } else {
      then.accept(isUsed || !isStarted() ? Reply.NO_RUNNER : Reply.withoutTasks(request));
    }
  }

  private void serve(RemoteNode asker, Uri name, List<?> message, Consumer<List<?>> answer) {
    RealmTasks tasks = open(name);
    if (tasks == null) {
      answer.accept(List.of());
    } else {
      tasks.receive(asker.name(), message, answer);
    }
  }

  private @Nullable RealmTasks open(Uri name) {
    RealmTasks present = realms.get(name);
    return present == null ? create(name) : present;
  }

  private synchronized @Nullable RealmTasks create(Uri name) {
    Uri realm = ClusterNames.realm(name);
    NodeView started = view;
    if (started == null
        || isStopping
        || host.isLeaving()
        || realms.containsKey(name)
        || realmStore.directory().realm(realm) == null
        || !clusterName(realm).equals(name)) {
      return realms.get(name);
    }
    LogFiles where =
        new LogFiles(new FileFolder(files, folderOf(realm)), dataFolders.journalKeys());
    RealmTasks.Resources resources =
        new RealmTasks.Resources(
            host,
            where,
            budget,
            new RealmThread(pool),
            new SplittableRandom(threads.random().nextLong()));
    RealmTasks tasks =
        new RealmTasks(
            realm,
            settings,
            started.of(name),
            new RealmApplication(
                name, settings, realmStore, cluster, tickets, started.router(), policies(), holds),
            resources);
    realms.put(name, tasks);
    resources.thread().execute(() -> started.router().takeUp(realm, System.nanoTime()));
    tasks.tick();
    if (!isTicking) {
      isTicking = true;
      threads.repeat(
          "tasks-tick",
          Duration.ZERO,
          Duration.ofMillis(RealmTasks.TICK_MILLIS),
          () -> all().forEach(RealmTasks::tick));
      threads.repeat(
          "tasks-logs", Duration.ZERO, Duration.ofSeconds(1), () -> everySecond(started));
    }
    return tasks;
  }

  private void everySecond(NodeView started) {
    started.peers().expire();
    host.tick(logs());
    Path measured = Files.exists(folder) ? folder : folder.resolveSibling("");
    started.setFreeSpace(
        Files.exists(measured) ? measured.toFile().getUsableSpace() : Long.MAX_VALUE);
  }

  private List<ReplicatedLog<?>> logs() {
    return all().stream().<ReplicatedLog<?>>map(tasks -> tasks.log().replicated()).toList();
  }

  /** Deletes the tasks of a deleted realm, soon. */
  synchronized void remove(Uri realm) {
    List<RealmTasks> removed = all().stream().filter(tasks -> tasks.realm().equals(realm)).toList();
    all().removeAll(removed);
    File[] folders = folder.toFile().listFiles((_, name) -> name.startsWith(prefixOf(realm)));
    CompletableFuture<?> closed = forEach(removed, RealmTasks::close);
    if (folders != null) {
      var _ =
          closed.thenRunAsync(
              () -> Stream.of(folders).map(File::toPath).forEach(FileFolder::delete),
              threads::write);
    }
  }

  private static CompletableFuture<?> forEach(
      Collection<RealmTasks> which, Function<RealmTasks, CompletableFuture<?>> action) {
    return CompletableFuture.allOf(which.stream().map(action).toArray(CompletableFuture[]::new));
  }

  // ------------------------------------------------------------------------------- lifecycle

  @Override
  public List<Holding> holdings() throws IOException {
    List<Holding> holdings = new ArrayList<>();
    for (RealmTasks tasks : all()) {
      holdings.add(Holding.everywhere(subjectOf(tasks.realm()), tasks.log().spans()));
    }
    return holdings;
  }

  @Override
  public List<Damage> damage() {
    return all().stream().flatMap(it -> it.log().damage(subjectOf(it.realm()))).toList();
  }

  /** A realm's first task must not make every node unready, so later realms do not count. */
  @Override
  public synchronized boolean isRebuilding() {
    openedAtStart =
        openedAtStart.stream()
            .filter(
                tasks ->
                    !tasks.hasCaughtUp() && tasks.log().failure() == null && all().contains(tasks))
            .toList();
    return !openedAtStart.isEmpty();
  }

  @Override
  public void repair() {
    logs().forEach(ReplicatedLog::repair);
  }

  @Override
  public void prepareHandOver() throws IOException {
    try {
      LogHost.copyToOthers(logs()).join();
    } catch (CompletionException failure) {
      throw new IOException(FailureText.of(failure), failure);
    }
  }

  @Override
  public void handOver() throws IOException {
    try {
      Duration patience = dataFolders.handOverPatience();
      forEach(all(), tasks -> tasks.resign(patience))
          .orTimeout(patience.plusMinutes(1).toMillis(), TimeUnit.MILLISECONDS)
          .join();
      host.handOver(this::logs).join();
    } catch (CompletionException failure) {
      throw new IOException(FailureText.of(failure), failure);
    }
  }

  @Override
  public void suspendHandOver() {
    host.cancelHandOver();
  }

  @Override
  public void cancelHandOver() {
    host.cancelHandOver();
    all().forEach(RealmTasks::stay);
  }

  @Override
  public Map<String, EventArchive> archives() {
    return Map.of(FOLDER, new TaskArchive(this));
  }

  /** Starts no more attempts. Other nodes take each realm over when its attempts have ended. */
  void stop() {
    refuseRealms();
    all().forEach(RealmTasks::stop);
  }

  /** Waits for the running attempts, and then until other nodes can continue their tasks. */
  void finish(Duration patience) {
    forEach(all(), tasks -> tasks.resign(patience))
        .completeOnTimeout(null, patience.plus(LAST_COMMIT).toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }

  private synchronized void refuseRealms() {
    isStopping = true;
    Optional.ofNullable(view).ifPresent(NodeView::stop);
  }

  void close() {
    refuseRealms();
    List<RealmTasks> open = List.copyOf(all());
    realms.clear();
    forEach(open, RealmTasks::close).join();
    threads.close();
    try {
      files.close();
    } catch (IOException failure) {
      LOG.atWarn()
          .addKeyValue("error", FailureText.of(failure))
          .log("the tasks folder cannot be unlocked");
    }
  }
}
