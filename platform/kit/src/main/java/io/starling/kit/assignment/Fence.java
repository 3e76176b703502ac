package io.starling.kit.assignment;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node from acting as an owner while the others may have taken its work over. Features read
 * it with {@link io.starling.kit.ClusterNodes#isFenced}.
 *
 * <p>A node is fenced when it was paused, or has just lost most of its cluster. That ends when it
 * has caught up with a majority again. It also ends after a few seconds without one, because each
 * side of a lasting network partition continues. A node that had no links is never fenced.
 *
 * <p>After a pause, any timer can fire before the thread that watches the links. {@link #isClosed}
 * therefore reads the clocks itself, and takes an overdue {@link #update} for a pause.
 *
 * <p>Threads: one calls {@link #update}; {@link #isClosed} is safe for all.
 */
public final class Fence {

  /** How long to wait for a lost link to return. */
  static final Duration LINK_PATIENCE = Duration.ofSeconds(5);

  /** Ends every wait, so that a node that stalls repeatedly still gets work done. */
  static final Duration WAIT_MAX = Duration.ofSeconds(15);

  private static final Logger LOG = LoggerFactory.getLogger(Fence.class);

  /** The result of an update, which closes the fence for {@code waitNanos} from its time. */
  private record Verdict(long nanos, long wallMillis, boolean hasPeers, long waitNanos) {}

  private final Duration pause;
  private final LongSupplier nanoTime;
  private final InstantSource wallClock;
  private volatile Verdict verdict;

  /** The lost nodes, each with the {@link #runTime} until which it is expected. */
  private final Map<UUID, Long> expected = new HashMap<>();

  private Set<UUID> linked = Set.of();

  /** Nanoseconds without the pauses, which must not use up a wait. */
  private long runTime;

  private long waitEndRunTime;
  private long closedNanos;

  /**
   * Creates an open fence.
   *
   * @param silence half of the time after which other nodes declare this one down
   * @param wallClock reveals a suspended machine, whose monotonic clock can stand still
   */
  public Fence(Duration silence, LongSupplier nanoTime, InstantSource wallClock) {
    this.pause = silence.plus(silence.dividedBy(2));
    this.nanoTime = nanoTime;
    this.wallClock = wallClock;
    this.verdict = new Verdict(nanoTime.getAsLong(), wallClock.millis(), false, 0);
  }

  /** Returns whether this node must not act as an owner now. */
  public boolean isClosed() {
    Verdict last = verdict;
    if (!last.hasPeers) {
      return false;
    }
    long now = nanoTime.getAsLong();
    return now - last.nanos < last.waitNanos || isOverdue(last, now, wallClock.millis());
  }

  private boolean isOverdue(Verdict last, long nanos, long wallMillis) {
    return nanos - last.nanos > pause.toNanos() || wallMillis - last.wallMillis > pause.toMillis();
  }

  /**
   * Takes the state of the links, after each change and at every heartbeat interval.
   *
   * @param stopped the nodes that have shut down, or were removed or replaced, since the last
   *     update
   * @param currentAsOf the time up to which this node has the linked nodes' state, if there is one
   */
  public void update(Set<UUID> nowLinked, Set<UUID> stopped, OptionalLong currentAsOf) {
    long now = nanoTime.getAsLong();
    long wallMillis = wallClock.millis();
    Verdict last = verdict;
    boolean wasPaused = last.hasPeers && isOverdue(last, now, wallMillis);
    runTime += wasPaused ? 0 : now - last.nanos;
    follow(nowLinked, stopped);

    boolean wasWaiting = last.waitNanos > 0;
    boolean closes = !wasWaiting && (wasPaused || expected.size() > linked.size() + 1);
    if (closes) {
      waitEndRunTime = runTime + WAIT_MAX.toNanos();
      LOG.atInfo()
          .addKeyValue("reason", wasPaused ? "it was paused" : "it has lost most members")
          .log("this node holds its background work until it has heard from the others");
    }
    if (closes || wasPaused) {
      closedNanos = now;
    }
    long wait = 0;
    if (closes || wasWaiting) {
      wait = remainingWait(currentAsOf);
      if (wait == 0) {
        expected.clear();
        LOG.atInfo()
            .addKeyValue("links", linked.size())
            .log("this node resumes its background work");
      }
    }
    verdict = new Verdict(now, wallMillis, !linked.isEmpty() || !expected.isEmpty(), wait);
  }

  private void follow(Set<UUID> nowLinked, Set<UUID> stopped) {
    for (UUID node : linked) {
      if (!nowLinked.contains(node)) {
        expected.put(node, runTime + LINK_PATIENCE.toNanos());
      }
    }
    linked = nowLinked;
    expected.keySet().removeAll(stopped);
    expected.entrySet().removeIf(it -> linked.contains(it.getKey()) || it.getValue() <= runTime);
  }

  private long remainingWait(OptionalLong currentAsOf) {
    long longest = Math.max(0, waitEndRunTime - runTime);
    boolean isCurrent = currentAsOf.isPresent() && currentAsOf.getAsLong() - closedNanos >= 0;
    if (!linked.isEmpty() && !isCurrent) {
      return longest;
    }
    boolean hasMajority = linked.size() + 1 > expected.size();
    return hasMajority ? 0 : Math.min(longest, Collections.max(expected.values()) - runTime);
  }
}
