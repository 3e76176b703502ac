package io.starling.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.kit.rule.RealmMark;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.zip.CRC32C;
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

  /** The header with the {@link #checksum} of a message that a rule has sent. */
  static final String CHECKSUM = "x-starling-checksum";

  /** RabbitMQ adds this header when it dead-letters a message. */
  static final String DEATH = "x-death";

  /** RabbitMQ sets this header in the deliveries from a stream. */
  public static final String STREAM_OFFSET = "x-stream-offset";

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

  /** Distinguishes a message from a reply that has copied its headers. */
  static String checksum(String exchange, String routingKey, byte[] body) {
    CRC32C sum = new CRC32C();
    sum.update((exchange + "\0" + routingKey + "\0").getBytes(UTF_8));
    sum.update(body);
    return Long.toHexString(sum.getValue());
  }

  /** Returns whether a returned message can be this one. */
  boolean isReturnedAs(AmqpMessage returned) {
    return routingKey.equals(returned.routingKey)
        && Objects.equals(properties.get(MESSAGE_ID), returned.properties.get(MESSAGE_ID))
        && Arrays.equals(body, returned.body);
  }

  /**
   * Returns whether this message carries one of the realm's own events back, unchanged. A dead
   * letter is news, and so is a reply that has copied the headers. A queued message may have no
   * checksum.
   */
  boolean isEcho(RealmMark mark) {
    Object sum = headers.get(CHECKSUM);
    return mark.isIn(headers.get(VIA))
        && !headers.containsKey(DEATH)
        && (sum == null || sum.equals(checksum(exchange, routingKey, body)));
  }
}
