package io.starling.cluster.durable;

import io.starling.cluster.antientropy.Gossip;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The pending waits for other nodes to confirm this node's writes.
 *
 * <p>Threads: confined to the replication thread.
 */
final class Acknowledgements {

  private record Waiting(long written, int nodes, CompletableFuture<Boolean> held) {}

  private final Gossip gossip;
  private final List<Waiting> waiting = new ArrayList<>();

  Acknowledgements(Gossip gossip) {
    this.gossip = gossip;
  }

  /**
   * Adds a wait.
   *
   * @param written the sequence number of the last write to confirm
   * @param nodes how many other nodes must confirm it
   * @param held completes with whether they have; the caller applies the timeout
   */
  void await(long written, int nodes, CompletableFuture<Boolean> held) {
    waiting.add(new Waiting(written, nodes, held));
    settle();
  }

  /** Completes the waits whose outcome is now known. */
  void settle() {
    waiting.removeIf(this::isSettled);
  }

  private boolean isSettled(Waiting one) {
    if (one.held.isDone()) {
      return true;
    }
    if (gossip.holders(one.written) >= one.nodes) {
      return one.held.complete(true);
    }
    return gossip.linked() < one.nodes && one.held.complete(false);
  }
}
