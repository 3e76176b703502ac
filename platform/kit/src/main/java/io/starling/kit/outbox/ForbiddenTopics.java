package io.starling.kit.outbox;

import io.starling.kit.history.Durability;
import io.starling.kit.report.LossCause;
import io.starling.wamp.uri.MatchPolicy;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.LongSupplier;

/**
 * The topics of one bridge entry that its receiver forbids. An entry that is durable only by
 * default skips a topic that has been forbidden for 15 seconds, if the receiver has accepted
 * another topic since. A {@link TopicDetour} applies this to an outbox.
 *
 * <p>Threads: safe for all.
 */
public final class ForbiddenTopics {

  /** The loss cause of skipped events. */
  public static final LossCause CAUSE =
      LossCause.durable(
          "forbidden",
          "the other side forbids a topic and accepts others, so that topic's events were passed"
              + " over. They stay in their history",
          "permit the topic there, or narrow the entry");

  private static final long PATIENCE_NANOS = Duration.ofSeconds(15).toNanos();

  /** More than an outbox holds, so that no topic is evicted while its event waits. */
  private static final int TOPICS_MAX = 4096;

  /** What to do with an event whose topic is forbidden. */
  public enum Verdict {
    WAIT,
    /** Only an event of another topic can show whether the receiver forbids all of them. */
    TRY_OTHERS,
    PASS_OVER
  }

  private record FirstRefusal(long nanos, long overtakingsBefore) {}

  private final boolean isEnabled;
  private final LongSupplier nanoTime;

  /** In order of the latest refusal, oldest first. */
  private final SequencedMap<String, FirstRefusal> topics = new LinkedHashMap<>(0, 0.75f, true);

  private long overtakings;
  private boolean wasRefusingAll;

  private ForbiddenTopics(boolean isEnabled, LongSupplier nanoTime) {
    this.isEnabled = isEnabled;
    this.nanoTime = nanoTime;
  }

  /** Returns an instance for an entry that has no setting for refused events. */
  public static ForbiddenTopics of(
      Durability durability, MatchPolicy match, LongSupplier nanoTime) {
    return new ForbiddenTopics(
        durability == Durability.DURABLE_BY_DEFAULT && match != MatchPolicy.EXACT, nanoTime);
  }

  /** Returns an instance that never skips a topic. */
  public static ForbiddenTopics none() {
    return new ForbiddenTopics(false, () -> 0);
  }

  synchronized Verdict refused(String topic) {
    if (!isEnabled) {
      return Verdict.WAIT;
    }
    FirstRefusal first = topics.computeIfAbsent(topic, _ -> now());
    if (topics.size() > TOPICS_MAX) {
      topics.pollFirstEntry();
    }
    return verdict(first);
  }

  private FirstRefusal now() {
    return new FirstRefusal(nanoTime.getAsLong(), overtakings);
  }

  private Verdict verdict(FirstRefusal first) {
    if (nanoTime.getAsLong() - first.nanos < PATIENCE_NANOS) {
      return Verdict.WAIT;
    }
    return overtakings > first.overtakingsBefore ? Verdict.PASS_OVER : Verdict.TRY_OTHERS;
  }

  /** Notes that the receiver has refused every topic that was tried. */
  synchronized void refusedAll() {
    wasRefusingAll = true;
  }

  /**
   * Notes an accepted event. It is evidence about other topics only if it has overtaken a refused
   * event, because the reply to an earlier event can precede a change of the grants.
   */
  synchronized void accepted(String topic, boolean hasOvertaken) {
    topics.remove(topic);
    if (wasRefusingAll) { // An operator who restores the grants one by one needs some time.
      wasRefusingAll = false;
      topics.replaceAll((_, _) -> now());
    }
    overtakings += hasOvertaken ? 1 : 0;
  }

  /** Returns whether a topic's event is skipped if the receiver refuses it again. */
  public synchronized boolean isPassedOver(String topic) {
    FirstRefusal first = topics.get(topic);
    return first != null && verdict(first) == Verdict.PASS_OVER;
  }
}
