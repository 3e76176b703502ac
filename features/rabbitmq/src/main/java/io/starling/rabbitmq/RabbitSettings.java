package io.starling.rabbitmq;

import io.starling.kit.DocumentFiles;
import io.starling.settings.ByteSize;
import io.starling.settings.Key;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The section {@code rabbitmq}. */
public record RabbitSettings(
    @Key(
            fallback = "{}",
            doc =
                "RabbitMQ connections, by the names that [rules](rabbitmq.md) use. Without a"
                    + " connection, the node does not load RabbitMQ's client.")
        Map<String, ConnectionSettings> connections,
    @Key(fallback = "[]", doc = "Files with [rules](rabbitmq.md) to load at each start.")
        List<Path> rules,
    @Key(
            fallback = "16MiB",
            min = "64KiB",
            max = "1GiB",
            doc =
                "Memory for the waiting messages of each entry of a rule. When it is full, new live"
                    + " events are lost. Durable events wait in their history, and incoming"
                    + " messages wait in their RabbitMQ queue.")
        ByteSize buffer) {

  /** Copies the collections. */
  public RabbitSettings {
    connections = Map.copyOf(connections);
    rules = List.copyOf(rules);
  }

  DocumentFiles files() {
    return new DocumentFiles("rabbitmq.rules", rules);
  }
}
