package io.starling.events.consumer;

import io.starling.router.history.api.PlacedEvent;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.NamedPublications.Name;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.Uri;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Map;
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
record DeadLetter(
    PlacedEvent stored, Map<?, ?> reason, long publication, Uri topic, long publishedMillis) {

  static final String KEYWORD = "dead_letter";

  /** Returns null if the event is not a dead letter, which anybody can publish to the topic. */
  static @Nullable DeadLetter read(PlacedEvent stored) {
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

  boolean isOf(String consumer) {
    return consumer.equals(reason.get("consumer"));
  }

  /** Returns the failed event, under the dead letter's number. */
  PlacedEvent original() {
    KeptEvent letter = stored.event();
    Payload payload = LastKeyword.remove(letter.payload(), KEYWORD);
    Name id = reason.get("x_id") instanceof String text ? new Name("", topic, text) : null;
    return new PlacedEvent(
        stored.sequence(),
        stored.number(),
        publishedMillis,
        new KeptEvent(
            publication,
            topic,
            0,
            false,
            Receivers.ALL,
            null,
            -1,
            null,
            letter.attributes(),
            payload,
            id));
  }
}
