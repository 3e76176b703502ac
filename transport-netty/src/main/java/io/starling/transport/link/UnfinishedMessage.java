package io.starling.transport.link;

import io.starling.router.loop.Timer;
import io.starling.router.session.Connection;
import io.starling.transport.metrics.TransportCounter;
import io.starling.wamp.message.WampUris;
import java.util.concurrent.TimeUnit;

/**
 * Tracks a client's partly received message: charges its memory to the {@link ReceiveBudget}, and
 * enforces the stall timeout. The link reuses it for later messages, until the timer finds it idle.
 *
 * <p>Threads: confined to the link's loop.
 */
final class UnfinishedMessage extends Timer {

  static final long REPORT_INTERVAL = TimeUnit.SECONDS.toNanos(1);

  private final ReadingLink link;
  private final ReceiveBudget budget;
  private final long patience;
  private int octets;
  private long lastProgress;
  private long lastReport;

  UnfinishedMessage(ReadingLink link) {
    this.link = link;
    this.budget = link.loop.settings().receiving();
    this.patience = budget.limits().unfinishedTimeout().toNanos();
    this.lastReport = link.loop.now();
  }

  /** Records progress, and the message's total memory; 0 when it is complete. */
  void takes(int memory) {
    budget.take(memory - octets);
    octets = memory;
    lastProgress = link.loop.now();
    if (memory > 0 && !isScheduled()) {
      link.loop.timers().schedule(this, lastProgress + patience);
    }
    if (memory > 0 && lastProgress - lastReport >= REPORT_INTERVAL) {
      lastReport = lastProgress;
      link.stillReceiving();
    }
    if (memory > 0 && !budget.hasRoom(memory)) {
      lacksRoom();
    }
  }

  private void lacksRoom() {
    Connection client = link.openConnection();
    if (client == null) {
      return;
    }
    NettyLoop loop = link.loop;
    if (client.isJoining()) {
      loop.counters().add(TransportCounter.UNFINISHED_REFUSED);
      loop.core().postpone(client, System.nanoTime());
    } else if (budget.isOverrun()) {
      loop.counters().add(TransportCounter.UNFINISHED_REFUSED);
      loop.core()
          .refuse(
              client,
              WampUris.LIMIT_EXCEEDED,
              "there is no memory for the rest of the message: limits.unfinished-size",
              System.nanoTime());
    } else if (!loop.roomQueue().letsGoOn(link)) {
      loop.tickSoon();
      loop.counters().add(TransportCounter.UNFINISHED_DELAYED);
      link.awaitRoom();
    }
  }

  private void stalled() {
    Connection client = link.openConnection();
    if (client != null) {
      link.loop.counters().add(TransportCounter.UNFINISHED_STALLED);
      link.loop
          .core()
          .refuse(
              client,
              WampUris.TIMEOUT,
              "the rest of a message did not arrive in time: limits.unfinished-timeout",
              System.nanoTime());
    }
  }

  @Override
  public void expired(long nowNanos) {
    if (octets == 0) {
      link.forget(this);
      return;
    }
    if (!link.isRead()) {
      lastProgress = nowNanos;
    }
    if (lastProgress + patience - nowNanos > 0) {
      link.loop.timers().schedule(this, lastProgress + patience);
    } else {
      stalled();
    }
  }
}
