package io.starling.kit.rule;

import io.starling.kit.Feature.Measure;
import io.starling.kit.Metric;
import io.starling.kit.Metrics;
import io.starling.kit.history.BacklogMetrics;
import io.starling.kit.history.Pending;
import io.starling.kit.report.Status;
import io.starling.kit.report.Subject;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The metrics that every rule has. */
public final class RuleMetrics {

  private static final String[] RULE = {"rule", "realm"};

  private final Metrics declared;
  private final Metric up;
  private final Metric sent;
  private final Metric received;
  private final Metric deadLetters;
  private final Metric resent;
  private final Metric skipped;
  private final Metric inFlight;
  private final BacklogMetrics backlog;

  /**
   * Declares the metrics.
   *
   * @param broker names the broker within a sentence
   * @param confirms what the broker has done with a message that counts as sent
   */
  public RuleMetrics(Metrics metrics, String broker, String confirms) {
    this.declared = metrics;
    this.up = metrics.gauge("up", "1 if all entries of a running rule work, otherwise 0.", RULE);
    this.sent = metrics.counter("sent", "Messages that " + broker + " has " + confirms + ".", RULE);
    this.received = metrics.counter("received", "Messages that were published as events.", RULE);
    this.deadLetters =
        metrics.counter("dead.letters", "Events that were published to a dead-letter topic.", RULE);
    this.resent =
        metrics.counter(
            "resent", "Messages that " + broker + " refused, and that are sent again.", RULE);
    this.skipped =
        metrics.counter(
            "skipped",
            "Messages and events that were skipped on purpose.",
            "rule",
            "realm",
            "cause");
    this.inFlight =
        metrics.gauge(
            "in.flight", "Messages in either direction that are not acknowledged yet.", RULE);
    this.backlog = BacklogMetrics.declare(metrics, "Durable events that are not sent yet.", RULE);
  }

  /** Returns the declarations, for the feature's provider. */
  public Metrics declared() {
    return declared;
  }

  /** Returns the values of one rule; {@code job} is null unless it is running. */
  List<Measure> of(Subject rule, RuleCounts counts, Pending pending, @Nullable BrokerRuleJob job) {
    String[] labels = {rule.name(), rule.realm().text()};
    List<Measure> all = new ArrayList<>();
    all.add(sent.of(counts.sent.sum(), labels));
    all.add(received.of(counts.received.sum(), labels));
    all.add(deadLetters.of(counts.deadLetters.sum(), labels));
    all.add(resent.of(counts.resent.sum(), labels));
    counts
        .skipped()
        .forEach(
            (cause, count) -> all.add(skipped.of(count, rule.name(), rule.realm().text(), cause)));
    all.addAll(backlog.of(pending, labels));
    if (job != null) {
      all.add(up.of(job.status().state() == Status.State.BLOCKED ? 0 : 1, labels));
      all.add(inFlight.of(job.inFlight(), labels));
    }
    return all;
  }
}
