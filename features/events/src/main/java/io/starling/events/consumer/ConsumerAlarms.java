package io.starling.events.consumer;

import io.starling.events.consumer.definition.Definition;
import io.starling.events.consumer.progress.Report;
import io.starling.events.consumer.progress.Report.State;
import io.starling.events.consumer.running.Consumers;
import io.starling.events.consumer.running.DurableConsumer;
import io.starling.events.consumer.running.Snapshot;
import io.starling.kit.Condition;
import io.starling.kit.Condition.Severity;
import io.starling.kit.attempt.ErrorText;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.report.Evidence;
import io.starling.kit.report.Status;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The alarms of consumers. Those about progress come from the node that runs the consumer. */
final class ConsumerAlarms {

  private final Consumers consumers;
  private final DocumentStore<Definition> documents;
  private final String node;
  private final ConsumerSettings settings;

  ConsumerAlarms(
      Consumers consumers,
      DocumentStore<Definition> documents,
      String node,
      ConsumerSettings settings) {
    this.consumers = consumers;
    this.documents = documents;
    this.node = node;
    this.settings = settings;
  }

  List<Condition> conditions() {
    return List.of(
        new Condition("consumer_behind", Severity.WARNING, () -> find(this::behind)),
        new Condition(
            "consumer_dead_letters", Severity.WARNING, () -> find(ConsumerAlarms::deadLetters)),
        new Condition("consumer_misconfigured", Severity.WARNING, this::misconfigured));
  }

  private Map<String, String> misconfigured() {
    Map<String, String> found = new TreeMap<>();
    consumers.definitions().mistakes().forEach((id, mistake) -> found.put(id.toString(), mistake));
    documents
        .problems()
        .forEach((id, problem) -> found.put(id.id() + " in " + id.realm(), problem));
    return found;
  }

  /** Returns the alarm text of each consumer for which the check returns one. */
  private Map<String, String> find(BiFunction<Definition, Snapshot, @Nullable String> check) {
    Map<String, String> found = new TreeMap<>();
    for (DurableConsumer consumer : consumers.busy()) {
      Report latest = consumer.latest();
      Definition definition = consumer.definition();
      if (definition != null && latest != null && latest.node().equals(node)) {
        String text = check.apply(definition, Snapshot.saved(consumer, definition));
        if (text != null) {
          found.put(subject(definition), text);
        }
      }
    }
    return found;
  }

  private static String subject(Definition definition) {
    return definition.webhook() == null
        ? definition.id().toString()
        : definition.subject().toString();
  }

  static String pausedByWorker(Definition definition) {
    return definition.webhook() == null
        ? ("a worker has paused the consumer; see last_error in '" + definition.command("get"))
            + ("', and then run '" + definition.command("resume") + "'")
        : definition.label()
            + " has paused itself; see its last error, and then run "
            + definition.command("resume");
  }

  private static @Nullable String deadLetters(Definition definition, Snapshot numbers) {
    return numbers.deadLetters() == 0
        ? null
        : numbers.deadLetters()
            + (numbers.deadLetters() == 1 ? " dead letter" : " dead letters")
            + "; see "
            + definition.command("dead-letters list");
  }

  /** Returns a consumer's state for {@code starling status}. */
  static Status status(Definition definition, Snapshot numbers) {
    Evidence evidence =
        new Evidence()
            .paused(definition.pause() == Definition.Pause.BY_OPERATOR)
            .obstacle(definition.isPaused() ? pausedByWorker(definition) : numbers.state().waits())
            .note(Objects.requireNonNullElse(deadLetters(definition, numbers), ""));
    if (numbers.rate() > 0) {
      evidence.completed(Duration.ZERO);
    }
    if (numbers.retrying() > 0) {
      evidence.retrying("events are waiting for a retry; see the last error");
    }
    if (numbers.oldestMillis() != 0 && numbers.inFlight() == 0) {
      evidence.waiting(Duration.ofSeconds(numbers.oldestSeconds()), "no worker has taken an event");
    }
    return evidence.items(numbers.inFlight()).statusOf(definition.subject());
  }

  /** A consumer that is blocked before it has read any event raises the alarm at once. */
  private @Nullable String behind(Definition definition, Snapshot numbers) {
    State state = numbers.state();
    if (definition.pause() == Definition.Pause.BY_WORKER) {
      return pausedByWorker(definition);
    }
    long limit = System.currentTimeMillis() - settings.lateAfter().toMillis();
    boolean isBehind =
        numbers.oldestMillis() == 0 ? state.waits() != null : numbers.oldestMillis() < limit;
    if (!isBehind || definition.isPaused()) {
      return null;
    }
    if (state.waits() != null) {
      return (definition.webhook() == null ? "the consumer" : definition.label())
          + " is blocked: "
          + state.waits();
    }
    String error = state.lastError();
    if (definition.webhook() != null) {
      return definition.label()
          + (error == null
              ? " gets events faster than its receiver takes them; set --key to send them"
                  + " concurrently"
              : " cannot deliver an event; see " + definition.command("attempts"));
    }
    return error == null
        ? "events arrive faster than they are processed; start more workers, or set 'window' or"
            + " 'key' to process events concurrently"
        : "an event keeps failing with "
            + ErrorText.withoutMessage(error)
            + (definition.document().deadLetter() == null
                ? "; fix the worker, or set dead_letter"
                : "; see last_error in '" + definition.command("get") + "'");
  }
}
