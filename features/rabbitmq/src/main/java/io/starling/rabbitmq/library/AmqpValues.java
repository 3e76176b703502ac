package io.starling.rabbitmq.library;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.LongString;
import io.starling.rabbitmq.AmqpMessage;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts properties and headers between the library's types and WAMP's. */
final class AmqpValues {

  private AmqpValues() {}

  static BasicProperties properties(AmqpMessage message) {
    Map<String, Object> all = message.properties();
    return new BasicProperties.Builder()
        .headers(message.headers())
        .appId((String) all.get("app_id"))
        .contentEncoding((String) all.get("content_encoding"))
        .contentType((String) all.get("content_type"))
        .correlationId((String) all.get("correlation_id"))
        .expiration((String) all.get("expiration"))
        .messageId((String) all.get("message_id"))
        .replyTo((String) all.get("reply_to"))
        .type((String) all.get("type"))
        .userId((String) all.get("user_id"))
        .deliveryMode(all.get("delivery_mode") instanceof Long mode ? mode.intValue() : null)
        .priority(all.get("priority") instanceof Long priority ? priority.intValue() : null)
        .timestamp(
            all.get("timestamp") instanceof Long seconds
                ? Date.from(Instant.ofEpochSecond(seconds))
                : null)
        .build();
  }

  static AmqpMessage message(String exchange, String routingKey, BasicProperties it, byte[] body) {
    Map<String, Object> all = new HashMap<>();
    put(all, "app_id", it.getAppId());
    put(all, "content_encoding", it.getContentEncoding());
    put(all, "content_type", it.getContentType());
    put(all, "correlation_id", it.getCorrelationId());
    put(all, "expiration", it.getExpiration());
    put(all, "message_id", it.getMessageId());
    put(all, "reply_to", it.getReplyTo());
    put(all, "type", it.getType());
    put(all, "user_id", it.getUserId());
    put(all, "delivery_mode", it.getDeliveryMode());
    put(all, "priority", it.getPriority());
    put(all, "timestamp", it.getTimestamp());
    return new AmqpMessage(
        exchange,
        routingKey,
        all,
        it.getHeaders() == null ? Map.of() : table(it.getHeaders()),
        body);
  }

  private static void put(Map<String, Object> properties, String name, @Nullable Object value) {
    Object converted = value(value);
    if (converted != null) {
      properties.put(name, converted);
    }
  }

  private static Map<String, @Nullable Object> table(Map<?, ?> table) {
    Map<String, @Nullable Object> converted = new LinkedHashMap<>();
    table.forEach((name, value) -> converted.put(String.valueOf(name), value(value)));
    return converted;
  }

  private static @Nullable Object value(@Nullable Object value) {
    return switch (value) {
      case LongString text -> textOrBytes(text.getBytes());
      case Map<?, ?> table -> table(table);
      case List<?> list -> list.stream().map(AmqpValues::value).toList();
      case Date time -> time.toInstant().getEpochSecond();
      case BigDecimal decimal -> decimal.doubleValue();
      case Float number -> number.doubleValue();
      case Double number -> number;
      case Number number -> number.longValue();
      case null, default -> value;
    };
  }

  private static Object textOrBytes(byte[] bytes) {
    String text = new String(bytes, UTF_8);
    return Arrays.equals(text.getBytes(UTF_8), bytes) ? text : bytes;
  }
}
