package io.starling.cluster.link;

import io.netty.channel.EventLoop;
import io.starling.cluster.port.Core;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Makes the router fetch another node's retained events. That happens when their link opens, and
 * then periodically, in case an event was lost.
 *
 * <p>Threads: confined to the cluster's event loop.
 */
final class StateTransfer {

  /** The delay before retrying a node that did not answer. */
  private static final long AGAIN_MILLIS = 200;

  private final Core core;
  private final LinkedNode node;
  private final EventLoop eventLoop;
  private int count;
  private boolean isDone;
  private long begunAt;

  StateTransfer(Core core, LinkedNode node, EventLoop eventLoop) {
    this.core = core;
    this.node = node;
    this.eventLoop = eventLoop;
  }

  /** Starts again, and no longer counts as done. */
  void repeat() {
    isDone = false;
    begin();
  }

  /** Fetches the missing events. */
  void begin() {
    begunAt = System.nanoTime();
    int number = ++count;
    core.nodes().linked(node, answered -> eventLoop.execute(() -> end(number, answered)));
  }

  private void end(int number, boolean answered) {
    if (answered) {
      node.caughtUp();
    }
    if (number != count) {
      return;
    }
    isDone |= answered;
    if (!answered && node.isReachable()) {
      Future<?> _ = eventLoop.schedule(this::begin, AGAIN_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  /** Returns whether a transfer has finished since the start, or since {@code repeat}. */
  boolean isDone() {
    return isDone;
  }

  /** Returns when the latest transfer began. */
  long begunAt() {
    return begunAt;
  }
}
