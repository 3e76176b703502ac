package io.starling.kafka.feature;

import io.starling.settings.ConfigException;
import io.starling.settings.ConfigProblem;
import io.starling.settings.Key;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/** The section {@code kafka}: the bridge to Kafka. */
public record KafkaSettings(
    @Key(
            fallback = "{}",
            doc =
                "Kafka connections, by the names that [rules](kafka.md) use. A rule that names no"
                    + " connection uses `default`. Without a connection, the node does not load the"
                    + " Kafka bridge.")
        Map<String, KafkaClientSettings> clients,
    @Key(fallback = "{}", doc = "Kafka topic names that rules can refer to as `kafka.topics.NAME`.")
        Map<String, String> topics,
    @Key(fallback = "[]", doc = "Files with [rules](kafka.md) to load at each start.")
        List<Path> rules) {

  public KafkaSettings {
    clients = Map.copyOf(clients);
    topics = Map.copyOf(topics);
    rules = List.copyOf(rules);
  }

  /**
   * Checks the properties' values. A node starts without this check, because a producer's invalid
   * property does not affect rules that only read.
   *
   * @throws ConfigException if Kafka's client would refuse a value
   */
  void checkProperties(Supplier<BrokerBridge.Provider> library) {
    List<ConfigProblem> problems = new ArrayList<>();
    clients.forEach(
        (name, client) -> {
          if (!client.properties().isEmpty()) {
            String key = "kafka.clients." + name + ".properties";
            for (String error : library.get().invalidProperties(client.effectiveProperties())) {
              problems.add(new ConfigProblem(null, key, error));
            }
          }
        });
    if (!problems.isEmpty()) {
      throw new ConfigException(problems);
    }
  }

  /** Returns a warning for each property that is not used as it is written. */
  List<String> warnings(Supplier<BrokerBridge.Provider> library) {
    List<String> warnings = new ArrayList<>();
    clients.forEach(
        (name, client) -> {
          if (!client.properties().isEmpty()) {
            Map<String, String> ignored = new HashMap<>(client.overriddenProperties());
            ignored.putAll(library.get().ignoredProperties(client.properties()));
            ignored.forEach(
                (key, advice) ->
                    warnings.add(
                        String.format(
                            Locale.ROOT,
                            "kafka.clients.%s.properties: %s is not used: %s",
                            name,
                            key,
                            advice)));
          }
        });
    return warnings.stream().sorted().toList();
  }

  /** Returns the connections for the bridge. */
  public Map<String, BrokerBridge.Client> connections() {
    return connections(() -> this);
  }

  /** Returns connections whose credentials follow the settings that are in effect. */
  Map<String, BrokerBridge.Client> connections(Supplier<KafkaSettings> current) {
    Map<String, BrokerBridge.Client> all = new LinkedHashMap<>();
    clients.forEach(
        (name, client) ->
            all.put(
                name, client.connection(() -> current.get().clients().getOrDefault(name, client))));
    return all;
  }
}
