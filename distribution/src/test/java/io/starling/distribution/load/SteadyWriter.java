package io.starling.distribution.load;

import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.random.RandomGenerator;

/** Writes items at random nodes and intervals, until it is stopped. */
final class SteadyWriter {
  private static final int PAUSE_MILLIS_MAX = 1000;
  private static final Set<ItemKind> KINDS =
      EnumSet.of(ItemKind.HISTORY, ItemKind.MQTT, ItemKind.TASK);

  private final FutureTask<Void> writing;
  private boolean isStopped;

  SteadyWriter(Cluster cluster, StoredItems items, RandomGenerator random) {
    writing =
        new FutureTask<>(
            () -> {
              while (!isStopped) {
                items.tryWriteAt(cluster.anyHost(), KINDS);
                Thread.sleep(random.nextInt(PAUSE_MILLIS_MAX));
              }
              return null;
            });
    Thread.startVirtualThread(writing);
  }

  void stop() throws Exception {
    isStopped = true;
    writing.get();
  }
}
