package io.starling.rabbitmq;

import static io.starling.documents.DocumentBinder.compiled;
import static io.starling.settings.Severity.MISTAKE;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.documents.Findings;
import io.starling.documents.expression.Compiler;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.MemoryLimit;
import io.starling.kit.document.Reading;
import io.starling.kit.history.Durability;
import io.starling.kit.rule.OutgoingEntry;
import io.starling.kit.rule.OutgoingEntry.OnFailure;
import io.starling.rabbitmq.RuleKeys.In;
import io.starling.rabbitmq.RuleKeys.Out;
import io.starling.router.port.UriPatterns;
import io.starling.settings.Suggestion;
import io.starling.settings.binding.Location;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds a rule from its keys, and checks what their declarations cannot. */
final class RuleReader {

  /** AMQP's limit for names, routing keys and properties. */
  static final int SHORT_STRING_MAX = 255;

  private static final int ENTRIES_MAX = 32;

  private final Reading reading;
  private final Findings findings;
  private final MemoryLimit memory = MemoryLimit.ofDocument(null);

  RuleReader(Reading reading) {
    this.reading = reading;
    this.findings = reading.findings();
  }

  Rule rule(Map<String, @Nullable Object> document) {
    Location at = compiled(reading.locate(document), compiler("", Set.of()), "out", "in");
    RuleKeys keys = at.bind(RuleKeys.class);
    at.refuseEmpty("name", "realm", "connection");
    Uri realm = Uri.of(keys.realm());
    at.require(
        !at.has("realm") || reading.hasRealm().test(realm), "realm", "there is no realm " + realm);
    Compiler ofEvents = compiler("event", MessageMaker.FACTS);
    Compiler ofMessages = compiler("message", EventMaker.FACTS);
    Rule rule =
        new Rule(
            keys.name(),
            realm,
            keys.connection(),
            keys.out().stream().map(it -> out(compiled(it, ofEvents).bind(Out.class))).toList(),
            keys.in().stream().map(it -> in(compiled(it, ofMessages).bind(In.class))).toList(),
            document,
            Map.of());
    checkEntries(rule);
    return rule;
  }

  private void checkEntries(Rule rule) {
    int entries = rule.out().size() + rule.in().size();
    if (entries == 0 || entries > ENTRIES_MAX) {
      findings.fault(
          "", "a rule needs 1 to " + ENTRIES_MAX + " entries in total in 'out' and 'in'");
    }
    List<String> queues = rule.in().stream().map(Rule.In::queue).toList();
    for (int i = 0; i < queues.size(); i++) {
      if (!queues.get(i).isEmpty() && queues.indexOf(queues.get(i)) < i) {
        findings.fault("/in/" + i + "/queue", "another entry already consumes this queue");
      }
    }
    List<? extends OutgoingEntry> durable = rule.durableEntries();
    if (durable.stream().map(OutgoingEntry::key).distinct().count() < durable.size()) {
      findings.fault("/out", "has two durable entries for one topic; put one into a second rule");
    }
  }

  private Rule.Out out(Out keys) {
    Location at = keys.at();
    requireShort(at, "exchange", "routing_key");
    String type = keys.declare() == null ? null : keys.declare().type();
    if (type != null && keys.exchange().isEmpty()) {
      at.report(MISTAKE, "declare", "the default exchange cannot be declared");
    }
    if (type != null && !type.matches("direct|fanout|headers|topic|x-.+")) {
      at.child("declare")
          .report(MISTAKE, "type", "expected direct, fanout, headers, topic or x-...");
    }
    Durability durability = Durability.of(keys.durable(), true);
    OnFailure onFailure = keys.onFailure();
    if (onFailure == null && keys.onNack() == Rule.OnNack.FAIL) {
      // A retry would undo on_nack, so a history must not change this default.
      onFailure = durability == Durability.DURABLE ? OnFailure.RETRY : OnFailure.DROP;
    }
    Uri deadLetter = null;
    if (keys.deadLetter() != null) {
      deadLetter = topic(at, "dead_letter", keys.deadLetter(), MatchPolicy.EXACT);
      at.refuse("has no effect with dead_letter", "on_failure");
    } else if (keys.onNack() == Rule.OnNack.FAIL && onFailure == OnFailure.RETRY) {
      at.error("on_nack", "has no effect without dead_letter or on_failure: drop");
    }
    return new Rule.Out(
        topic(at, "topic", keys.topic(), keys.match()),
        keys.match(),
        durability,
        keys.exchange(),
        type,
        template(keys, at),
        keys.onNack(),
        onFailure,
        deadLetter);
  }

  private static Rule.Template template(Out keys, Location at) {
    Stream.of("routing_key", "body").map(at::child).forEach(RuleReader::requireBraces);
    at.child("headers").children().forEach(RuleReader::requireBraces);
    Set<String> known = new TreeSet<>(AmqpMessage.TEXT_PROPERTIES);
    known.addAll(AmqpMessage.NUMBER_PROPERTIES);
    for (Location property : at.child("properties").children()) {
      String name = property.name();
      requireBraces(property);
      if (!known.contains(name)) {
        property.error(
            "is not an AMQP property; " + Suggestion.of(name, known).orElse("put it into headers"));
      } else if (AmqpMessage.NUMBER_PROPERTIES.contains(name)
          && property.value() instanceof String) {
        property.report(MISTAKE, "expected a number");
      }
    }
    Expression routingKey =
        Objects.requireNonNullElse(
            keys.routingKey(), new Expression.Path(List.of("event", "topic")));
    return new Rule.Template(
        routingKey, keys.body(), keys.encoding(), keys.headers(), keys.properties());
  }

  private static Rule.In in(In keys) {
    Location at = keys.at();
    requireShort(at, "queue");
    Stream.of("topic", "args", "kwargs", "id").map(at::child).forEach(RuleReader::requireBraces);
    if (keys.topic() instanceof Expression.Constant(Object topic) && topic != null) {
      at.require(topic instanceof String, "topic", "expected a string");
      if (topic(at, "topic", topic.toString(), MatchPolicy.EXACT)
          .text()
          .matches("(wamp|starling)\\..*")) {
        at.report(MISTAKE, "topic", "is reserved for the router");
      }
    }
    return new Rule.In(
        keys.queue(),
        keys.prefetch(),
        keys.declare() == null ? null : declaration(keys.declare()),
        new Rule.Mapping(keys.topic(), keys.encoding(), keys.args(), keys.kwargs(), keys.id()),
        keys.onFailure());
  }

  private static Rule.Declaration declaration(RuleKeys.Queue queue) {
    queue.bindings().forEach(it -> requireShort(it.at(), "exchange", "routing_key"));
    return new Rule.Declaration(
        queue.type(),
        queue.bindings().stream()
            .map(it -> new Rule.Binding(it.exchange(), it.routingKey()))
            .toList());
  }

  private Compiler compiler(String root, Set<String> facts) {
    return new Compiler(Map.of(), path -> pathError(path, root, facts), findings::fault, memory);
  }

  private static @Nullable String pathError(List<String> path, String root, Set<String> facts) {
    if (facts.isEmpty()) {
      return "cannot be an expression";
    }
    if (!path.getFirst().equals(root)) {
      return path.getFirst() + " is not known; an expression here must begin with " + root;
    }
    return path.size() < 2 || facts.contains(path.get(1))
        ? null
        : root
            + "."
            + path.get(1)
            + " is not known; use "
            + String.join(", ", new TreeSet<>(facts));
  }

  private static void requireBraces(Location at) {
    if (at.value() instanceof String text
        && text.matches(
            "event\\.(topic|args|kwargs|details|publication_id)\\b.*"
                + "|message\\.(body|headers|properties|routing_key)\\b.*")) {
      at.error("looks like an expression; write \"{{" + text + "}}\"");
    }
  }

  private static Uri topic(Location at, String key, String text, MatchPolicy match) {
    at.refuseEmpty(key);
    String mistake = UriPatterns.mistake(match, Uri.of(text));
    if (mistake != null) {
      at.error(key, mistake);
    }
    return Uri.of(text);
  }

  private static void requireShort(Location at, String... keys) {
    for (String key : keys) {
      if (at.child(key).value() instanceof String text
          && text.getBytes(UTF_8).length > SHORT_STRING_MAX) {
        at.error(key, "is longer than " + SHORT_STRING_MAX + " bytes");
      }
    }
  }
}
