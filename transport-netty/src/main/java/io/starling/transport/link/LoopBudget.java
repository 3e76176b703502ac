package io.starling.transport.link;

import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Shares a loop's time among the links that have input. Input is handled as it is read, until the
 * round's time is spent. Then a link keeps the rest, stops reading, and waits in a queue. Each
 * later round gives turns to some of the waiting links. A quiet link skips that queue.
 *
 * <p>A round also has a limit on the bytes that are inflated or taken out of batches, because a
 * client can cause a thousand times as many as it sends.
 *
 * <p>Threads: belongs to one loop.
 */
final class LoopBudget {

  /**
   * The time for new input between two polls, while no link waits. An ordinary batch must fit even
   * if the thread is preempted, because waiting costs a copy and more system calls. Each limit
   * includes the message that exceeds it.
   */
  static final long READ_NANOS = 10_000_000;

  /** The time for waiting links between two polls. */
  static final long ROUND_NANOS = 1_000_000;

  /** The turn of a link that has waited. A link that uses this much at once is busy. */
  static final long TURN_NANOS = 250_000;

  /** The turn of a link that is not busy, before those that wait. */
  static final long QUIET_TURN_NANOS = 50_000;

  static final int OCTETS_MAX = 1 << 20;

  /**
   * Waiting links skip up to this many rounds while mail is left. Their input causes more mail, and
   * a quiet client's mail cannot overtake it.
   */
  private static final int ROUNDS_FOR_MAIL = 8;

  /**
   * A message's cost is known only afterwards. When this many quiet links of a realm have each
   * taken {@link #ROUND_NANOS}, its other links count as busy until the round ends. One long turn
   * proves nothing, because the thread may have been paused.
   */
  private static final int OVERRUNS_MAX = 3;

  private final NettyLoop loop;
  private final Stopwatch turn;
  private final Runnable serveWaiting = this::serveWaiting;
  private final WaitingLinks waiting = new WaitingLinks();
  private final Map<Uri, Integer> overrunsByRealm = new HashMap<>();
  private @Nullable ReadingLink current;
  private long turnLength;
  private long roundLength = READ_NANOS;
  private long roundNanos;
  private int octets;
  private int roundsSkipped;
  private boolean isScheduled;

  LoopBudget(NettyLoop loop) {
    this.loop = loop;
    this.turn = new Stopwatch(loop::currentTime);
  }

  /** Begins a turn for new input. One read can arrive in many parts, such as TLS records. */
  @SuppressWarnings("ReferenceEquality") // Identity is intended.
  void beginRead(ReadingLink link) {
    if (link != current) {
      beginTurn(link, link.isBusy || isInBusyRealm(link) ? 0 : QUIET_TURN_NANOS);
    }
  }

  private boolean isInBusyRealm(ReadingLink link) {
    Uri realm = overrunsByRealm.isEmpty() ? null : link.realm();
    return realm != null && overrunsByRealm.getOrDefault(realm, 0) >= OVERRUNS_MAX;
  }

  private void countOverrun(ReadingLink link) {
    Uri realm = link.realm();
    if (realm != null) {
      overrunsByRealm.merge(realm, 1, Integer::sum);
    }
  }

  void beginTurn(ReadingLink link, long nanos) {
    endTurn();
    current = link;
    turnLength = nanos;
    turn.start(loop.now());
  }

  /** Returns whether the current link's next message has to wait. */
  boolean isTurnOver() {
    long used = turn.step();
    return used >= turnLength && (!waiting.isEmpty() || isSpent(roundNanos + used));
  }

  void endTurn() {
    ReadingLink link = current;
    if (link != null) {
      current = null;
      long used = turn.read();
      roundNanos += used;
      if (!link.isBusy && used >= ROUND_NANOS) {
        countOverrun(link);
      }
      link.isBusy = used >= TURN_NANOS;
    }
  }

  void endRound() {
    endTurn();
    roundNanos = 0;
    roundLength = READ_NANOS;
    overrunsByRealm.clear();
  }

  private boolean isSpent(long nanos) {
    return nanos >= roundLength + loop.batchingNanos();
  }

  /** Counts bytes that were inflated, or taken out of a batch. */
  void addUnpacked(int more) {
    octets += more;
    if (isUnpackingOver()) {
      schedule();
    }
  }

  /** Returns whether compressed messages and batches have to wait for the next round. */
  boolean isUnpackingOver() {
    return octets >= OCTETS_MAX;
  }

  /** Schedules {@link ReadingLink#goOn} after the waiting links of its realm. */
  void await(ReadingLink link) {
    waiting.addLast(link);
    schedule();
  }

  /**
   * Queues a link ahead of all others, because it holds an inflated message. No other message is
   * inflated until it has finished.
   */
  void awaitFirst(ReadingLink link) {
    waiting.addFirst(link);
    schedule();
  }

  /** Gives a waiting link its turn at once. */
  void serveNow(ReadingLink link) {
    waiting.remove(link);
    link.goOn();
  }

  private void schedule() {
    if (!isScheduled) {
      isScheduled = true;
      loop.runAfterFlush(serveWaiting);
    }
  }

  private void serveWaiting() {
    isScheduled = false;
    if (loop.isMailLeft() && roundsSkipped++ < ROUNDS_FOR_MAIL) {
      schedule();
      return;
    }
    roundsSkipped = 0;
    octets = 0;
    endRound();
    roundLength = ROUND_NANOS;
    while (!waiting.isEmpty() && !isUnpackingOver() && !isSpent(roundNanos)) {
      waiting.removeFirst().goOn();
    }
    if (!waiting.isEmpty()) {
      schedule();
    }
  }
}
