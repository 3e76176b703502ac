package io.starling.kafka.feature;

import io.starling.kit.Feature;
import io.starling.router.port.Tracer;
import io.starling.security.token.SecretStore;
import io.starling.store.log.JournalKeys;
import io.starling.wamp.uri.Uri;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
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

    /**
     * Checks a document with rules without a node.
     *
     * @return warnings about what has no effect
     * @throws IllegalArgumentException with all faults
     */
    List<String> check(String rules);
  }

  /**
   * A connection to a broker.
   *
   * @param properties of the broker's client library, among which are passwords
   * @param spool what may wait on disk while the broker is away
   */
  record Client(Map<String, String> properties, SpoolSettings spool) {

    @Override
    public String toString() {
      return properties.keySet().toString();
    }
  }

  /**
   * What a bridge works with.
   *
   * @param node the name of the node
   * @param store keeps the rules
   * @param masterRealm the realm that they are kept with
   * @param hasRealm whether there is a realm
   * @param clients by the names of connections
   * @param topics names that rules have for topics of the broker
   * @param directory for what waits on disk
   * @param keys encrypt what waits there
   * @param tracer records what goes to and from the broker
   */
  record Surroundings(
      String node,
      SecretStore store,
      Uri masterRealm,
      Predicate<Uri> hasRealm,
      Map<String, Client> clients,
      Map<String, String> topics,
      Path directory,
      JournalKeys keys,
      Tracer tracer) {}

  /**
   * What came of loading rules.
   *
   * @param id of the document
   * @param warnings about what has no effect
   */
  record Loaded(String id, List<String> warnings) {}

  /**
   * Reads a document with rules and follows them.
   *
   * @param document as values or as text
   * @param isStrict whether what is not known is a fault
   * @throws IllegalArgumentException with all faults
   */
  Loaded load(@Nullable Object document, boolean isStrict);

  /**
   * Reads a file of the configuration and follows its rules. What earlier versions took is no fault
   * when it does no harm: the node has to start after an upgrade.
   *
   * @throws IllegalArgumentException with all faults
   */
  Loaded loadFile(String text);

  /** Returns all documents as they were loaded, in order of their ids. */
  List<Map<String, @Nullable Object>> documents();

  /** Follows the rules of a document no longer; false when there is none. */
  boolean delete(String id);

  /** Tells how the rules do on this node. */
  List<Map<String, @Nullable Object>> status();

  /**
   * Stops or resumes bringing in what the broker has for the rules of a document, on all nodes.
   *
   * @return false when there is no such document
   */
  boolean setPaused(String id, boolean isPaused);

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
