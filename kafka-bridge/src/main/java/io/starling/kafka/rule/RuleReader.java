package io.starling.kafka.rule;

import static io.starling.documents.expression.Compiler.pointer;

import io.starling.documents.Fields;
import io.starling.documents.Findings;
import io.starling.kit.document.Reading;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads documents with rules, and finds all faults.
 *
 * <p>Threads: one for each.
 */
public final class RuleReader {

  /**
   * What the node has that rules depend on.
   *
   * @param hasRealm whether there is a realm
   * @param clients the names of connections
   * @param topics names for topics of Kafka
   */
  public record Surroundings(
      Predicate<Uri> hasRealm, Set<String> clients, Map<String, String> topics) {}

  private static final String BONDYS_NAME = "bondy_kafka_bridge";
  private static final Map<String, Set<String>> OF_EVENTS =
      Map.of(
          "event",
          Set.of(
              "realm",
              "topic",
              "publication_id",
              "details",
              "args",
              "kwargs",
              "ingestion_timestamp"),
          "broker",
          Set.of("node", "agent"));

  private final RuleParts parts;
  private final Findings findings;
  private String id = "";

  /** Makes a reader of one document. */
  public RuleReader(Surroundings surroundings, Findings findings) {
    this.parts = new RuleParts(surroundings, findings);
    this.findings = findings;
  }

  /**
   * Parses a document; null if it has errors. A stored document can name connections that only
   * other nodes have.
   *
   * @param clients the names of this node's connections; empty to accept any
   */
  public static @Nullable RuleDocument parse(
      Map<String, @Nullable Object> document,
      Reading reading,
      Set<String> clients,
      Map<String, String> topics) {
    Set<String> known = reading.source() == Reading.Source.STORE ? Set.of() : clients;
    return new RuleReader(new Surroundings(reading.hasRealm(), known, topics), reading.findings())
        .read(document);
  }

  /** Reads a document; null when it has faults. */
  public @Nullable RuleDocument read(@Nullable Object value) {
    if (!(value instanceof Map<?, ?> object)) {
      findings.fault("", "must be an object with 'id', and with 'subscriptions' or 'consumers'");
      return null;
    }
    Map<String, @Nullable Object> outer = new LinkedHashMap<>();
    Map<String, @Nullable Object> document = new LinkedHashMap<>();
    object.forEach(
        (name, member) -> {
          document.put(String.valueOf(name), member);
          if (!Set.of("subscriptions", "consumers", "calls", "producers").contains(name)) {
            outer.put(String.valueOf(name), member);
          }
        });
    Fields fields = Fields.of(parts.compiler(Map.of()).compile(outer, ""), "", findings);
    id = fields.name("id", null);
    fields.readElsewhere("subscriptions", "consumers", "calls", "producers");
    fields.ignore("kind", "version", "meta", "description");
    fields.warnOfOthers();
    List<OutgoingRule> outgoing = new ArrayList<>();
    each(object, "subscriptions", (rule, at) -> outgoing.add(outgoing(rule, at)));
    List<IncomingRule> incoming = new ArrayList<>();
    ConsumerReader consumerReader = new ConsumerReader(parts, findings);
    each(object, "consumers", (rule, at) -> incoming.add(consumerReader.read(id, rule, at)));
    List<CallRule> calls = new ArrayList<>();
    CallReader callReader = new CallReader(parts, findings);
    each(object, "calls", (rule, at) -> calls.add(callReader.read(id, rule, at)));
    List<ProducerRule> producers = new ArrayList<>();
    each(object, "producers", (rule, at) -> producers.add(producer(rule, at)));
    if (outgoing.isEmpty() && incoming.isEmpty() && calls.isEmpty() && producers.isEmpty()) {
      findings.fault("", "has no subscriptions, consumers, calls or producers");
    }
    return findings.hasFaults()
        ? null
        : new RuleDocument(
            id,
            document,
            List.copyOf(outgoing),
            List.copyOf(incoming),
            List.copyOf(calls),
            List.copyOf(producers));
  }

  private interface Part {
    void read(Map<?, ?> rule, String pointer);
  }

  private void each(Map<?, ?> document, String name, Part part) {
    Object value = document.get(name);
    String pointer = pointer("", name);
    if (value instanceof List<?> list) {
      for (int i = 0; i < list.size(); i++) {
        String at = pointer + "/" + i;
        if (list.get(i) instanceof Map<?, ?> rule) {
          part.read(rule, at);
        } else {
          findings.fault(at, "must be an object");
        }
      }
    } else if (value != null) {
      findings.fault(pointer, "must be a list");
    }
  }

  // ---------------------------------------------------------------------------- to Kafka

  private OutgoingRule outgoing(Map<?, ?> rule, String at) {
    Fields fields = Fields.of(parts.compiler(OF_EVENTS).compile(rule, at), at, findings);
    String bridge = fields.text("bridge", BONDYS_NAME);
    if (!bridge.equals(BONDYS_NAME)) {
      findings.fault(
          fields.pointer("bridge"), "must be " + BONDYS_NAME + ", the only supported value");
    }
    fields.ignore("meta");
    Fields match = fields.section("match");
    Fields action = fields.section("action");
    fields.warnOfOthers();
    Uri realm = parts.realm(match, "realm");
    MatchPolicy policy = parts.match(match);
    Uri pattern = parts.pattern(match, "topic", policy);
    match.warnOfOthers();
    parts.choice(
        action, "type", "produce_sync", name -> name.startsWith("produce") ? name : null, "");
    Fields options = action.section("options");
    RecordTemplate made = parts.template(action, options);
    action.warnOfOthers();
    OutgoingRule read =
        new OutgoingRule(
            id,
            parts.client(options),
            realm,
            policy,
            pattern,
            made,
            options.flag("acknowledge", false),
            parts.millis(options, "ack_timeout", 10_000),
            options.find("spool_full") == null
                ? null
                : parts.choice(options, "spool_full", "refuse", OutgoingRule.WhenFull.values()),
            options.flag("ignore_receiver_lists", false));
    warnOfLibraryOptions(options);
    return read;
  }

  /** What Bondy checks and does not use, and what is set for the whole connection here. */
  private void warnOfLibraryOptions(Fields options) {
    if (options.find("partitioner") != null) {
      findings.warn(
          options.pointer("partitioner"),
          "has no effect: Kafka chooses the partition by key, unless partition is set");
    }
    for (String name :
        List.of(
            "required_acks",
            "compression",
            "max_batch_size",
            "max_retries",
            "retry_backoff_ms",
            "max_linger_ms",
            "max_linger_count",
            "partition_buffer_limit",
            "partition_onwire_limit")) {
      if (options.find(name) != null) {
        findings.warn(
            options.pointer(name),
            "has no effect; set client properties in kafka.clients.NAME.properties in the node's"
                + " configuration");
      }
    }
    options.warnOfOthers();
  }

  // ---------------------------------------------------------------------------- by procedure

  private ProducerRule producer(Map<?, ?> rule, String at) {
    Fields fields = Fields.of(parts.compiler(Map.of()).compile(rule, at), at, findings);
    ProducerRule read =
        new ProducerRule(
            fields.find("client_id") == null ? null : parts.client(fields),
            parts.realm(fields, "realm"),
            Set.copyOf(fields.texts("topics", List.of())));
    fields.warnOfOthers();
    return read;
  }
}
