package io.starling.node;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a stopping node's clients away no faster than the other nodes can admit them. The clients
 * that have to wait keep working. The last few, and those that never pause, are left to the {@link
 * Drain}.
 *
 * <p>Threads: belongs to one thread, which it blocks.
 */
final class DrainPace {

  /** Each step walks through sessions on the event loops, so steps are not more frequent. */
  static final Duration STEP = Duration.ofMillis(100);

  private static final Logger LOG = LoggerFactory.getLogger(DrainPace.class);
  private static final double NANOS_PER_SECOND = 1e9;

  /** The node's clients. */
  interface Clients {
    /** Returns how many clients have to move, which is 0 if no other node is linked. */
    int count();

    /** Returns the number of sessions with calls in flight. */
    int inCall();

    /** Disconnects up to {@code most} clients, and returns their number. */
    int sendAway(int most);

    /** Waits until no session is open, with a timeout. */
    void awaitNobody(Duration most) throws InterruptedException;
  }

  private final Clients clients;
  private final int rate;
  private final LongSupplier clock;

  /**
   * Creates a pace.
   *
   * @param rate in clients per second; 0 leaves all clients to the drain
   * @param clock the time in nanoseconds
   */
  DrainPace(Clients clients, int rate, LongSupplier clock) {
    this.clients = clients;
    this.rate = rate;
    this.clock = clock;
  }

  /** Returns when few clients are left, or after the given time. */
  void run(Duration time) throws InterruptedException {
    int count = rate == 0 || time.isZero() ? 0 : clients.count();
    if (count <= rate) {
      return;
    }
    // A quarter of the rate can leave together at the end, and as many after a stall.
    int paced = count - rate / 4;
    double perSecond = Math.max(rate, paced * NANOS_PER_SECOND / time.toNanos());
    if (perSecond > rate) {
      LOG.atWarn()
          .addKeyValue("clients", count)
          .addKeyValue("per_second", (long) Math.ceil(perSecond))
          .log("clients leave faster than limits.drain-rate; raise limits.drain-timeout");
    }
    long begin = clock.getAsLong();
    long now = begin;
    long giveUpAt = begin + Drain.RESTLESS_MAX.toNanos();
    double allowed = 0;
    while (paced > 0 && now - begin < time.toNanos() && now - giveUpAt < 0) {
      clients.awaitNobody(STEP);
      long before = now;
      now = clock.getAsLong();
      allowed += perSecond * (now - before) / NANOS_PER_SECOND;
      allowed = Math.min(allowed, 1 + perSecond / 4);
      int departed = clients.sendAway((int) allowed);
      if (departed == 0 && clients.count() == 0) {
        return; // The rest have left by themselves.
      }
      allowed -= departed;
      paced -= departed;
      // Clients that wait for a slow service would otherwise all leave when it answers.
      if (departed > 0 || clients.inCall() > rate) {
        giveUpAt = now + Drain.RESTLESS_MAX.toNanos();
      }
    }
  }
}
