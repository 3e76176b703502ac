package io.starling.kafka.link;

import io.starling.settings.Suggestion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the properties that a {@link Connection} overrides, or that Kafka's library ignores. */
public final class IgnoredProperties {

  private static final List<String> KNOWN =
      Stream.concat(Connection.OF_PRODUCERS.stream(), Connection.OF_CONSUMERS.stream())
          .sorted()
          .distinct()
          .toList();

  private IgnoredProperties() {}

  /** Returns advice for each property that has no effect, by its name. */
  public static Map<String, String> in(Map<String, String> properties) {
    Map<String, String> ignored = new TreeMap<>();
    properties.forEach((key, value) -> advice(key, value).ifPresent(it -> ignored.put(key, it)));
    return ignored;
  }

  private static Optional<String> advice(String key, String value) {
    return switch (key) {
      case "group.id" -> Optional.of("set group in the rule");
      case "auto.offset.reset" -> Optional.of("set start in the rule");
      case "key.serializer", "key.deserializer" -> Optional.of("keys are text or bytes");
      case "value.serializer", "value.deserializer" -> Optional.of("set encoding in the rule");
      case "enable.auto.commit" -> always("false", value);
      case "enable.idempotence" -> always("true", value);
      case "acks" -> always("all", value.equals("-1") ? "all" : value);
      case "ssl.ca.location" -> Optional.of("set tls.ca");
      case "ssl.certificate.location" -> Optional.of("set tls.certificate");
      case "ssl.key.location" -> Optional.of("set tls.key");
      default -> KNOWN.contains(key) ? Optional.empty() : Optional.of(unknown(key));
    };
  }

  private static Optional<String> always(String fixed, String value) {
    return fixed.equalsIgnoreCase(value.strip())
        ? Optional.empty()
        : Optional.of("it is always " + fixed + ", which the delivery guarantees need");
  }

  private static String unknown(String key) {
    if (key.startsWith("schema.registry.") || key.startsWith("basic.auth.")) {
      return "the node does not contact a Schema Registry";
    }
    return "Kafka's Java client does not know it, and only passes it to plugins"
        + Suggestion.of(key, KNOWN).map(question -> "; " + question).orElse("");
  }
}
