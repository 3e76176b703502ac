package io.starling.cluster.durable;

import io.starling.cluster.antientropy.Gossip;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Who waits until other nodes have what this one has written.
 *
 * <p>Threads: confined to that of the replication.
 */
final class Acknowledgements {

  private record Waiting(long written, int nodes, CompletableFuture<Boolean> held) {}

  private final Gossip gossip;
  private final List<Waiting> waiting = new ArrayList<>();

  Acknowledgements(Gossip gossip) {
    this.gossip = gossip;
  }

  /**
   * Somebody waits.
   *
   * @param written up to which number this node's writes are meant
   * @param nodes how many others have to have them
   * @param held whether they do; who waits completes it when it takes too long
   */
  void await(long written, int nodes, CompletableFuture<Boolean> held) {
    waiting.add(new Waiting(written, nodes, held));
    settle();
  }

  /** Looks again, when something was heard of other nodes. */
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
