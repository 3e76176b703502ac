package io.starling.postgres;

import io.starling.settings.Key;
import java.util.Map;

/** The section {@code postgres}. */
public record PostgresSettings(
    @Key(
            fallback = "{}",
            doc =
                "Databases, by the names that [outboxes](postgres.md) use. Without a"
                    + " connection, the node does not load PostgreSQL's driver.")
        Map<String, ConnectionSettings> connections) {

  /** Copies the map. */
  public PostgresSettings {
    connections = Map.copyOf(connections);
  }
}
