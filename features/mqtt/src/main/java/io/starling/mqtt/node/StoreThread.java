package io.starling.mqtt.node;

import io.starling.kit.ClusterNodes;
import io.starling.kit.DataFolders;
import io.starling.kit.FeatureException;
import io.starling.kit.Messaging;
import io.starling.kit.NodeEndpoints;
import io.starling.kit.RealmStore;
import io.starling.kit.assignment.LiveNodes;
import io.starling.kit.history.Erasures;
import io.starling.mqtt.persistent.Host;
import io.starling.mqtt.persistent.SessionSettings;
import io.starling.mqtt.persistent.SessionStore;
import io.starling.mqtt.persistent.StoreExecutor;
import io.starling.router.Router;
import io.starling.router.loop.GuardedWork;
import io.starling.store.log.JournalKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives a node's session store. The thread starts with the first command or message, so a cluster
 * without MQTT has none. The commands that arrive during one sync share the next one.
 */
public final class StoreThread implements StoreExecutor {

  private static final Logger LOG = LoggerFactory.getLogger(StoreThread.class);

  private static final long JOURNAL_SLACK_BYTES = 64 << 20;
  private static final int COMMANDS_PER_TURN = 4096;
  private static final long HANDOVER_MINUTES = 11;
  private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

  private final SessionSettings settings;
  private final ClusterNodes cluster;
  private final NodeEndpoints endpoints;
  private final NodeHost host;
  private final SessionStore store;
  private final BlockingQueue<Consumer<SessionStore>> commands = new LinkedBlockingQueue<>();
  private volatile @Nullable Thread thread;
  private volatile Set<String> otherNodes = Set.of();
  private volatile boolean isStopping;
  private final GuardedWork turns = new GuardedWork("mqtt-sessions");
  private boolean hasMoreWork;
  private boolean isWanted;
  private boolean isLoaded;

  /** Creates a store that has no thread and no files. */
  public static StoreThread open(
      SessionSettings settings,
      ClusterNodes cluster,
      RealmStore realms,
      DataFolders folders,
      Messaging messaging,
      NodeEndpoints endpoints,
      Erasures erasures) {
    return folders
        .keep(
            NodeHost.FOLDER,
            folder ->
                new SessionData(
                    new StoreThread(
                        settings,
                        cluster,
                        realms,
                        folders.journalKeys(),
                        messaging,
                        endpoints,
                        erasures,
                        folder),
                    realms.masterRealm(),
                    cluster.nodeName()))
        .sessions();
  }

  private StoreThread(
      SessionSettings settings,
      ClusterNodes cluster,
      RealmStore realms,
      JournalKeys journalKeys,
      Messaging messaging,
      NodeEndpoints endpoints,
      Erasures erasures,
      Path folder) {
    this.settings = settings;
    this.cluster = cluster;
    this.endpoints = endpoints;
    this.host =
        new NodeHost(
            cluster,
            realms,
            journalKeys,
            messaging,
            erasures,
            folder,
            task -> execute(_ -> task.run()));
    this.store = new SessionStore(settings, host, JOURNAL_SLACK_BYTES);
  }

  /**
   * Loads the sessions, and joins the other nodes.
   *
   * @throws FeatureException if the journal cannot be read
   */
  public void start(Router router) {
    try {
      store.load();
    } catch (IOException unreadable) {
      throw new FeatureException(
          "the MQTT sessions cannot be read: " + unreadable.getMessage(), unreadable);
    }
    cluster.followNodes(this::nodesChanged);
    synchronized (this) {
      host.connect(router, this);
      isLoaded = true;
      if (isWanted || host.hasJournal()) {
        activate();
      }
    }
  }

  private synchronized void nodesChanged(LiveNodes live) {
    Set<String> others = new HashSet<>(live.all());
    others.remove(cluster.nodeName());
    otherNodes = others;
    if (thread != null) {
      commands.add(running -> running.setNodes(others));
    }
  }

  /** Starts the thread, now or once the sessions are loaded. */
  public synchronized void activate() {
    isWanted = true;
    if (thread == null && isLoaded && !isStopping) {
      store.start(otherNodes);
      thread = Thread.ofPlatform().name("starling-mqtt-sessions").daemon().start(this::run);
    }
  }

  /** Returns whether this node can ever hold sessions: its own, stored ones, or another node's. */
  public boolean canHaveSessions() {
    return endpoints.serves("mqtt") || endpoints.serves("cluster") || host.hasJournal();
  }

  SessionSettings settings() {
    return settings;
  }

  /** Returns whether MQTT is in use on this node or on another. */
  public boolean isRunning() {
    return thread != null;
  }

  @Override
  public void execute(Consumer<SessionStore> command) {
    if (thread == null) {
      activate();
    }
    commands.add(command);
  }

  @Override
  public SessionStore store() {
    return store;
  }

  @Override
  public Host host() {
    return host;
  }

  private void run() {
    List<Consumer<SessionStore>> turn = new ArrayList<>();
    hasMoreWork = true;
    try {
      while (!isStopping || !commands.isEmpty()) {
        Consumer<SessionStore> first =
            commands.poll(hasMoreWork ? 0 : SessionStore.TICK_MILLIS, TimeUnit.MILLISECONDS);
        if (first != null) {
          turn.add(first);
          commands.drainTo(turn, COMMANDS_PER_TURN);
        }
        runTurn(turn);
        turn.clear();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** A bug in one command does not stop the others. */
  private void runTurn(List<Consumer<SessionStore>> turn) {
    host.readClocks();
    attempt(SessionStore::beginTurn);
    turn.forEach(this::attempt);
    hasMoreWork = false;
    turns.attempt(() -> hasMoreWork = store.endTurn());
  }

  private void attempt(Consumer<SessionStore> command) {
    turns.attempt(() -> command.accept(store));
  }

  /** Waits until other nodes hold the messages that this node holds. */
  public void handOver() throws IOException {
    if (!isRunning()) {
      return;
    }
    CompletableFuture<Boolean> result = new CompletableFuture<>();
    execute(running -> running.handOver(result::complete));
    if (!result.completeOnTimeout(false, HANDOVER_MINUTES, TimeUnit.MINUTES).join()) {
      throw new IOException("the other nodes have not confirmed this node's MQTT messages");
    }
  }

  /**
   * Waits until the other nodes have what the last connections have left, such as their wills. It
   * must precede the end of the links, because a node that leaves the cluster never sends it later.
   */
  public void flush() {
    if (!isRunning() || isStopping || otherNodes.isEmpty()) {
      return;
    }
    CountDownLatch replicated = new CountDownLatch(1);
    execute(running -> running.whenReplicated(replicated::countDown));
    try {
      if (!replicated.await(FLUSH_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        LOG.atInfo().log("not all nodes have confirmed this node's last changes to MQTT sessions");
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Stores what the closed connections have left, and closes the files. */
  public void close() {
    Thread running;
    synchronized (this) {
      isStopping = true;
      running = thread;
    }
    try {
      commands.add(_ -> {});
      if (running == null || running.join(STOP_TIMEOUT)) {
        store.close();
        host.close();
      }
    } catch (IOException failure) {
      LOG.atWarn().setCause(failure).log("the MQTT session journal did not close");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
