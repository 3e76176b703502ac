package io.starling.mqtt.bridge;

import io.starling.mqtt.bridge.BrokerSession.Resumption;
import io.starling.wamp.retry.Backoff;
import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Chooses the pause before a rule's next connection.
 *
 * <p>In a network partition, each side runs the rule, and each new connection displaces the other
 * side's. Such a connection lasts as long as the other side pauses, so the usual schedule would
 * take it for a success and restart. A contested rule therefore has a schedule of its own.
 *
 * <p>Threads: belongs to the rule's event loop.
 */
final class ReconnectPauses {

  private static final Backoff USUAL =
      Backoff.doubling(Duration.ofMillis(200), Duration.ofSeconds(10));
  private static final Backoff CONTESTED =
      new Backoff.Exponential(Duration.ofMillis(200), 3, Duration.ofMinutes(1));

  /** A connection that lasts this long has outlasted any pause of another node. */
  private static final Duration UNCONTESTED = Duration.ofSeconds(90);

  private final RandomGenerator random;
  private final Backoff.Retries usual;
  private int displacements;
  private boolean wasExplained;

  ReconnectPauses(RandomGenerator random) {
    this.random = random;
    this.usual = USUAL.start(random);
  }

  /** Returns the pause after an attempt that the broker has not accepted. */
  Duration afterAttempt() {
    displacements = 0;
    return usual.next();
  }

  /** Returns the pause after a connection that the broker had accepted. */
  Duration afterConnection(Resumption resumption, Duration lasted, boolean hasDownMember) {
    // A bad message ends several connections in a row, and it explains the ends before them too.
    boolean isExplained = resumption == Resumption.AT_ONCE;
    if (!hasDownMember || lasted.compareTo(UNCONTESTED) >= 0 || (isExplained && wasExplained)) {
      displacements = 0;
    }
    wasExplained = isExplained;
    Duration pause =
        switch (resumption) {
          case AT_ONCE -> USUAL.delay(1, random);
          case WITH_BACKOFF, UNEXPLAINED -> usual.next(lasted);
          case LATE -> USUAL.delay(Integer.MAX_VALUE, random);
        };
    if (!hasDownMember || (resumption != Resumption.LATE && resumption != Resumption.UNEXPLAINED)) {
      return pause;
    }
    Duration contested = CONTESTED.delay(++displacements, random);
    return contested.compareTo(pause) > 0 ? contested : pause;
  }

  /** Returns whether the latest pause leaves the connection to a node that may run the rule too. */
  boolean isContested() {
    return displacements > 1;
  }

  /** The cluster is whole again. */
  void endContest() {
    displacements = 0;
  }
}
