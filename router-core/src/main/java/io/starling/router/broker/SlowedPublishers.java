package io.starling.router.broker;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.loop.Timer;
import io.starling.router.port.Counter;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Briefly stops reading from publishers while the node is short of memory. Messages that were
 * already sent are still published.
 *
 * <p>Threads: belongs to one loop.
 */
final class SlowedPublishers extends Timer {

  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Loop loop;
  private final Set<Peer> paused = new HashSet<>();

  SlowedPublishers(Loop loop) {
    this.loop = loop;
  }

  /** Called after each publication. */
  void published(Peer publisher) {
    if (!loop.shortage().slowsPublishers() || !paused.add(publisher)) {
      return;
    }
    loop.count(Counter.MEMORY_PUBLISHERS_SLOWED);
    publisher.pauseReading();
    if (!isScheduled()) {
      loop.timers().schedule(this, loop.now() + PAUSE_NANOS);
    }
  }

  @Override
  public void expired(long nowNanos) {
    paused.forEach(Peer::resumeReading);
    paused.clear();
  }
}
