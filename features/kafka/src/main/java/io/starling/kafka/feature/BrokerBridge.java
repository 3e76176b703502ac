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
 * A bridge between realms and a message broker, which rules describe.
 *
 * <pre>{@code
 * BrokerBridge bridge = provider.open(surroundings);
 * Router router = new Router(..., new Ports(..., bridge.outlet()), ...);
 * bridge.start(router);
 * }</pre>
 *
 * <p>Threads: safe for all; the methods of administration may wait.
 */
public interface BrokerBridge extends Feature {

  /** Makes a bridge; found by {@link java.util.ServiceLoader}. */
  interface Provider {

    /**
     * Makes a bridge with the rules that are kept.
     *
     * @throws IllegalArgumentException when its settings are wrong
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
   * @param properties of the broker's client library, among which are passwords
   * @param spool what may wait on disk while the broker is away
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
   * What a bridge works with.
   *
   * @param node the name of the node
   * @param documents stores the rules
   * @param losses counts the messages that rules lose
   * @param clients by the names of connections
   * @param topics names that rules have for topics of the broker
   * @param budget is charged with parsed payloads
   * @param messageSize the limit for a message, in bytes
   * @param directory for what waits on disk
   * @param keys encrypt what waits there
   * @param tracer records what goes to and from the broker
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

    /** Like {@link #spooled}, including those that are on their way. */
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

  /** Returns the documents with rules. */
  DocumentStore<?> rules();

  /** Tells what the rules would make of an event, and sends nothing. */
  List<Map<String, @Nullable Object>> test(Map<String, ?> event);

  /**
   * Writes a record, and returns when the broker has it.
   *
   * @param realm who asks for it
   * @return its topic, partition and offset
   * @throws IllegalArgumentException when the realm may not write there, or the record is malformed
   * @throws IllegalStateException when the broker does not take it
   */
  Map<String, Object> produce(Uri realm, Map<String, ?> written);
}
