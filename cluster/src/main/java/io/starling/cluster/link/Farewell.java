package io.starling.cluster.link;

import io.starling.cluster.port.ClusterCounter;
import io.starling.cluster.port.Core;
import io.starling.cluster.wire.ControlMessage.EventsSent;
import io.starling.cluster.wire.ControlMessage.Parting;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether all events of a stopping node have arrived. Usually {@link Parting} proves it.
 * If this node was too busy for that exchange, it compares its count with {@link EventsSent}.
 *
 * <p>Threads: confined to the cluster's event loop.
 */
final class Farewell {

  private static final Logger LOG = LoggerFactory.getLogger(Farewell.class);

  private final LinkedNode node;
  private final Core core;
  private boolean isConfirmed;
  private OptionalLong sent = OptionalLong.empty();

  Farewell(LinkedNode node, Core core) {
    this.node = node;
    this.core = core;
  }

  void confirmed() {
    isConfirmed = true;
  }

  boolean isConfirmed() {
    return isConfirmed;
  }

  void announced(long events) {
    sent = OptionalLong.of(events);
  }

  /** Counts the missing events, and informs the subscribers unless none can be missing. */
  void reportLoss(long received) {
    long missing = sent.orElse(received) - received;
    if (missing > 0) {
      node.counts().add(ClusterCounter.EVENTS_LOST, missing);
      LOG.atWarn()
          .addKeyValue("node", node.name())
          .addKeyValue("events", missing)
          .log("events are lost, because another node stopped before this node had read them");
    }
    if (missing > 0 || (sent.isEmpty() && !isConfirmed)) {
      core.nodes().missedEvents();
    }
  }
}
