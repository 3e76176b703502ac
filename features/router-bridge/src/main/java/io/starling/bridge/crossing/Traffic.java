package io.starling.bridge.crossing;

import io.starling.kit.report.LossCause;
import io.starling.kit.report.Losses;
import io.starling.kit.report.Subject;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Counts what has crossed in one direction, and what has not.
 *
 * <p>Threads: safe for all.
 */
public final class Traffic {

  private final LongAdder events = new LongAdder();
  private final LongAdder calls = new LongAdder();
  private final LongAdder deadLetters = new LongAdder();
  private final LongAdder lost = new LongAdder();
  private final Losses losses;
  private final Subject subject;
  private volatile @Nullable String lastLoss;

  public Traffic(Losses losses, Subject subject) {
    this.losses = losses;
    this.subject = subject;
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

  /** Counts events that did not arrive. */
  public void lost(LossCause cause, String topic, long number, String reason) {
    noteLoss(topic, number, reason);
    losses.count(subject, cause, number, topic);
  }

  /** Counts a durable event whose receiver lists exclude the bridge. */
  public void skipped(String topic) {
    losses.count(subject, BridgeLosses.NOT_LISTED, 1, topic);
  }

  /** Shows a loss in this node's status, without adding it to the cluster's counts. */
  public void noteLoss(String topic, long number, String reason) {
    lastLoss = topic + ": " + reason;
    lost.add(number);
  }

  public long events() {
    return events.sum();
  }

  public long calls() {
    return calls.sum();
  }

  public long deadLetters() {
    return deadLetters.sum();
  }

  public long lost() {
    return lost.sum();
  }

  /** Returns the counts for the status. */
  public Map<String, @Nullable Object> view() {
    Map<String, @Nullable Object> counts = new LinkedHashMap<>();
    counts.put("events", events());
    counts.put("calls", calls());
    counts.put("dead_letters", deadLetters());
    counts.put("lost", lost());
    counts.put("last_loss", lastLoss);
    return counts;
  }
}
