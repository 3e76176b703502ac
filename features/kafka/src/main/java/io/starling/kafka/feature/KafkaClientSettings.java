package io.starling.kafka.feature;

import io.starling.kit.http.ClientTls;
import io.starling.settings.Applies;
import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A connection to Kafka: {@code kafka.clients.NAME}. */
public record KafkaClientSettings(
    @Key(
            unset = "`bootstrap.servers` in `properties`",
            applies = Applies.AT_RESTART_WITH_SECTION,
            doc = "Bootstrap brokers, such as `kafka1:9092`.")
        List<String> brokers,
    @Key(
            unset = "not encrypted",
            doc = "TLS for broker connections. `{}` trusts the default certificate authorities.")
        @Nullable ClientTls tls,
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

  private static final String SERVERS = "bootstrap.servers";
  private static final String PROTOCOL = "security.protocol";

  /** Reads the brokers and the login from the properties if they are not set. */
  public KafkaClientSettings {
    Map<String, String> shown = new TreeMap<>(properties);
    login = LoginProperties.extract(shown, login);
    properties = Map.copyOf(shown);
    brokers = brokers == null ? servers(properties) : List.copyOf(brokers);
    if (brokers.isEmpty()) {
      throw ConfigException.of("brokers", "must list at least one broker");
    }
  }

  private static List<String> servers(Map<String, String> properties) {
    return Stream.of(properties.getOrDefault(SERVERS, "").split(",", -1))
        .map(String::strip)
        .filter(server -> !server.isEmpty())
        .toList();
  }

  /** A misspelled protocol also gets TLS, so that it cannot expose the password. */
  private String protocol() {
    boolean isPlain =
        tls == null
            && properties.getOrDefault(PROTOCOL, "").strip().matches("(?i)((SASL_)?PLAINTEXT)?");
    return (login == null ? "" : "SASL_") + (isPlain ? "PLAINTEXT" : "SSL");
  }

  /** Returns advice for each property that another setting overrides, by its name. */
  Map<String, String> overriddenProperties() {
    Map<String, String> advice = new HashMap<>();
    String protocol = protocol();
    properties.forEach(
        (key, value) -> {
          if (key.equals(SERVERS) && !servers(properties).equals(brokers)) {
            advice.put(key, "the setting 'brokers' overrides it");
          } else if (key.equals(PROTOCOL) && !value.strip().equalsIgnoreCase(protocol)) {
            advice.put(
                key, "the connection uses " + protocol + "; check the sections 'login' and 'tls'");
          } else if (key.startsWith("ssl.truststore.") && tls != null && tls.ca() != null) {
            advice.put(key, "tls.ca overrides it");
          } else if (key.startsWith("ssl.") && !protocol.endsWith("SSL")) {
            advice.put(key, "the connection is not encrypted; add the section 'tls'");
          }
        });
    return advice;
  }

  /** Converts these settings to the bridge's form. */
  BrokerBridge.Client connection(Supplier<KafkaClientSettings> current) {
    return new BrokerBridge.Client(library(), spool, () -> current.get().identity());
  }

  private BrokerBridge.Identity identity() {
    return new BrokerBridge.Identity(login, tls);
  }

  /** Returns the properties that no other setting overrides. */
  Map<String, String> effectiveProperties() {
    Map<String, String> effective = new HashMap<>(properties);
    effective.keySet().removeAll(overriddenProperties().keySet());
    return effective;
  }

  private Map<String, String> library() {
    Map<String, String> library = new HashMap<>(effectiveProperties());
    library.put(SERVERS, String.join(",", brokers));
    library.put(PROTOCOL, protocol());

    if (login != null) {
      library.putAll(login.library());
    }
    return library;
  }
}
