package io.starling.kafka.feature;

import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A connection to Kafka: {@code kafka.clients.NAME}. */
public record KafkaClientSettings(
    @Key(doc = "Bootstrap brokers, such as `kafka1:9092`.") List<String> brokers,
    @Key(
            unset = "not encrypted",
            doc = "TLS for broker connections. `{}` trusts the default certificate authorities.")
        @Nullable KafkaTlsSettings tls,
    @Key(unset = "no login", doc = "The node's Kafka credentials.")
        @Nullable KafkaLoginSettings login,
    @Key(
            fallback = "{}",
            doc =
                "Additional Kafka client properties, such as `compression.type: lz4`,"
                    + " `linger.ms` and `batch.size`.")
        Map<String, String> properties,
    @Key(inline = true, doc = "The spool for events that wait while Kafka is unreachable.")
        SpoolSettings spool) {

  /** Refuses passwords that would be shown. */
  public KafkaClientSettings {
    brokers = List.copyOf(brokers);
    properties = Map.copyOf(properties);
    if (brokers.isEmpty()) {
      throw ConfigException.of("brokers", "must list at least one broker");
    }
    for (String key : properties.keySet()) {
      if (key.startsWith("sasl.") || key.contains("password") || key.startsWith("ssl.keystore")) {
        throw ConfigException.of(
            "properties",
            key
                + " cannot be set here, because it may hold a secret; use the sections 'login' and"
                + " 'tls'");
      }
    }
  }

  /** Returns the connection as the bridge takes it. */
  BrokerBridge.Client connection() {
    return new BrokerBridge.Client(library(), spool);
  }

  private Map<String, String> library() {
    Map<String, String> library = new HashMap<>(properties);
    library.put("bootstrap.servers", String.join(",", brokers));
    library.put(
        "security.protocol", (login == null ? "" : "SASL_") + (tls == null ? "PLAINTEXT" : "SSL"));
    if (tls != null) {
      library.putAll(tls.library());
    }
    if (login != null) {
      library.putAll(login.library());
    }
    return library;
  }
}
