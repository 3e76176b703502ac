package io.starling.node.storage;

import io.starling.administration.DurableLoss;
import io.starling.kit.Condition;
import io.starling.kit.Feature;
import io.starling.kit.Metric;
import io.starling.kit.Metrics;
import io.starling.kit.report.LossCause;
import io.starling.kit.report.Losses;
import io.starling.kit.report.Losses.Count;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Derives the metric, the alarm and the entries of {@code why dropped} from the loss counts. */
public record LossReports(Losses losses, InstantSource clock) implements Feature {

  static final Metrics METRICS = new Metrics("starling");
  public static final Metric LOST =
      METRICS.counter(
          "lost.messages",
          "Messages that were dropped, refused, skipped or expired, by the cause that starling why"
              + " dropped shows.",
          "kind",
          "realm",
          "cause");

  /**
   * The cause for a removed member of which no node knows whether it had newer data. It raises no
   * alarm, because the alarm states that messages were lost.
   */
  public static final LossCause POSSIBLY_LOST =
      LossCause.durable(
          "possibly_lost",
          "a node was removed, and no node knows whether it had newer data; this counts as 1",
          "if its disk still exists, start that node with node.rejoin");

  private static final Duration SAVE_DELAY = Duration.ofSeconds(1);
  private static final Duration ALARM_TIME = Duration.ofHours(1);

  /** Loads the loss counts of a node. */
  static Losses open(String node, Administration administration) {
    return new Losses(
        node,
        administration.secrets(),
        realm -> administration.directory().realm(realm) != null,
        InstantSource.system(),
        save -> Thread.ofVirtual().name("starling-losses").start(() -> afterDelay(save)));
  }

  private static void afterDelay(Runnable save) {
    try {
      Thread.sleep(SAVE_DELAY);
      save.run();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public List<Measure> measures() {
    List<Measure> all = new ArrayList<>();
    losses
        .sinceStart()
        .forEach(
            (series, messages) ->
                all.add(LOST.of(messages, series.kind(), series.realm().text(), series.cause())));
    return all;
  }

  /** Returns the durable events that were lost, in the whole cluster. */
  public static List<DurableLoss> durable(Losses losses) {
    return losses.all().stream().map(LossReports::total).toList();
  }

  /** Returns the messages that jobs have skipped on purpose, in the whole cluster. */
  public static List<DurableLoss> skipped(Losses losses) {
    return losses.skips().stream().map(LossReports::total).toList();
  }

  private static DurableLoss total(Count count) {
    return new DurableLoss(
        count.subject().realm(),
        count.latestTopic() == null ? null : Uri.of(count.latestTopic()),
        count.node(),
        count.subject().label(),
        count.cause().label(),
        count.cause().text(),
        count.cause().remedy(),
        count.latestMillis(),
        count.messages());
  }

  @Override
  public List<Condition> conditions() {
    return List.of(new Condition("durable_data_lost", Condition.Severity.CRITICAL, this::recent));
  }

  /** Every node raises the alarm, so it outlives the node that counted the loss. */
  private Map<String, String> recent() {
    long since = clock.millis() - ALARM_TIME.toMillis();
    Map<String, String> recent = new TreeMap<>();
    losses.all().stream()
        .filter(count -> count.cause().isDurable() && count.latestMillis() > since)
        .filter(count -> !count.cause().label().equals(POSSIBLY_LOST.label()))
        .sorted(Comparator.comparingLong(Count::latestMillis))
        .forEach(count -> recent.put(count.subject().toString(), text(count)));
    return recent;
  }

  private String text(Count latest) {
    return latest.subject()
        + " has lost durable messages ("
        + losses.byCause(latest.subject()).get(latest.cause().label())
        + " with the cause "
        + latest.cause().label()
        + "): "
        + latest.cause().text()
        + "; "
        + latest.cause().remedy()
        + (latest.latestTopic() == null ? "" : ". The latest topic is " + latest.latestTopic())
        + ". This alarm ends an hour after the latest loss, even if the data is recovered";
  }

  @Override
  public void realmRemoved(Uri realm) {
    losses.realmRemoved(realm);
  }

  @Override
  public void closeStorage() {
    losses.close();
  }
}
