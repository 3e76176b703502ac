package io.starling.events.consumer.running;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a {@link Census} can be skipped. A census reads from all nodes, so in a large
 * cluster it rests while neither the consumer nor its histories change.
 *
 * <p>Events that expire by age change no revision. A resting census therefore still runs now and
 * then, at a rate that costs the same in every cluster.
 *
 * <p>Threads: one at a time.
 */
final class CensusRest {

  private static final Duration REST_PER_NODE = Duration.ofSeconds(30);

  private Census.@Nullable Input input;
  private List<OptionalLong> revisions = List.of();

  /** The complete counts since the last change. */
  private long counts;

  private long countedAt;

  /**
   * Returns whether a count is needed.
   *
   * @param currentRevisions of the histories that the census reads, taken before the count. An
   *     empty one is unknown, and counts as a change.
   */
  boolean isDue(
      Census.Input current, List<OptionalLong> currentRevisions, int nodes, long nowNanos) {
    boolean isUnknown = currentRevisions.contains(OptionalLong.empty());
    if (isUnknown || !current.equals(input) || !currentRevisions.equals(revisions)) {
      input = current;
      revisions = currentRevisions;
      counts = 0;
    }
    long needed = current.letters() == null ? 1 : Census.STEPS_BETWEEN_LETTER_SCANS;
    return counts < needed || nowNanos - countedAt >= REST_PER_NODE.toNanos() * nodes;
  }

  /** Records a count. One that has not reached the end of its history must continue. */
  void counted(boolean isComplete, long nowNanos) {
    counts = isComplete ? counts + 1 : 0;
    countedAt = nowNanos;
  }
}
