package io.starling.cluster.durable;

import io.starling.cluster.antientropy.Replication;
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

  private final Replication replication;
  private final List<Waiting> waiting = new ArrayList<>();

  Acknowledgements(Replication replication) {
    this.replication = replication;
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
    if (replication.holders(one.written) >= one.nodes) {
      return one.held.complete(true);
    }
    return replication.linked() < one.nodes && one.held.complete(false);
  }
}
