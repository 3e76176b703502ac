package io.starling.events.consumer.running;

import io.starling.events.consumer.deadletter.DeadLetter;
import io.starling.events.consumer.definition.ConsumerDocument;
import io.starling.events.consumer.definition.CreatorRights;
import io.starling.events.consumer.definition.Definition;
import io.starling.events.consumer.window.Delivery;
import io.starling.events.consumer.window.EventRef;
import io.starling.kit.attempt.ErrorText;
import io.starling.kit.delivery.LastKeyword;
import io.starling.router.Router;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.NamedPublications.Name;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.CallOutcome.Failure;
import io.starling.router.port.CallRequest;
import io.starling.router.port.IngressEvent;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.TraceContext;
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
 * Calls a consumer's procedure, and publishes its dead letters.
 *
 * <p>Threads: one at a time.
 */
final class Handler {

  private static final Duration PATIENCE = Duration.ofSeconds(10);

  /** A worker that never answers blocks a key for this many timeouts, or {@link #GRACE_MIN}. */
  private static final int GRACE_TIMEOUTS = 10;

  private static final Duration GRACE_MIN = Duration.ofMinutes(5);

  private static final CallOptions OPTIONS = CallOptions.DEFAULT.withReceiveProgress(true);

  private final Definition definition;
  private final Surroundings surroundings;
  private final Router router;
  private final CreatorRights rights;

  Handler(Definition definition, Surroundings surroundings) {
    this.definition = definition;
    this.surroundings = surroundings;
    this.router = surroundings.router();
    this.rights = surroundings.rightsOf(definition);
  }

  /**
   * Calls the procedure with an event.
   *
   * @param mayBeLast whether the call should wait for a detached worker, instead of failing
   * @param onOverdue runs if the call times out and its key must wait for the outcome
   */
  void call(Delivery delivery, boolean mayBeLast, Runnable onOverdue, Consumer<CallOutcome> then) {
    ConsumerDocument document = definition.document();
    KeptEvent event = delivery.event().event();
    String keyword = document.detailsArg();
    Payload payload =
        keyword == null
            ? event.payload()
            : LastKeyword.append(event.payload(), keyword, details(delivery));
    Map<String, Object> attributes = new LinkedHashMap<>(traceOf(event));
    attributes.put(CallRequest.CALLER_RETRIES, !mayBeLast);
    CallOptions options = OPTIONS.withAttributes(attributes);
    router
        .client()
        .call(
            definition.realm(),
            new CallRequest(
                document.procedure(),
                options,
                payload,
                document.timeout(),
                grace(delivery),
                onOverdue,
                rights.isAdministrator() ? keyword : null),
            then);
  }

  private Duration grace(Delivery delivery) {
    if (delivery.ref().key() == EventRef.UNORDERED) {
      return Duration.ZERO;
    }
    Duration grace = definition.document().timeout().multipliedBy(GRACE_TIMEOUTS);
    return grace.compareTo(GRACE_MIN) < 0 ? GRACE_MIN : grace;
  }

  /** Returns the attributes that continue the publisher's trace. */
  private static Map<String, Object> traceOf(KeptEvent event) {
    TraceContext trace = TraceContext.of(event.attributes());
    return trace == null ? Map.of() : trace.addedTo(Map.of());
  }

  private static Map<String, Object> details(Delivery delivery) {
    KeptEvent event = delivery.event().event();
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("publication", event.id());
    details.put("topic", event.topic().text());
    details.put("time", Instant.ofEpochMilli(delivery.event().unixMillis()).toString());
    details.put("attempt", delivery.retry().attempts() + 1);
    Name name = event.name();
    if (name != null) {
      details.put("x_id", name.text());
    }
    return details;
  }

  /**
   * Publishes an event that was tried often enough as a dead letter, for the same receivers.
   *
   * @param then takes the error, or null once the dead letter is stored
   */
  void giveUp(Delivery delivery, Failure failure, Consumer<@Nullable Uri> then) {
    Map<String, Object> reason = details(delivery);
    reason.put("consumer", definition.name());
    reason.put("error", ErrorText.shorten(failure.error().text()));
    reason.put("message", ErrorText.shorten(failure.text()));
    Uri topic = Objects.requireNonNull(definition.document().deadLetter());
    KeptEvent event = delivery.event().event();
    router
        .client()
        .publish(
            definition.realm(),
            () -> surroundings.hasPositionOf(definition),
            definition.name().hashCode(),
            List.of(
                new IngressEvent(
                    topic,
                    LastKeyword.shadow(event.payload(), DeadLetter.KEYWORD, reason),
                    PublishOptions.DEFAULT
                        .withAcknowledge(true)
                        .withReceivers(rights.receiversOf(event))
                        .withAttributes(traceOf(event)))),
            PATIENCE,
            errors -> then.accept(errors.getFirst()));
  }
}
