package io.starling.events.consumer.running;

import io.starling.events.consumer.definition.Decisions;
import io.starling.events.consumer.definition.Definition;
import io.starling.events.consumer.progress.Acknowledged;
import io.starling.events.consumer.progress.EventSet;
import io.starling.events.consumer.progress.FullName;
import io.starling.events.consumer.progress.Letters;
import io.starling.events.consumer.progress.Report;
import io.starling.wamp.uri.Uri;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored state of one consumer: its definition, the reports of its owners, and the decisions of
 * operators. Every node has it.
 *
 * <p>Threads: safe for all.
 */
public final class DurableConsumer {

  private final FullName id;
  private final Map<String, Report> reports = new ConcurrentHashMap<>();
  private final Map<String, Decisions> decisions = new ConcurrentHashMap<>();
  private final LocalConsumer local;
  private volatile @Nullable Definition definition;

  /** Creates a consumer's state on the named node. */
  DurableConsumer(FullName id, String node) {
    this.id = id;
    this.local = new LocalConsumer(this, node);
  }

  FullName id() {
    return id;
  }

  /** Returns null if the consumer is deleted. */
  public @Nullable Definition definition() {
    return definition;
  }

  void define(@Nullable Definition said) {
    definition = said;
  }

  /** Returns the reports by node. */
  Map<String, Report> reports() {
    return reports;
  }

  /** Returns the decisions by node. */
  Map<String, Decisions> decisions() {
    return decisions;
  }

  /** Returns this node's own work on the consumer. */
  public LocalConsumer local() {
    return local;
  }

  /** Returns whether nothing is left of the consumer. */
  boolean isGone() {
    return definition == null
        && local.dispatch() == null
        && reports.isEmpty()
        && decisions.isEmpty();
  }

  /** Returns the report of the latest owner; null if no node has reported. */
  public @Nullable Report latest() {
    Definition said = definition;
    return reports.values().stream()
        .filter(report -> said != null && report.made() == said.made())
        .max(
            Comparator.comparingLong(Report::epoch)
                .thenComparing(report -> !report.hasLeft())
                .thenComparing(Report::node))
        .orElse(null);
  }

  /** Returns the saved progress, without decisions; null if there is none. */
  @Nullable Acknowledged reported(Definition said) {
    return reports.values().stream()
        .filter(report -> report.made() == said.made())
        .map(Report::acknowledged)
        .reduce(Acknowledged::merged)
        .orElse(null);
  }

  /** Returns the latest progress that this node knows; null if the start is not resolved yet. */
  @Nullable Acknowledged processed(Definition said) {
    Dispatch present = local.dispatch();
    Acknowledged unsaved =
        present == null || present.definition().made() != said.made()
            ? null
            : present.acknowledged();
    return Stream.of(said.initialProgress(), reported(said), unsaved)
        .filter(Objects::nonNull)
        .reduce(Acknowledged::merged)
        .map(done -> done.without(skipped(said.made(), done)))
        .orElse(null);
  }

  /** Returns the number of the latest request to retry now; 0 if there was none. */
  long retryRequest() {
    return decisions.values().stream().mapToLong(Decisions::retryRequest).max().orElse(0);
  }

  /** Returns the number of the latest such request that any owner has carried out. */
  long retryRequestDone() {
    return reports.values().stream().mapToLong(Report::retryRequest).max().orElse(0);
  }

  /** Returns the events of a progress that operators have skipped. */
  EventSet skipped(long made, Acknowledged done) {
    EventSet all = new EventSet();
    decisions.values().forEach(each -> all.addAll(each.skippedIn(made, done)));
    return all;
  }

  /**
   * Returns the saved progress in the dead-letter topic; null if the consumer has no such topic.
   */
  @Nullable Letters letters(Definition said) {
    Uri topic = said.document().deadLetter();
    if (topic == null) {
      return null;
    }
    return Stream.concat(
            reports.values().stream().map(Report::letters),
            decisions.values().stream().map(Decisions::letters))
        .reduce(Letters.after(topic, said.lettersStart()), Letters::merged);
  }
}
