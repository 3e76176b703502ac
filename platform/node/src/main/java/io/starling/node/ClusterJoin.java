package io.starling.node;

import io.starling.cluster.ClusterNode;
import io.starling.node.host.NodeException;
import io.starling.store.StoreException;
import io.starling.wamp.text.DurationText;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The wait of a starting node for the data and routes of the other members.
 *
 * @param exclusion completes with the reason if this node learns that it cannot be a member
 * @param needsTime is run every few seconds during the wait
 */
record ClusterJoin(
    ClusterNode cluster,
    Administration administration,
    NewDisk disk,
    CompletableFuture<String> exclusion,
    Runnable needsTime) {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterJoin.class);

  /**
   * Receives the other members' data, applies the configured realms to it, and waits for routes.
   *
   * @param limit how long the cluster waits for members, for the log
   * @throws NodeException if the cluster refuses this node, or has removed it
   */
  void run(Duration limit) {
    try {
      boolean isComplete = cluster.awaitMembers(this::stillWaits);
      if (exclusion.isDone()) {
        throw new NodeException(exclusion.join());
      }
      refuseOtherGeneration();
      if (!isComplete) {
        String refused = cluster.status().members().getFirst().refused();
        if (refused != null) {
          throw new NodeException(refused);
        }
        LOG.atWarn()
            .addKeyValue("waited", DurationText.of(limit))
            .log("data from other nodes did not arrive in time; serving clients without it");
      }
      declare();
      cluster.awaitRoutes(this::stillWaits);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new NodeException("interrupted while waiting for other nodes", e);
    }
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

  private void stillWaits(String awaited) {
    LOG.atInfo()
        .addKeyValue("from", awaited)
        .log("waiting for data from other nodes before accepting clients");
    needsTime.run();
  }
}
