package io.starling.node;

import io.starling.kit.FeatureException;
import io.starling.node.admin.AdminStage;
import io.starling.node.admin.NodeParts;
import io.starling.node.cluster.ClusterStage;
import io.starling.node.config.Configuration;
import io.starling.node.config.EffectiveConfiguration;
import io.starling.node.config.ListenerSettings;
import io.starling.node.features.FeatureStage;
import io.starling.node.host.CloseStack;
import io.starling.node.host.DepartureFile;
import io.starling.node.host.NodeException;
import io.starling.node.listeners.ListenerStage;
import io.starling.node.listeners.OpenListeners;
import io.starling.node.storage.Administration;
import io.starling.node.storage.StorageStage;
import io.starling.security.directory.Realm;
import io.starling.transport.http.HttpRoutes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running node. The constructor builds it in stages, each from the finished stages before it.
 * {@link #serve} has the order in which its parts start, and {@link CloseStack.Layer} has the order
 * in which they close.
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

  final StorageStage storage;
  final ClusterStage cluster;
  final FeatureStage features;
  final ListenerStage listeners;
  final AdminStage admin;
  private final Shutdown shutdown;

  private Node(
      EffectiveConfiguration effective, String version, CloseStack stack, Runnable needsTime) {
    storage = StorageStage.open(effective, stack);
    cluster = ClusterStage.open(storage, version, stack);
    features = FeatureStage.open(effective, storage, cluster, version, stack);
    listeners = ListenerStage.open(effective, storage, cluster, features, version, stack);
    NodeParts parts = new NodeParts(storage, cluster, features, listeners, version);
    shutdown = new Shutdown(effective, parts, stack, needsTime);
    admin = AdminStage.open(effective, parts, shutdown, stack);
  }

  /**
   * Starts a node, and returns when all its listeners are open. A failed start closes all parts.
   *
   * @param version the version of this software
   * @throws NodeException if an address or the data directory is in use
   * @throws io.starling.settings.ConfigException if the configuration needs something unavailable
   */
  public static Node start(EffectiveConfiguration effective, String version) {
    return start(effective, version, () -> {});
  }

  /**
   * Starts a node under a supervisor, which would end a start or a stop that takes too long.
   *
   * @param needsTime is run every few seconds while the node exchanges data with other nodes, at
   *     its start or its stop
   */
  public static Node start(EffectiveConfiguration effective, String version, Runnable needsTime) {
    CloseStack stack = new CloseStack();
    try {
      Node node = new Node(effective, version, stack, needsTime);
      node.serve(effective, needsTime);
      return node;
    } catch (RuntimeException e) {
      try (stack) { // A failure to close must not hide why the start failed.
        throw e instanceof FeatureException
            ? new NodeException(String.valueOf(e.getMessage()), e)
            : e;
      }
    }
  }

  private void serve(EffectiveConfiguration effective, Runnable needsTime) {
    HttpRoutes adminRoutes = admin.routes();
    Administration administration = storage.administration();
    cluster.gate().whenJoined(administration.durable()::confirmDeclarations);
    if (cluster.node() == null) {
      administration.declare(); // A member does this when it has its cluster's realms.
    } else {
      listeners.openCluster(cluster.node(), administration);
    }

    // Operators and probes can watch while the node waits for its cluster.
    admin.monitoring().start();
    listeners.sockets().open(ListenerSettings.Type.ADMIN_HTTP::equals, effective, adminRoutes);
    if (cluster.join() != null) {
      cluster.join().run(cluster.news().excluded(), needsTime);
      cluster.news().publishBy(listeners.router());
    }
    DepartureFile.discard(storage.path());

    features.all().start(listeners.router());
    storage.data().start();
    admin.reload().declareWhenJoined(effective.configuration());

    // Clients come last, so that they find the cluster's data and routes.
    listeners.sockets().open(OpenListeners::isForClients, effective, adminRoutes);
    if (cluster.monitor() != null) {
      cluster.monitor().start();
    }
    features.readiness().open();
    features.backups().startWhen(features.readiness()::mayActForCluster);
  }

  /** Stops the node in the stages of a {@link Drain}, and closes everything. */
  public void drain() {
    LOG.atInfo().addKeyValue("node", storage.nodeName()).log("node drains");
    int cut = shutdown.stopNode();
    if (cut > 0) {
      LOG.atWarn()
          .addKeyValue("sessions", cut)
          .log("limits.drain-timeout has expired, so the node stops with calls still open");
    }
    LOG.atInfo().addKeyValue("node", storage.nodeName()).log("node stopped");
  }

  /** Returns how long clients can delay {@link #drain}. */
  public Duration drainMax() {
    Configuration configuration = storage.configuration();
    return configuration
        .limits()
        .drainTimeout()
        .plus(configuration.node().handOverOnStop())
        .plus(configuration.limits().routing().goodbyeTimeout());
  }

  /** Returns whether this node refuses applications, because it has yet to join its cluster. */
  public boolean isWaiting() {
    return !cluster.gate().isOpen();
  }

  /** Returns the addresses of each open listener, as {@code host:port} or a path. */
  public Map<String, List<String>> listeners() {
    return listeners.sockets().addresses();
  }

  /** Returns the one-time token for the first administrator, or null once that user exists. */
  public @Nullable String bootstrapToken() {
    return storage.administration().bootstrap().token();
  }

  /**
   * Sets where {@link #reload} reads the configuration. Until then, it reloads only certificates.
   *
   * @param written returns null if there is no file
   */
  public void reloadFrom(Supplier<@Nullable EffectiveConfiguration> written) {
    admin.reload().from(written);
  }

  /**
   * Applies the changes in the configuration, and logs those that need a restart.
   *
   * @return {@code restart}: the keys that need a restart
   * @throws io.starling.settings.ConfigException if the configuration is invalid; nothing changes
   */
  public Map<String, Object> reload() {
    return admin.reload().run();
  }

  /** Returns whether all event loops respond within a time limit. */
  boolean isResponsive(Duration most) throws InterruptedException {
    return listeners.transport().isResponsive(most);
  }

  /** Runs an action when this node has left the cluster, or cannot stay in it. */
  public void whenExcluded(Runnable stop) {
    CompletableFuture<?> _ = cluster.news().excluded().thenRun(stop);
  }

  /** Returns whether the store has failed, and a restart on the same disk would repair it. */
  public boolean needsRestart() {
    return storage.store().isReopenable();
  }

  /** Runs an action, which must not block, as soon as the node {@link #needsRestart}. */
  public void whenRestartIsNeeded(Runnable stop) {
    storage.store().whenReopenable(stop);
  }

  /**
   * Returns the realms that accept clients, each with whether it does so without restrictions. A
   * secured master realm is omitted.
   */
  public Map<String, Boolean> clientRealms() {
    Map<String, Boolean> realms = new TreeMap<>();
    storage.administration().directory().realms().stream()
        .filter(Realm::allowsConnections)
        .forEach(realm -> realms.put(realm.uri().text(), !realm.isSecurityEnabled()));
    realms.remove(storage.administration().masterRealm().text(), false);
    return realms;
  }

  public Path dataDirectory() {
    return storage.path();
  }
}
