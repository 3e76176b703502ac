package io.starling.router.broker;

import io.starling.router.history.Histories;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Timer;
import io.starling.router.memory.RetainedStorage;
import io.starling.router.port.Outlet.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Waits until a realm's retained events are on this node's disk. One sync is in progress at a time,
 * and all publications that arrive during it share the next one.
 *
 * <p>Threads: belongs to one loop.
 */
final class RetainedSyncs extends Timer {

  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final Failure TOO_SLOW =
      Failure.unstored("the event was delivered, but the disk has not confirmed it in 10 seconds");

  private final Loop loop;
  private final Histories histories;
  private List<Consumer<@Nullable Failure>> current = List.of();
  private List<Consumer<@Nullable Failure>> next = new ArrayList<>();
  private boolean isSyncing;

  RetainedSyncs(Loop loop, Histories histories) {
    this.loop = loop;
    this.histories = histories;
  }

  boolean hasDisk() {
    return !histories.storage().retained().equals(RetainedStorage.NONE);
  }

  /**
   * Waits for all changes up to the end of the loop's current task.
   *
   * @param then gets null or the failure, in a later task of this loop
   */
  void await(Consumer<@Nullable Failure> then) {
    next.add(then);
    if (!isScheduled()) {
      loop.timers().schedule(this, loop.now() + PATIENCE_NANOS);
    }
    if (!isSyncing) {
      isSyncing = true;
      loop.post(loop, this::sync, 0);
    }
  }

  private void sync() {
    current = next;
    next = new ArrayList<>();
    if (!histories
        .storage()
        .retained()
        .whenStored(
            histories.realm(), failure -> Loop.postFromOutside(loop, () -> synced(failure), 0))) {
      synced(null);
    }
  }

  private void synced(@Nullable Failure failure) {
    List<Consumer<@Nullable Failure>> served = current;
    current = List.of();
    loop.timers().cancel(this);
    isSyncing = !next.isEmpty();
    if (isSyncing) {
      loop.timers().schedule(this, loop.now() + PATIENCE_NANOS);
      loop.post(loop, this::sync, 0);
    }
    served.forEach(waiter -> waiter.accept(failure));
  }

  @Override
  public void expired(long nowNanos) {
    List<Consumer<@Nullable Failure>> all = new ArrayList<>(current);
    all.addAll(next);
    current = List.of();
    next.clear();
    all.forEach(waiter -> waiter.accept(TOO_SLOW));
  }
}
