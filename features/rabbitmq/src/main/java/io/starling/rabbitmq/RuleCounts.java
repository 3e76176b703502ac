package io.starling.rabbitmq;

import io.starling.kit.history.BacklogGauge;
import io.starling.kit.job.Throughput;
import io.starling.kit.report.Losses;
import io.starling.kit.report.Subject;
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
final class RuleCounts {

  /** Errors can quote a message, and end up in alarms. */
  private static final int ERROR_MAX = 400;

  final LongAdder sent = new LongAdder();
  final LongAdder received = new LongAdder();
  final LongAdder deadLetters = new LongAdder();
  final LongAdder resent = new LongAdder();
  final BacklogGauge backlog = new BacklogGauge();
  private final Throughput throughput = new Throughput();
  private final Map<Skip, Long> skipped = new ConcurrentHashMap<>();
  private final Losses losses;
  private final Subject rule;
  private volatile @Nullable String lastError;

  RuleCounts(Losses losses, Subject rule) {
    this.losses = losses;
    this.rule = rule;
  }

  static String shorten(String error) {
    return error.length() <= ERROR_MAX ? error : error.substring(0, ERROR_MAX) + "...";
  }

  void skip(Skip cause) {
    skip(cause, 1);
  }

  void skip(Skip cause, long messages) {
    skipped.merge(cause, messages, Long::sum);
    losses.count(rule, cause.cause(), messages);
  }

  /** Returns the skipped messages and events by cause, including the causes that have none. */
  Map<String, Long> skipped() {
    Map<String, Long> all = new TreeMap<>();
    for (Skip cause : Skip.values()) {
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

  void sampleRate() {
    throughput.sample(sent.sum() + received.sum(), System.nanoTime());
  }

  /** Returns the messages per second, in both directions together. */
  double rate() {
    return throughput.perSecond(sent.sum() + received.sum(), System.nanoTime());
  }
}
