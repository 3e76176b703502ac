package io.starling.rabbitmq;

import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A message in either direction. Properties and headers have the types of WAMP's values.
 *
 * @param properties by the names in {@link #TEXT_PROPERTIES} and {@link #NUMBER_PROPERTIES}
 */
@SuppressWarnings("ArrayRecordComponent") // Copying every body would cost too much.
public record AmqpMessage(
    String exchange,
    String routingKey,
    Map<String, Object> properties,
    Map<String, @Nullable Object> headers,
    byte[] body) {

  static final String MESSAGE_ID = "message_id";

  /** The header that lists the realms which a message has left for RabbitMQ. */
  static final String VIA = "x-starling-via";

  static final Set<String> TEXT_PROPERTIES =
      Set.of(
          "app_id",
          "content_encoding",
          "content_type",
          "correlation_id",
          "expiration",
          MESSAGE_ID,
          "reply_to",
          "type",
          "user_id");

  static final Set<String> NUMBER_PROPERTIES = Set.of("delivery_mode", "priority", "timestamp");

  /** Returns whether a returned message can be this one. */
  boolean isReturnedAs(AmqpMessage returned) {
    return routingKey.equals(returned.routingKey)
        && Objects.equals(properties.get(MESSAGE_ID), returned.properties.get(MESSAGE_ID))
        && Arrays.equals(body, returned.body);
  }
}
