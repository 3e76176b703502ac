package io.starling.kit.rule;

import io.starling.kit.history.BacklogGauge;
import io.starling.kit.job.Throughput;
import io.starling.kit.report.LossCause;
import io.starling.kit.report.Losses;
import io.starling.kit.report.Subject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * What a node counts for one rule, across pauses and edits.
 *
 * <p>Threads: safe for all.
 */
public final class RuleCounts {

  /** Errors can quote a message, and end up in alarms. */
  private static final int ERROR_MAX = 400;

  final LongAdder sent = new LongAdder();
  final LongAdder received = new LongAdder();
  final LongAdder deadLetters = new LongAdder();
  final LongAdder resent = new LongAdder();
  final BacklogGauge backlog = new BacklogGauge();
  private final Throughput throughput = new Throughput();
  private final List<LossCause> skips;
  private final Map<LossCause, Long> skipped = new ConcurrentHashMap<>();
  private final Losses losses;
  private final Subject rule;
  private volatile @Nullable String lastError;

  RuleCounts(Losses losses, Subject rule, List<LossCause> skips) {
    this.skips = skips;
    this.losses = losses;
    this.rule = rule;
  }

  /** Cuts an error to a length that suits a status or an alarm. */
  public static String shorten(String error) {
    return error.length() <= ERROR_MAX ? error : error.substring(0, ERROR_MAX) + "...";
  }

  /** Counts a message that was published as an event. */
  public void countReceived() {
    received.increment();
  }

  /** Counts a message that was published to a dead-letter topic. */
  public void countDeadLetter(String error) {
    deadLetters.increment();
    failed(error);
  }

  /** Counts a message that the broker has refused, and that is sent again. */
  public void countResent() {
    resent.increment();
  }

  /** Counts messages that the rule has skipped on purpose. */
  public void skip(LossCause cause, long messages) {
    skipped.merge(cause, messages, Long::sum);
    losses.count(rule, cause, messages);
  }

  /** Returns the skipped messages and events by cause, including the causes that have none. */
  Map<String, Long> skipped() {
    Map<String, Long> all = new TreeMap<>();
    for (LossCause cause : skips) {
      all.put(cause.label(), skipped.getOrDefault(cause, 0L));
    }
    return all;
  }

  /** Notes why a message was lost, rejected or dead-lettered. */
  void failed(String error) {
    lastError = shorten(error);
  }

  @Nullable String lastError() {
    return lastError;
  }

  /** Updates the rate. A job calls it at each tick. */
  public void sampleRate() {
    throughput.sample(sent.sum() + received.sum(), System.nanoTime());
  }

  /** Returns the messages per second, in both directions together. */
  double rate() {
    return throughput.perSecond(sent.sum() + received.sum(), System.nanoTime());
  }
}
