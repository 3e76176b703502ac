package io.starling.kafka.out;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.documents.expression.ExpressionException;
import io.starling.documents.json.Json;
import io.starling.kafka.link.Connection;
import io.starling.kafka.rule.OutgoingRule;
import io.starling.router.port.Outlet;
import io.starling.router.port.Told;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code kafka.produce} and the dry runs of {@code kafka.test}.
 *
 * <p>Threads: safe for all; {@link #produce} waits for Kafka.
 */
public final class Production {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Set<String> KEYS =
      Set.of("topic", "key", "value", "headers", "partition", "client_id");

  private final Map<String, Connection> connections;

  /** Takes the connections by name. */
  public Production(Map<String, Connection> connections) {
    this.connections = connections;
  }

  /**
   * Writes a record, and waits for Kafka's acknowledgement.
   *
   * @param written topic, key, value, headers, partition and client_id; the value becomes JSON
   * @param rights the permissions of the caller's realm
   */
  public Map<String, Object> produce(Map<String, ?> written, WritingRights rights) {
    written.keySet().stream()
        .filter(key -> !KEYS.contains(key))
        .findFirst()
        .ifPresent(
            key -> {
              throw new IllegalArgumentException("the record has the unknown field " + key);
            });
    Object topic = written.get("topic");
    String client = rights.connection(topic, written.get("client_id"));
    Connection connection = connections.get(client);
    if (connection == null) {
      throw new IllegalArgumentException("there is no connection kafka.clients." + client);
    }
    try {
      RecordMetadata place =
          connection
              .send(record(String.valueOf(topic), written), TIMEOUT)
              .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      Map<String, Object> answer = new LinkedHashMap<>();
      answer.put("topic", place.topic());
      answer.put("partition", (long) place.partition());
      answer.put("offset", place.offset());
      return answer;
    } catch (TimeoutException e) {
      throw new IllegalStateException(
          "Kafka has not responded; the record may still be delivered", e);
    } catch (ExecutionException e) {
      throw new IllegalStateException(connection.withoutPassword(String.valueOf(e.getCause())));
    } catch (KafkaException e) {
      throw new IllegalStateException(connection.withoutPassword(String.valueOf(e.getMessage())));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the node is stopping", e);
    }
  }

  private static ProducerRecord<byte[], byte[]> record(String topic, Map<String, ?> written) {
    Integer partition =
        switch (written.get("partition")) {
          case null -> null;
          case Number number when number.longValue() >= 0 && number.longValue() < 1 << 20 ->
              number.intValue();
          default -> throw new IllegalArgumentException("the partition must be a number");
        };
    ProducerRecord<byte[], byte[]> made =
        new ProducerRecord<>(
            topic,
            partition,
            bytes(written.get("key")),
            written.get("value") == null ? null : Json.write(written.get("value")).getBytes(UTF_8));
    if (written.get("headers") instanceof Map<?, ?> headers) {
      headers.forEach((name, value) -> made.headers().add(String.valueOf(name), bytes(value)));
    }
    return made;
  }

  private static byte @Nullable [] bytes(@Nullable Object value) {
    return switch (value) {
      case null -> null;
      case byte[] binary -> binary;
      default -> value.toString().getBytes(UTF_8);
    };
  }

  // -------------------------------------------------------------------------- dry runs

  /**
   * Returns the records that the rules would create for an event.
   *
   * @param event realm, topic, args and kwargs
   */
  public List<Map<String, @Nullable Object>> trial(
      Outgoing rules, RecordMaker maker, Map<String, ?> event) {
    if (!(event.get("realm") instanceof String realm)
        || !(event.get("topic") instanceof String topic)) {
      throw new IllegalArgumentException("an event needs a realm and a topic, both strings");
    }
    Object args = event.get("args");
    Object kwargs = event.get("kwargs");
    Map<String, @Nullable Object> named = Untyped.dict(kwargs);
    Outlet.Outgoing tried =
        new Outlet.Outgoing(
            Uri.of(realm),
            Uri.of(topic),
            1,
            1,
            Payload.of(args instanceof List<?> list ? list : List.of(), named),
            Told.NOTHING,
            false);
    List<Map<String, @Nullable Object>> told = new ArrayList<>();
    for (OutgoingRule rule : rules.rules(tried.realm(), tried.topic())) {
      told.add(trial(maker, rule, tried));
    }
    return told;
  }

  private static Map<String, @Nullable Object> trial(
      RecordMaker maker, OutgoingRule rule, Outlet.Outgoing event) {
    Map<String, @Nullable Object> told = new LinkedHashMap<>();
    told.put("rules", rule.document());
    told.put("client_id", rule.client());
    try {
      ProducerRecord<byte[], byte[]> made = maker.record(rule, event, System.currentTimeMillis());
      told.put("topic", made.topic());
      told.put("partition", made.partition() == null ? null : made.partition().longValue());
      told.put("key", readable(made.key()));
      Map<String, @Nullable Object> headers = new LinkedHashMap<>();
      made.headers().forEach(header -> headers.put(header.key(), readable(header.value())));
      told.put("headers", headers);
      told.put("value", readable(made.value()));
    } catch (ExpressionException | IllegalArgumentException unsound) {
      told.put("error", unsound.getMessage());
    }
    return told;
  }

  private static @Nullable Object readable(byte @Nullable [] bytes) {
    if (bytes == null) {
      return null;
    }
    String text = new String(bytes, UTF_8);
    return java.util.Arrays.equals(text.getBytes(UTF_8), bytes) ? text : bytes;
  }
}
