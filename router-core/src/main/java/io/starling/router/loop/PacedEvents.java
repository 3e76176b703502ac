package io.starling.router.loop;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * The peers that wait for an event of a very large broadcast. Encoding an event for a million
 * connections takes seconds, so they are served in slices, as deferred work.
 *
 * <p>The broker has already decided who gets the event. A peer holds at most one, and sends it
 * early if another message follows or the session ends. Pacing therefore never reorders or drops a
 * message, and a fast publisher builds up no backlog.
 *
 * <p>Threads: belongs to one loop.
 */
final class PacedEvents implements Mail {

  /** A few milliseconds of work. */
  private static final int SLICE_MIN = 512;

  /**
   * A slice grows with the time that it has waited, so that a long queue of other deferred work,
   * such as logins, cannot slow a broadcast below 10,000 receivers per second. The wait includes
   * the previous slice, so this must be well above the cost of one receiver.
   */
  private static final long WAIT_NANOS_PER_PEER = TimeUnit.MICROSECONDS.toNanos(100);

  private final Loop loop;
  private Queue<Peer> peers = new ArrayDeque<>();
  private long deferredAt;

  PacedEvents(Loop loop) {
    this.loop = loop;
  }

  void add(Peer peer) {
    if (peers.isEmpty()) {
      defer();
    }
    peers.add(peer);
  }

  private void defer() {
    deferredAt = loop.now();
    loop.defer(this);
  }

  @Override
  public void deliver() {
    long slice = Math.max(SLICE_MIN, (loop.now() - deferredAt) / WAIT_NANOS_PER_PEER);
    for (long i = 0; i < slice && !peers.isEmpty(); i++) {
      peers.remove().takeTurn();
    }
    if (peers.isEmpty()) {
      peers = new ArrayDeque<>(); // A deque never shrinks.
    } else {
      defer();
    }
  }
}
