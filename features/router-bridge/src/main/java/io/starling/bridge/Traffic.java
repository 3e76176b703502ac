package io.starling.bridge;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Counts what has crossed in one direction, and what has not.
 *
 * <p>Threads: safe for all.
 */
final class Traffic {

  private final LongAdder events = new LongAdder();
  private final LongAdder calls = new LongAdder();
  private final LongAdder deadLetters = new LongAdder();
  private final Map<LossCause, Long> lost = new ConcurrentHashMap<>();
  private final ObjLongConsumer<String> durableLosses;
  private volatile @Nullable String lastLoss;

  /**
   * Starts at zero.
   *
   * @param durableLosses receives the description and number of lost durable events
   */
  Traffic(ObjLongConsumer<String> durableLosses) {
    this.durableLosses = durableLosses;
  }

  /** Counts an event that has arrived. */
  void event() {
    events.increment();
  }

  /** Counts a call that was forwarded. */
  void call() {
    calls.increment();
  }

  /** Counts a durable event that was published to a dead-letter topic. */
  void deadLetter() {
    deadLetters.increment();
  }

  /** Counts live events that did not arrive. */
  void lost(LossCause cause, String topic, long number, String reason) {
    lastLoss = topic + ": " + reason;
    lost.merge(cause, number, Long::sum);
  }

  /** Counts durable events that did not arrive, which raises an alarm. */
  void lostDurable(LossCause cause, String topic, long number, String reason) {
    durableLosses.accept(topic + ": " + reason, number);
    lost(cause, topic, number, reason);
  }

  long events() {
    return events.sum();
  }

  long calls() {
    return calls.sum();
  }

  long deadLetters() {
    return deadLetters.sum();
  }

  long lost() {
    return lost.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Returns the number of lost events by the label of their cause. */
  Map<String, Long> lostByCause() {
    Map<String, Long> byLabel = new TreeMap<>();
    lost.forEach((cause, number) -> byLabel.put(cause.label(), number));
    return byLabel;
  }

  /** Returns the topic and reason of the latest loss; null if there was none. */
  @Nullable String lastLoss() {
    return lastLoss;
  }
}
