package io.starling.mqtt.persistent.replica;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Moves the contents of a node that leaves its cluster to other nodes. The node asks all others to
 * remove it from their {@link Placement}, and each confirms when its {@link Backfill} has finished.
 */
final class HandOver {

  private static final long TIMEOUT_MILLIS = 600_000;

  private final Environment environment;
  private final Peers peers;
  private final Backfill backfill;

  /** The nodes that this node waits for, and the nodes that wait for this node. */
  private final Set<String> unconfirmed = new HashSet<>();

  private final Set<String> unanswered = new LinkedHashSet<>();

  private final List<Consumer<Boolean>> waiting = new ArrayList<>();
  private boolean isLeaving;
  private boolean needsAnnouncement;
  private long startMillis;

  HandOver(Environment environment, Peers peers, Backfill backfill) {
    this.environment = environment;
    this.peers = peers;
    this.backfill = backfill;
  }

  boolean isLeaving() {
    return isLeaving;
  }

  /** Starts this node's hand-over. */
  void start(Consumer<Boolean> then) {
    waiting.add(then);
    if (waiting.size() == 1) {
      startMillis = environment.uptimeMillis();
      needsAnnouncement = true;
    }
  }

  void cancel() {
    if (isLeaving) {
      announce(false);
    }
    finish(false);
  }

  private void announce(boolean leaves) {
    isLeaving = leaves;
    needsAnnouncement = false;
    unconfirmed.clear();
    for (Peer peer : peers.responsive()) {
      if (peer.hasIntroducedItself()) {
        peer.send(new PlacementMessage.Leave(leaves));
        unconfirmed.add(peer.name());
      }
    }
    peers.place();
  }

  void received(Peer peer, PlacementMessage.Leave leave) {
    peer.setLeaving(leave.isLeaving());
    peers.place();
    backfill.scanSoon();
    if (leave.isLeaving()) {
      unanswered.add(peer.name());
    } else {
      unanswered.remove(peer.name());
    }
  }

  void confirmedBy(String node) {
    unconfirmed.remove(node);
  }

  /** Messages to or from a node may have been lost. */
  void interrupted(String node) {
    unanswered.remove(node);
    needsAnnouncement = true;
  }

  /** Confirms and completes hand-overs. Everything that this node has fetched must be on disk. */
  void run() {
    if (!unanswered.isEmpty() && backfill.isFinished()) {
      unanswered.forEach(node -> peers.send(node, new PlacementMessage.LeaveConfirmed()));
      unanswered.clear();
    }
    if (waiting.isEmpty()) {
      return;
    }
    needsAnnouncement |= !peers.names().containsAll(unconfirmed);
    if (environment.uptimeMillis() - startMillis >= TIMEOUT_MILLIS) {
      cancel();
    } else if (needsAnnouncement) {
      if (peers.isCaughtUp() && peers.responsive().stream().allMatch(Peer::hasIntroducedItself)) {
        announce(true);
      }
    } else if (unconfirmed.isEmpty()) {
      finish(true);
    } else {
      peers.responsive().stream()
          .filter(it -> unconfirmed.contains(it.name()))
          .forEach(Peer::await);
    }
  }

  private void finish(boolean hasSucceeded) {
    List<Consumer<Boolean>> callbacks = List.copyOf(waiting);
    waiting.clear();
    callbacks.forEach(then -> then.accept(hasSucceeded));
  }
}
