package io.starling.kafka.link;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;

/** Finds the property values that Kafka's library refuses, without creating a client. */
public final class InvalidProperties {

  private InvalidProperties() {}

  /** Returns the library's error for each invalid value. */
  public static List<String> in(Map<String, String> properties) {
    Map<String, String> used = new HashMap<>(properties);
    used.keySet().removeAll(IgnoredProperties.in(properties).keySet());
    used.remove(ProducerConfig.ACKS_CONFIG); // The connection replaces it.
    used.values().removeIf(value -> value.contains("${")); // A config provider resolves it.
    return Connection.withOwnClasses(() -> errors(used));
  }

  private static List<String> errors(Map<String, String> properties) {
    return Stream.of(ProducerConfig.configDef(), ConsumerConfig.configDef())
        .flatMap(definitions -> definitions.validate(properties).stream())
        .filter(value -> properties.containsKey(value.name()))
        .flatMap(value -> value.errorMessages().stream().limit(1))
        .distinct()
        .sorted()
        .toList();
  }
}
