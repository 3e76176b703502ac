package io.starling.node;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * How a node stops without cutting anybody off:
 *
 * <ol>
 *   <li>it is ready no more, so that load balancers send nobody;
 *   <li>it accepts no connections;
 *   <li>with {@code limits.drain-rate}, most clients leave at that {@linkplain DrainPace pace};
 *   <li>clients that support a handover open a session on another node, while their old sessions
 *       still serve calls;
 *   <li>it tells the other nodes to send no more calls;
 *   <li>sessions that are at rest end, at most {@value #BATCH} at a time, so that not all clients
 *       come back to the other nodes in one instant; those with calls in flight follow as soon as
 *       these are answered, or when the time is over;
 *   <li>sessions that never rest are refused new calls: soon when they pause between two, and in
 *       the second half of that time in any case;
 *   <li>the features' own work, such as tasks, gets the rest of that time;
 *   <li>the sessions that are left end, while other nodes still hear of it;
 *   <li>everything is closed.
 * </ol>
 *
 * <p>Threads: belongs to one thread, which it blocks.
 */
final class Drain {
  /** The most sessions that end at a time. */
  static final int BATCH = 1_000;

  /** The time from one batch to the next, if it does not take longer. */
  static final Duration PAUSE = Duration.ofMillis(20);

  /** The time that sessions without long calls have to come to rest by themselves. */
  static final Duration RESTLESS_MAX = Duration.ofSeconds(2);

  /** The longest wait for a handover, which is how long a client tries to reach one node. */
  static final Duration HANDOVER_MAX = Duration.ofSeconds(10);

  /**
   * Bringing sessions to rest visits all of them. After each visit, this many times its duration is
   * left to the batches, so that a stop does not take quadratic time.
   */
  private static final int BATCH_TIME_PER_VISIT = 4;

  private final Target target;
  private final LongSupplier clock;

  /** What a drain stops. */
  interface Target {
    /** Tells everybody who asks that the node is ready no more. */
    void becomeUnready();

    /** Closes the listeners for clients. */
    void stopAccepting();

    /** Sends clients away at the configured rate, at most for a time. */
    void pace(Duration most) throws InterruptedException;

    /**
     * Asks clients to move to another node.
     *
     * @param most the maximum number of clients to ask now
     * @return the number of clients that can move and have not yet
     */
    int handOver(int most);

    /** Tells the other nodes to send no more calls, and stops the features' own work. */
    void leave();

    /**
     * Ends sessions that are at rest.
     *
     * @param most at most so many
     * @return how many sessions are open then
     */
    int partFromIdle(int most);

    /**
     * Refuses new calls, so that the sessions that are left come to rest.
     *
     * @param evenInCall also of sessions that have calls in flight now
     */
    void comeToRest(boolean evenInCall);

    /** Returns the number of sessions with calls in flight. */
    int inCall();

    /** Waits until no session is open, at most for a time. */
    void awaitNobody(Duration most) throws InterruptedException;

    /** Waits for the features' own work, at most for a time, and then interrupts it. */
    void finishWork(Duration most);

    /** Ends all sessions, and answers the calls that are left. */
    void partFromAll();

    /** Closes all connections and threads. */
    void close();
  }

  /**
   * Makes a drain.
   *
   * @param clock the time in nanoseconds
   */
  Drain(Target target, LongSupplier clock) {
    this.target = target;
    this.clock = clock;
  }

  /**
   * Stops the node.
   *
   * @param patience how long calls in flight may take to end
   * @return the number of sessions whose calls in flight did not end
   */
  int run(Duration patience) {
    target.becomeUnready();
    target.stopAccepting();
    long begin = clock.getAsLong();
    int cut = 0;
    try {
      long paced = moveClients(begin, patience);
      cut = awaitRest(paced, patience.minusNanos(paced - begin));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    long left =
        Thread.currentThread().isInterrupted() ? 0 : begin + patience.toNanos() - clock.getAsLong();
    target.finishWork(Duration.ofNanos(Math.max(0, left)));
    target.partFromAll();
    target.close();
    return cut;
  }

  /** Returns when the paced departures ended. The remaining steps count their time from then. */
  private long moveClients(long begin, Duration patience) throws InterruptedException {
    try {
      target.pace(patience.dividedBy(2));
      long paced = clock.getAsLong();
      long limit = Math.min((begin + patience.toNanos() - paced) / 2, HANDOVER_MAX.toNanos());
      while (clock.getAsLong() - paced < limit && target.handOver(BATCH) > 0) {
        target.awaitNobody(PAUSE);
      }
      return paced;
    } finally {
      target.leave();
    }
  }

  private int awaitRest(long begin, Duration patience) throws InterruptedException {
    long next = clock.getAsLong() + PAUSE.toNanos();
    long nextVisit = begin;
    boolean wasLate = false;
    int left = target.partFromIdle(BATCH);
    while (left > 0 && clock.getAsLong() - begin < patience.toNanos()) {
      target.awaitNobody(Duration.ofNanos(Math.max(0, next - clock.getAsLong())));
      long now = clock.getAsLong();
      next = now + PAUSE.toNanos();
      boolean isLate = now - begin >= patience.toNanos() / 2;
      boolean visits =
          (isLate || now - begin >= RESTLESS_MAX.toNanos())
              && (isLate != wasLate || now - nextVisit >= 0);
      wasLate = isLate;
      if (visits) {
        target.comeToRest(isLate);
      }
      left = target.partFromIdle(BATCH);
      if (visits) {
        nextVisit = now + (1 + BATCH_TIME_PER_VISIT) * (clock.getAsLong() - now);
      }
    }
    return left == 0 ? 0 : target.inCall();
  }
}
