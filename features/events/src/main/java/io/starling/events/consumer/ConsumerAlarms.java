package io.starling.events.consumer;

import io.starling.events.consumer.Report.State;
import io.starling.kit.Condition;
import io.starling.kit.Condition.Severity;
import io.starling.kit.document.DocumentStore;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The alarms of consumers. Those about progress come from the node that runs the consumer. */
final class ConsumerAlarms {

  static final String PAUSED_BY_WORKER =
      "a worker has paused the consumer; see last_error, and then use consumer resume";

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
  private Map<String, String> find(BiFunction<Definition, State, @Nullable String> check) {
    Map<String, String> found = new TreeMap<>();
    for (DurableConsumer consumer : consumers.busy()) {
      Report latest = consumer.latest();
      Definition definition = consumer.definition();
      if (definition != null && latest != null && latest.node().equals(node)) {
        String text = check.apply(definition, latest.state());
        if (text != null) {
          found.put(consumer.id().toString(), text);
        }
      }
    }
    return found;
  }

  /** A consumer that is blocked before it has read any event raises the alarm at once. */
  private @Nullable String behind(Definition definition, State state) {
    if (definition.pause() == Definition.Pause.BY_WORKER) {
      return PAUSED_BY_WORKER;
    }
    long limit = System.currentTimeMillis() - settings.lateAfter().toMillis();
    boolean isBehind =
        state.behindSince() == 0 ? state.waits() != null : state.behindSince() < limit;
    if (!isBehind || definition.isPaused()) {
      return null;
    }
    if (state.waits() != null) {
      return "the consumer is blocked: " + state.waits();
    }
    String error = state.lastError();
    return error == null
        ? "events arrive faster than they are processed; start more workers, or set window or key"
        : "an event keeps failing with "
            + ErrorText.withoutMessage(error)
            + (definition.document().deadLetter() == null
                ? "; fix the worker, or set dead_letter"
                : "; see last_error in starling consumer get");
  }
}
