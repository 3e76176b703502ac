package io.starling.node.cluster;

import io.starling.cluster.ClusterNode;
import io.starling.node.host.NodeException;
import io.starling.node.storage.Administration;
import io.starling.node.storage.NewDisk;
import io.starling.node.storage.StorageStage;
import io.starling.store.StoreException;
import io.starling.wamp.text.DurationText;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The wait of a starting node for the data and routes of the other members. If an empty node does
 * not get them in time, it starts with a closed {@link JoinGate}, and joins later.
 *
 * <p>Threads: one at a time.
 */
public final class ClusterJoin {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterJoin.class);
  private static final Duration PAUSE = Duration.ofMillis(200);

  private final ClusterNode cluster;
  private final Administration administration;
  private final NewDisk disk;
  private final ExistingCluster existing;
  private final JoinGate gate;
  private final Duration limit;
  private long unreachedNanos;
  private String loggedAdvice = "";

  ClusterJoin(StorageStage storage, ClusterNode cluster, ExistingCluster existing, JoinGate gate) {
    this.cluster = cluster;
    this.administration = storage.administration();
    this.disk = storage.disk();
    this.existing = existing;
    this.gate = gate;
    this.limit = storage.configuration().cluster().waitForOthers();
  }

  /**
   * Receives the other members' data, applies the configured realms to it, and waits for routes.
   *
   * @param exclusion completes with the reason if this node learns that it cannot be a member
   * @param needsTime is run every few seconds during the wait
   * @throws NodeException if the cluster refuses this node, or has removed it
   */
  public void run(CompletableFuture<String> exclusion, Runnable needsTime) {
    Consumer<String> progress = awaited -> stillWaits(awaited, needsTime);
    try {
      long end = System.nanoTime() + limit.toNanos();
      boolean isComplete = cluster.awaitMembers(progress);
      // Nodes that start together link a moment apart, and a late one may bring the realms.
      boolean mayFound = isComplete && !gate.hasJoined() && existing.needsAgreement();
      if (mayFound) {
        await(() -> existing.hasFetchedAll() || existing.isReached(), end, needsTime);
      }
      if (exclusion.isDone()) {
        throw new NodeException(exclusion.join());
      }
      refuseOtherGeneration();
      if (!isComplete) {
        String refused = cluster.status().members().getFirst().refused();
        if (refused != null) {
          throw new NodeException(refused);
        }
      }
      boolean hasJoined = gate.hasJoined() || existing.isReached();
      if (hasJoined) {
        ensureLoginSecret();
      } else if (!gate.isOpen()) {
        administration.durable().declareProvisionally();
      }
      declare();
      // Empty nodes agree in the master realm, which exists only now.
      if (mayFound && !hasJoined && await(existing::isReached, end, needsTime)) {
        hasJoined = true;
        ensureLoginSecret();
      }
      cluster.awaitRoutes(progress);
      if (!hasJoined) {
        keepWaiting();
        return;
      }
      if (!isComplete) {
        LOG.atWarn()
            .addKeyValue("waited", DurationText.of(limit))
            .log("data from other nodes did not arrive in time; serving clients without it");
      }
      gate.markJoined();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new NodeException("interrupted while waiting for other nodes", e);
    }
  }

  private static boolean await(BooleanSupplier condition, long endNanos, Runnable needsTime)
      throws InterruptedException {
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - endNanos >= 0) {
        return false;
      }
      needsTime.run();
      Thread.sleep(PAUSE);
    }
    return true;
  }

  /** Joins a cluster that was reached after the start, and returns whether the node has joined. */
  boolean tryToFinish() {
    if (gate.hasJoined()) {
      return true;
    }
    if (!existing.isReached()) {
      keepWaiting();
    } else if (cluster.routes().outOfReach().isEmpty()
        || System.nanoTime() - unreachedNanos > limit.toNanos()) {
      ensureLoginSecret();
      try {
        cluster.awaitRoutes(_ -> {}); // This also fetches the retained events.
        gate.markJoined();
        LOG.atInfo().log("this node has joined its cluster");
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }
    return gate.hasJoined();
  }

  private void keepWaiting() {
    unreachedNanos = System.nanoTime();
    String advice = existing.advice();
    if (!advice.equals(loggedAdvice)) {
      loggedAdvice = advice;
      LOG.atWarn().log(advice);
    }
  }

  /** Returns why the node has not joined, or null if it has. */
  @Nullable String obstacle() {
    return gate.hasJoined() ? null : existing.advice();
  }

  /**
   * A node that reaches only another generation would serve the wrong data. An empty node that
   * reaches two may have joined the wrong one. Only an operator can choose.
   */
  private void refuseOtherGeneration() {
    String conflict = disk.generation().conflict();
    if (conflict != null && (disk.isNew() || cluster.routes().nodes().isEmpty())) {
      throw new NodeException(conflict);
    }
  }

  /**
   * Only a new cluster lacks the secret. Its nodes can store it concurrently, so they must agree.
   */
  private void ensureLoginSecret() {
    administration.loginSecret().storeIfAbsent(administration.secrets(), cluster::foundingSecret);
  }

  private void declare() {
    try {
      administration.declare();
    } catch (StoreException notSaved) { // The other members' data is enough to serve clients.
      LOG.atWarn()
          .addKeyValue("error", notSaved.getMessage())
          .log(
              "the configured realms cannot be saved; free some disk space, then reload the"
                  + " configuration");
    }
  }

  private static void stillWaits(String awaited, Runnable needsTime) {
    LOG.atInfo()
        .addKeyValue("from", awaited)
        .log("waiting for data from other nodes before accepting clients");
    needsTime.run();
  }
}
