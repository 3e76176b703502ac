package io.starling.events.consumer.deadletter;

import io.starling.kit.delivery.LastKeyword;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.NamedPublications.Name;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.serializer.ValueBound;
import io.starling.wamp.uri.Uri;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An event of a dead-letter topic: the failed event's payload, with one more keyword argument that
 * describes the event and its failure.
 *
 * @param stored the dead letter as its history has it
 * @param reason the value of the keyword argument
 * @param publication the failed event's publication id
 * @param publishedMillis when the failed event was published
 */
public record DeadLetter(
    PlacedEvent stored, Map<?, ?> reason, long publication, Uri topic, long publishedMillis) {

  public static final String KEYWORD = "dead_letter";

  private static final String TOO_LARGE = "(larger than 4 KiB; use starling history read)";
  private static final String HIDDEN = "(addressed to other receivers)";

  /** The shape of {@link #view}. */
  public static final String SHAPE =
      """
      DeadLetter {
        publication: integer, dead_letter_publication: integer, failed_at: instant, topic: string,
        time: instant, x_id: string | null, attempt: integer, error: string | null,
        message: string | null, ...Payload
      }
      """;

  /** Returns null if the event is not a dead letter; any client may publish to the topic. */
  public static @Nullable DeadLetter read(PlacedEvent stored) {
    if (LastKeyword.value(stored.event().payload(), KEYWORD) instanceof Map<?, ?> reason
        && reason.get("publication") instanceof Long publication
        && reason.get("topic") instanceof String topic
        && reason.get("time") instanceof String time) {
      try {
        return new DeadLetter(
            stored, reason, publication, Uri.of(topic), Instant.parse(time).toEpochMilli());
      } catch (DateTimeException | ArithmeticException | IllegalArgumentException invalid) {
        return null;
      }
    }
    return null;
  }

  public boolean isOf(String consumer) {
    return consumer.equals(reason.get("consumer"));
  }

  /** Returns the dead letter without a payload that exceeds a number of bytes. */
  public DeadLetter withoutPayloadAbove(long bytesMax) {
    KeptEvent event = stored.event();
    if (event.bytes() - reason.toString().length() <= bytesMax) {
      return this;
    }
    return replaced(TOO_LARGE, reason);
  }

  /** Returns the dead letter without the payload, and without the fields that can quote it. */
  public DeadLetter withoutContent() {
    Map<?, ?> harmless = new HashMap<>(reason);
    harmless.keySet().removeAll(Set.of("message", "x_id"));
    return replaced(HIDDEN, harmless);
  }

  private DeadLetter replaced(String argument, Map<?, ?> otherReason) {
    KeptEvent event = stored.event();
    KeptEvent empty = eventWith(event.id(), event.topic(), Payload.of(argument), null);
    return new DeadLetter(
        new PlacedEvent(stored.sequence(), stored.number(), stored.unixMillis(), empty),
        otherReason,
        publication,
        topic,
        publishedMillis);
  }

  /** Returns a row for {@code dead-letters list}. The payload must be small. */
  public Map<String, @Nullable Object> view() {
    Map<String, @Nullable Object> view = new LinkedHashMap<>();
    view.put("publication", publication);
    view.put("dead_letter_publication", stored.event().id());
    view.put("failed_at", Instant.ofEpochMilli(stored.unixMillis()).toString());
    for (String field : List.of("topic", "time", "x_id", "attempt", "error", "message")) {
      view.put(field, reason.get(field));
    }
    Payload payload = original().event().payload();
    PayloadReader reader = new PayloadReader(Serializers.NESTING_LIMIT);
    try {
      view.put("args", reader.args(payload, new ValueBound()));
      view.put("kwargs", reader.kwargs(payload, new ValueBound()));
    } catch (ProtocolViolation unreadable) {
      view.put("args", List.of("(unreadable: " + unreadable.text() + ")"));
    }
    return view;
  }

  /** Returns the failed event, under the dead letter's number. */
  public PlacedEvent original() {
    KeptEvent letter = stored.event();
    Payload payload = LastKeyword.remove(letter.payload(), KEYWORD);
    Name id = reason.get("x_id") instanceof String text ? new Name("", topic, text) : null;
    return new PlacedEvent(
        stored.sequence(),
        stored.number(),
        publishedMillis,
        eventWith(publication, topic, payload, id));
  }

  /** Keeps the receiver lists, and the attributes, which carry the trace context. */
  private KeptEvent eventWith(long id, Uri eventTopic, Payload payload, @Nullable Name name) {
    KeptEvent letter = stored.event();
    return new KeptEvent(
        id,
        eventTopic,
        0,
        false,
        letter.receivers(),
        null,
        -1,
        null,
        letter.attributes(),
        payload,
        name,
        letter.addressedMillis());
  }
}
