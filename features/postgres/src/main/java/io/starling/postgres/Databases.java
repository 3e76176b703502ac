package io.starling.postgres;

import io.starling.kit.FeatureLibrary;
import io.starling.kit.http.OutboundPolicy;
import io.starling.settings.ConfigException;
import io.starling.wamp.retry.CircuitBreaker;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The configuration's connections. The outboxes of one connection share a circuit breaker, so only
 * one of them probes an unreachable database.
 *
 * <p>Threads: safe for all.
 */
final class Databases {

  private static final class Database {
    final TableClient client =
        FeatureLibrary.load("postgres", TableClient.class, "postgres.connections");
    final CircuitBreaker breaker = new CircuitBreaker(3, Duration.ofSeconds(1));
    private final Supplier<ConnectionSettings> current;
    private ConnectionSettings configured;
    private ConnectionSettings latest;
    volatile String lastError = "";

    Database(Supplier<ConnectionSettings> current) {
      this.current = current;
      this.configured = current.get();
      this.latest = configured;
    }

    ConnectionSettings settings() {
      return current.get();
    }

    /** Reads the secrets' files, which can be newer than the node's settings. */
    @SuppressWarnings("ReferenceEquality") // Equal secrets can come from different files.
    synchronized DatabaseUrl currentUrl() {
      ConnectionSettings present = current.get();
      if (present != configured) {
        configured = present;
        latest = present;
      }
      try {
        latest = latest.reread();
      } catch (ConfigException _) {
        // The previous URL stays in use, and the node reports the file.
      }
      return latest.parsed();
    }
  }

  private final Map<String, Database> byName = new HashMap<>();
  private final OutboundPolicy outbound;

  Databases(Supplier<PostgresSettings> settings, OutboundPolicy outbound) {
    this.outbound = outbound;
    settings
        .get()
        .connections()
        .forEach(
            (name, it) ->
                byName.put(
                    name, new Database(() -> settings.get().connections().getOrDefault(name, it))));
  }

  boolean has(OutboxKeys outbox) {
    return byName.containsKey(outbox.connection());
  }

  static String missing(OutboxKeys outbox) {
    return "the outbox cannot run until postgres.connections."
        + outbox.connection()
        + " is in the configuration of every node";
  }

  /** Returns whether two outboxes read the same table, as far as the URLs show. */
  boolean shareTable(OutboxKeys one, OutboxKeys other) {
    return TableName.of(one.table()).equals(TableName.of(other.table()))
        && shareDatabase(one.connection(), other.connection());
  }

  private boolean shareDatabase(String one, String other) {
    Database first = byName.get(one);
    Database second = byName.get(other);
    return (first == null || second == null)
        ? one.equals(other)
        : first.settings().parsed().isSameDatabase(second.settings().parsed());
  }

  /** Returns zero if the outbox's connection is not configured. */
  Duration pollInterval(OutboxKeys outbox) {
    Database database = byName.get(outbox.connection());
    return database == null ? Duration.ZERO : database.settings().pollInterval();
  }

  Duration maxAge(OutboxKeys outbox) throws IOException {
    return of(outbox).settings().maxAge();
  }

  Table open(OutboxKeys outbox) throws IOException {
    outbound.requireOpen(IOException::new);
    Database database = of(outbox);
    if (!database.breaker.admit(System.nanoTime())) {
      throw new IOException(database.lastError);
    }
    try {
      Table table =
          database.client.open(
              database.currentUrl(), TableName.of(outbox.table()), outbox.realm(), outbound);
      database.breaker.succeeded();
      return table;
    } catch (IOException e) {
      database.lastError = String.valueOf(e.getMessage());
      database.breaker.failed(System.nanoTime());
      throw e;
    }
  }

  private Database of(OutboxKeys outbox) throws IOException {
    Database database = byName.get(outbox.connection());
    if (database == null) {
      throw new IOException(missing(outbox));
    }
    return database;
  }
}
