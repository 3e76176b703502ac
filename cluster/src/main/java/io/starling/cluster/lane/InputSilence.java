package io.starling.cluster.lane;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Detects that input has stopped on a closing connection whose other end does not close it, as in a
 * network partition. Time in which this node is not reading does not count.
 *
 * <p>Threads: confined to the connection's loop.
 */
final class InputSilence {

  /** Two checks last longer than TCP's shortest retransmission timeout. */
  private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(125);

  /** The loop polls its sockets between two checks, however busy it is. */
  private static final int CHECKS = 2;

  private final EventLoop loop;
  private final long intervalNanos;
  private final BooleanSupplier isReading;
  private final Runnable then;
  private int silentChecks;
  private boolean isCancelled;

  InputSilence(EventLoop loop, long roundTripNanos, BooleanSupplier isReading, Runnable then) {
    this.loop = loop;
    this.intervalNanos = CHECK_NANOS + roundTripNanos;
    this.isReading = isReading;
    this.then = then;
  }

  void start() {
    Future<?> _ = loop.schedule(this::check, intervalNanos, TimeUnit.NANOSECONDS);
  }

  /** Restarts the timer, because input has arrived or has been handled. */
  void interrupt() {
    silentChecks = 0;
  }

  void cancel() {
    isCancelled = true;
  }

  private void check() {
    if (isCancelled) {
      return;
    }
    silentChecks = isReading.getAsBoolean() ? silentChecks + 1 : 0;
    if (silentChecks == CHECKS) {
      then.run();
    } else {
      start();
    }
  }
}
