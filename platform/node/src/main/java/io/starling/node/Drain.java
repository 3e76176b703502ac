package io.starling.node;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a node in {@linkplain Stage stages}. Clients move before data does, because a node that has
 * handed its data over can store nothing for them.
 *
 * <p>Threads: belongs to one thread, which it blocks. An instance runs once.
 */
final class Drain {

  /**
   * The stages of a stop, in their order. Each keeps the refusals and reports of the earlier ones.
   * The <em>drain time</em> begins after the first stage, and is {@code limits.drain-timeout}.
   */
  enum Stage {
    /**
     * The node refuses new connections, and accepts everything on the open ones. It reports to load
     * balancers that it is not ready, and to its peers that it is no replica. It waits only for
     * another node to note a coming hand-over of its data, at most five seconds.
     */
    ANNOUNCE,
    /**
     * Most clients leave at their {@linkplain DrainPace pace}. The node accepts everything from the
     * waiting ones, and reports nothing new. It may use half of the drain time.
     */
    PACE_CLIENTS,
    /**
     * Clients that support a handover open a session elsewhere. The node accepts everything from
     * their old sessions, and reports that their procedures can be replaced. It may use half of the
     * remaining drain time, and at most {@link Drain#HANDOVER_MAX}.
     */
    HAND_OVER_CLIENTS,
    /**
     * The features accept no new work, such as task attempts. The node reports that its peers must
     * send it no more calls, and take over its jobs. It does not wait for them.
     */
    WITHDRAW,
    /**
     * Sessions end when they are at rest, in batches. The node refuses new calls of sessions that
     * never rest, and reports that their procedures are gone. It may use the remaining drain time.
     */
    FINISH_CALLS,
    /**
     * The features finish their running work, and report where their successors must continue. They
     * may use the remaining drain time.
     */
    FINISH_WORK,
    /**
     * The remaining sessions end, so the node accepts nothing more from clients. It reports their
     * testaments and failed calls, and does not wait.
     */
    END_SESSIONS,
    /**
     * The node sends the events that still wait for a slow network, because it has acknowledged
     * them. It accepts and reports nothing new. It may use the remaining drain time, and continues
     * beyond it while the queues shrink.
     */
    EMPTY_QUEUES,
    /**
     * The node copies its data to its peers, and refuses their replicas for the last round. It
     * reports whether they still need its disk. It may use {@code node.hand-over-on-stop}.
     */
    HAND_OVER_DATA,
    /**
     * The node accepts nothing, and reports its exit by closing its links. Connections may use
     * {@code limits.goodbye-timeout} to close.
     */
    CLOSE
  }

  private static final Logger LOG = LoggerFactory.getLogger(Drain.class);

  /** The stages after which a node can still stay in service. */
  private static final Set<Stage> CLIENT_STAGES =
      EnumSet.of(
          Stage.PACE_CLIENTS,
          Stage.HAND_OVER_CLIENTS,
          Stage.FINISH_CALLS,
          Stage.END_SESSIONS,
          Stage.EMPTY_QUEUES);

  /** The maximum number of sessions closed per batch. */
  static final int BATCH = 1_000;

  /** The minimum interval between batches. */
  static final Duration PAUSE = Duration.ofMillis(20);

  /** The time that sessions without long calls have to come to rest by themselves. */
  static final Duration RESTLESS_MAX = Duration.ofSeconds(2);

  /** The longest wait for a handover, which is how long a client tries to reach one node. */
  static final Duration HANDOVER_MAX = Duration.ofSeconds(10);

  /** After the drain time, the queues must get shorter in each period of this length. */
  static final Duration QUEUE_PERIOD = Duration.ofSeconds(10);

  /**
   * Bringing sessions to rest visits all of them. After each visit, this many times its duration is
   * left to the batches, so that a stop does not take quadratic time.
   */
  private static final int BATCH_TIME_PER_VISIT = 4;

  private final Target target;
  private final LongSupplier clock;
  private final Duration drainTime;
  private long beginNanos;

  /** When the paced departures ended. The later stages divide the time that was left then. */
  private long pacedNanos;

  private int sessionsCutOff;

  /** What a drain stops. */
  interface Target {
    /** Closes the listeners for clients, and reports the stop to load balancers and peers. */
    void announce();

    /** Disconnects clients at the configured rate, within a time limit. */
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
     * Closes idle sessions.
     *
     * @param most the maximum number to close
     * @return the number of sessions still open
     */
    int partFromIdle(int most);

    /**
     * Refuses new calls, so that the remaining sessions become idle.
     *
     * @param evenInCall whether to include sessions with calls in flight
     */
    void comeToRest(boolean evenInCall);

    /** Returns the number of sessions with calls in flight. */
    int inCall();

    /** Waits until no session is open, with a timeout. */
    void awaitNobody(Duration most) throws InterruptedException;

    /** Waits for the features' own work, and interrupts it after the timeout. */
    void finishWork(Duration most);

    /** Ends all sessions, and answers the calls that are left. */
    void partFromAll();

    /**
     * Waits until nothing is queued for other nodes, with a timeout.
     *
     * @return the fewest bytes that were queued during the wait
     */
    long awaitEmptyQueues(Duration most) throws InterruptedException;

    /** Copies the data to other nodes, if the node is configured to. */
    void handOverData();

    /** Closes all connections and threads. */
    void close();
  }

  /**
   * Creates a drain.
   *
   * @param drainTime how long clients and running work may take
   * @param clock the time in nanoseconds
   */
  Drain(Target target, Duration drainTime, LongSupplier clock) {
    this.target = target;
    this.drainTime = drainTime;
    this.clock = clock;
  }

  /** Runs all stages, and returns the number of sessions whose open calls did not end. */
  int stopNode() {
    return run(EnumSet.allOf(Stage.class));
  }

  /** Like {@link #stopNode}, but only sends the clients away, as {@code cluster leave} must. */
  int moveClients() {
    return run(CLIENT_STAGES);
  }

  private int run(Set<Stage> stages) {
    for (Stage stage : stages) {
      try {
        run(stage);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt(); // The later stages get no time.
      }
    }
    return sessionsCutOff;
  }

  private void run(Stage stage) throws InterruptedException {
    switch (stage) {
      case ANNOUNCE -> target.announce();
      case PACE_CLIENTS -> paceClients();
      case HAND_OVER_CLIENTS -> handOverClients();
      case WITHDRAW -> target.leave();
      case FINISH_CALLS -> sessionsCutOff = awaitRest(pacedNanos, timeLeftAt(pacedNanos));
      case FINISH_WORK -> target.finishWork(timeLeftAt(clock.getAsLong()));
      case END_SESSIONS -> target.partFromAll();
      case EMPTY_QUEUES -> emptyQueues();
      case HAND_OVER_DATA -> target.handOverData();
      case CLOSE -> target.close();
    }
  }

  private Duration timeLeftAt(long nanos) {
    Duration left = drainTime.minusNanos(nanos - beginNanos);
    return left.isNegative() || Thread.currentThread().isInterrupted() ? Duration.ZERO : left;
  }

  private void paceClients() throws InterruptedException {
    beginNanos = clock.getAsLong();
    try {
      target.pace(drainTime.dividedBy(2));
    } finally {
      pacedNanos = clock.getAsLong();
    }
  }

  private void handOverClients() throws InterruptedException {
    long limit = Math.min(timeLeftAt(pacedNanos).toNanos() / 2, HANDOVER_MAX.toNanos());
    while (clock.getAsLong() - pacedNanos < limit && target.handOver(BATCH) > 0) {
      target.awaitNobody(PAUSE);
    }
  }

  private void emptyQueues() throws InterruptedException {
    long fewest = Long.MAX_VALUE;
    while (fewest > 0) {
      long queued = target.awaitEmptyQueues(QUEUE_PERIOD);
      if (queued >= fewest && timeLeftAt(clock.getAsLong()).isZero()) {
        LOG.atWarn()
            .addKeyValue("bytes", queued)
            .log(
                "the queues for other nodes do not shrink, so events can be lost; keep this node's"
                    + " disk");
        return;
      }
      fewest = Math.min(fewest, queued);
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
