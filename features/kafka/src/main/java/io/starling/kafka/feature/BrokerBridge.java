package io.starling.kafka.feature;

import io.starling.kit.Feature;
import io.starling.kit.document.DocumentContext;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.document.Reading;
import io.starling.kit.http.ClientTls;
import io.starling.kit.http.OutboundPolicy;
import io.starling.kit.report.Losses;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.Tracer;
import io.starling.store.log.JournalEntry;
import io.starling.store.log.JournalKeys;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A rule-driven bridge between realms and a message broker.
 *
 * <pre>{@code
 * BrokerBridge bridge = provider.open(surroundings);
 * Router router = new Router(..., new Ports(..., bridge.outlet()), ...);
 * bridge.start(router);
 * }</pre>
 *
 * <p>Threads: safe for all; the administration methods may block.
 */
public interface BrokerBridge extends Feature {

  /** Creates a bridge. Loaded with {@link java.util.ServiceLoader}. */
  interface Provider {

    /**
     * Creates a bridge with the stored rules.
     *
     * @throws IllegalArgumentException if its settings are invalid
     */
    BrokerBridge open(Surroundings surroundings);

    /** Parses rules without a node, as if all connections and topic names were defined. */
    RuleKind.@Nullable Rules parse(Map<String, @Nullable Object> document, Reading reading);

    /** Returns advice for each of a connection's properties that has no effect, by its name. */
    Map<String, String> ignoredProperties(Map<String, String> properties);

    /**
     * Returns an error for each of a connection's properties whose value Kafka's client refuses.
     */
    List<String> invalidProperties(Map<String, String> properties);
  }

  /** The sections of a connection that can change while it runs; null if they are not set. */
  record Identity(@Nullable KafkaLoginSettings login, @Nullable ClientTls tls) {
    /** Leaves the login and TLS to the properties. */
    public static final Identity NONE = new Identity(null, null);
  }

  /**
   * A connection to a broker.
   *
   * @param properties the client library's properties, which include passwords
   * @param spool the settings of the disk queue for outages
   */
  record Client(Map<String, String> properties, SpoolSettings spool, Supplier<Identity> identity) {

    /** Creates a connection that its properties describe completely. */
    public Client(Map<String, String> properties, SpoolSettings spool) {
      this(properties, spool, () -> Identity.NONE);
    }

    @Override
    public String toString() {
      return properties.keySet().toString();
    }
  }

  /**
   * A bridge's dependencies.
   *
   * @param node the node name
   * @param documents stores the rules
   * @param losses counts the messages that rules lose
   * @param clients the connections by name
   * @param topics the aliases that rules can use for the broker's topics
   * @param budget is charged with parsed payloads
   * @param messageSize the limit for a message, in bytes
   * @param directory the parent folder of the spools
   * @param keys the spools' encryption keys
   * @param tracer traces the records sent and received
   */
  record Surroundings(
      String node,
      DocumentContext documents,
      Losses losses,
      Map<String, Client> clients,
      Map<String, String> topics,
      MemoryBudget budget,
      int messageSize,
      Path directory,
      JournalKeys keys,
      Tracer tracer,
      OutboundPolicy outbound) {}

  /** The events that this node has accepted, and the broker has not. */
  interface Unsent {
    /** Returns how many wait on disk, or for a broker that is unreachable. */
    long spooled();

    /** Like {@link #spooled}, including the events in flight. */
    long unconfirmed();

    /** Sets whether publications for the broker are refused. */
    void refuseEvents(boolean refuses);

    /** Returns the number of the last record of each spool that is not empty, by its folder. */
    Map<String, Long> spoolEnds();

    /** Returns a page of a spool's unconfirmed records, from a number on. Their ids are numbers. */
    List<JournalEntry> peek(String spool, long from) throws IOException;
  }

  /** Returns the unsent events; empty if this node has no connection. */
  Optional<Unsent> unsent();

  /** Returns the names of the readers that reach the broker. All nodes use the same names. */
  default List<String> workingReaders() {
    return List.of();
  }

  /**
   * Names the readers that other nodes can replace. Each leaves its group once this node refuses
   * its records, and returns when a later call omits it.
   */
  default void setReplaceable(Set<String> readers) {}

  /** Returns the rule documents. */
  DocumentStore<?> rules();

  /** Returns the records that the rules would create for an event, and sends nothing. */
  List<Map<String, @Nullable Object>> test(Map<String, ?> event);

  /**
   * Writes a record, and waits for the broker's acknowledgement.
   *
   * @param realm the caller's realm
   * @return the record's topic, partition and offset
   * @throws IllegalArgumentException if the realm may not write there, or the record is malformed
   * @throws IllegalStateException if the broker does not accept it
   */
  Map<String, Object> produce(Uri realm, Map<String, ?> written);
}
