package io.starling.events.consumer;

import io.starling.router.Router;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.NamedPublications.Name;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.CallOutcome.Failure;
import io.starling.router.port.IngressEvent;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The procedure that does the events of a consumer, and the topic of those that it cannot do.
 *
 * <p>Threads: one at a time.
 */
final class Handler {

  /** The keyword argument of a dead letter that says what it is. */
  private static final String DEAD_LETTER = "dead_letter";

  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private final Definition definition;
  private final Router router;

  Handler(Definition definition, Router router) {
    this.definition = definition;
    this.router = router;
  }

  /** Calls the procedure with an event. */
  void call(Delivery delivery, Consumer<CallOutcome> then) {
    ConsumerDocument document = definition.document();
    KeptEvent event = delivery.event().event();
    String keyword = document.detailsArg();
    router.call(
        definition.realm(),
        document.procedure(),
        keyword == null
            ? event.payload()
            : KeywordAppender.append(event.payload(), keyword, details(delivery)),
        document.timeout(),
        then);
  }

  private static Map<String, Object> details(Delivery delivery) {
    KeptEvent event = delivery.event().event();
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("publication", event.id());
    details.put("topic", event.topic());
    details.put("time", Instant.ofEpochMilli(delivery.event().unixMillis()).toString());
    details.put("attempt", delivery.attempts() + 1);
    Name name = event.name();
    if (name != null) {
      details.put("x_id", name.text());
    }
    return details;
  }

  /**
   * Publishes an event that was tried often enough as a dead letter.
   *
   * @param then takes why that was not possible, or null
   */
  void giveUp(Delivery delivery, Failure failure, Consumer<@Nullable String> then) {
    Map<String, Object> reason = details(delivery);
    reason.put("consumer", definition.name());
    reason.put("error", ErrorText.shorten(failure.error().text()));
    reason.put("message", ErrorText.shorten(failure.text()));
    Uri topic = Objects.requireNonNull(definition.document().deadLetter());
    router.publish(
        definition.realm(),
        definition.name().hashCode(),
        List.of(
            new IngressEvent(
                topic,
                KeywordAppender.append(delivery.event().event().payload(), DEAD_LETTER, reason),
                PublishOptions.DEFAULT.withAcknowledge(true))),
        PATIENCE,
        refused -> {
          Uri error = refused.getFirst();
          then.accept(
              error == null ? null : error + ": cannot publish the dead letter to " + topic);
        });
  }
}
