package io.starling.cluster.liveness;

import java.time.Duration;

/**
 * Measures the silence of the node at the other end of one link.
 *
 * <p>A <i>monitored</i> link sends a heartbeat at each tick, and expects to hear as often from the
 * other end. A <i>quiet</i> link only replies to heartbeats, and expects nothing until it is
 * probed. The two ends need not agree on which kind it is.
 */
public final class Liveness {

  /** The number of heartbeat intervals after which a node counts as silent. */
  public static final int BEATS = 4;

  private final long silence;
  private long heard;

  /** When the silence began, if this node is waiting for a frame. */
  private long since;

  /** What congestion adds to the time until the node is overdue or dead. */
  private long allowance;

  private long longestGap;
  private boolean isMonitored = true;
  private boolean isWaiting = true;

  /**
   * Starts as a monitored link.
   *
   * @param silence the time after which the node is silent; it is dead after twice that time
   */
  public Liveness(Duration silence, long now) {
    this.silence = silence.toNanos();
    this.heard = now;
    this.since = now;
  }

  /** Returns the time between ticks, in nanoseconds. */
  public static long interval(Duration silence) {
    return silence.toNanos() / BEATS;
  }

  /** Records that a frame has arrived. */
  public void heard(long now) {
    if (isMonitored) {
      longestGap = Math.max(longestGap, now - since);
    }
    heard = now;
    since = now;
    isWaiting = isMonitored;
  }

  /** Returns when the last frame arrived. */
  public long heardAt() {
    return heard;
  }

  /** Discounts time in which this node itself did not run. */
  public void stoodStill(long nanos) {
    heard += nanos;
    since += nanos;
  }

  /** Returns whether a heartbeat needs a reply, because the next tick will not send one. */
  public boolean needsReply() {
    return !isMonitored;
  }

  /** Returns whether the node has not responded for so long that it gets no new calls. */
  public boolean isSilent(long now) {
    return isWaiting && now - since > silence;
  }

  /** Returns whether the node has not responded for so long that the link must close. */
  public boolean isDead(long now) {
    return isWaiting && now - deadAt() > 0;
  }

  /** Returns when a silent node is dead, unless a frame arrives first. */
  public long deadAt() {
    return since + 2 * silence + allowance;
  }

  /** Extends the deadlines for overdue and dead, but not for silent. */
  void setAllowance(long nanos) {
    allowance = nanos;
  }

  /** Returns the longest wait of a monitored link that has ended since the last call. */
  long takeLongestGap() {
    long gap = longestGap;
    longestGap = 0;
    return gap;
  }

  /** Sets the link's kind for one tick, and returns whether to send a heartbeat. */
  boolean tick(boolean monitored, long now) {
    boolean sends = monitored || isMonitored; // The last one replies to a recent probe.
    isMonitored = monitored;
    if (monitored) {
      await(now);
    }
    return sends;
  }

  /** Expects a frame from a node that has not sent one lately. Returns whether to ask for it. */
  boolean probe(long now) {
    return now - heard > silence / BEATS && await(now);
  }

  /**
   * Expects a frame, and counts the silence that another node has already observed. The node may
   * have died just after its last frame. Returns whether to ask for the next one.
   */
  boolean suspect(long now) {
    return await(now - overdue());
  }

  private boolean await(long from) {
    if (isWaiting) {
      return false;
    }
    isWaiting = true;
    since = from - heard > 0 ? from : heard;
    return true;
  }

  /** Returns whether two heartbeats in a row are missing. */
  boolean isOverdue(long now) {
    return isWaiting && now - since > overdue() + allowance;
  }

  private long overdue() {
    return 2 * silence / BEATS;
  }

  /** Returns whether this node expects a frame. */
  public boolean isWaiting() {
    return isWaiting;
  }
}
