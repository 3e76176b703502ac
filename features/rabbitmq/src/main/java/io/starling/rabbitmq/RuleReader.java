package io.starling.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.documents.Fields;
import io.starling.documents.Findings;
import io.starling.documents.expression.Compiler;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.MemoryLimit;
import io.starling.kit.document.Reading;
import io.starling.router.port.UriPatterns;
import io.starling.settings.Suggestion;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Parses one rule, and reports all of its errors. */
final class RuleReader {

  /** AMQP's limit for names, routing keys and properties. */
  static final int SHORT_STRING_MAX = 255;

  private static final int ENTRIES_MAX = 32;
  private static final int PREFETCH = 500;
  private static final int PREFETCH_MAX = 2000;

  private final Reading reading;
  private final Findings findings;
  private final MemoryLimit memory = MemoryLimit.ofDocument(null);

  RuleReader(Reading reading) {
    this.reading = reading;
    this.findings = reading.findings();
  }

  Rule rule(Map<String, @Nullable Object> document) {
    Map<String, @Nullable Object> head = new LinkedHashMap<>(document);
    Object out = head.remove("out");
    Object in = head.remove("in");
    Fields fields = object(compiler("", Set.of()).compile(head, ""), "");
    String name = fields.name("name", null);
    if (!name.matches("[\\w.-]{0,64}")) {
      findings.fault("/name", "expected up to 64 letters, digits, dots, dashes and underscores");
    }
    Uri realm = Uri.of(fields.name("realm", null));
    if (document.get("realm") != null && !reading.hasRealm().test(realm)) {
      findings.fault("/realm", "there is no realm " + realm);
    }
    String connection = fields.name("connection", "default");
    fields.find("out", "in");
    fields.warnOfOthers();
    Compiler ofEvents = compiler("event", MessageMaker.FACTS);
    Compiler ofMessages = compiler("message", EventMaker.FACTS);
    Rule rule =
        new Rule(
            name,
            realm,
            connection,
            list(out == null ? null : ofEvents.compile(out, "/out"), "/out", this::out),
            list(in == null ? null : ofMessages.compile(in, "/in"), "/in", this::in),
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
    List<Rule.Out> durable = rule.durableEntries();
    if (durable.stream().map(Rule.Out::key).distinct().count() < durable.size()) {
      findings.fault("/out", "has two durable entries for one topic; put one into a second rule");
    }
  }

  private Rule.Out out(Fields fields) {
    MatchPolicy match = fields.choice("match", MatchPolicy.EXACT);
    Uri topic = topic(fields, "topic", match);
    boolean isDurable = fields.flag("durable", false);
    String exchange = shortString(fields, "exchange", null);
    String type = null;
    if (fields.find("declare") != null) {
      Fields declare = fields.section("declare");
      type = declare.name("type", "topic");
      declare.warnOfOthers();
      if (exchange.isEmpty()) {
        findings.mistake(declare.pointer(), "the default exchange cannot be declared");
      }
      if (!type.matches("direct|fanout|headers|topic|x-.+")) {
        findings.mistake(
            declare.pointer("type"), "expected direct, fanout, headers, topic or x-...");
      }
    }
    Rule.OnFailure onFailure =
        fields.choice("on_failure", isDurable ? Rule.OnFailure.RETRY : Rule.OnFailure.DROP);
    Uri deadLetter =
        fields.find("dead_letter") == null ? null : topic(fields, "dead_letter", MatchPolicy.EXACT);
    if (deadLetter != null && fields.find("on_failure") != null) {
      findings.fault(fields.pointer("on_failure"), "has no effect with dead_letter");
    }
    Rule.OnNack onNack = fields.choice("on_nack", Rule.OnNack.RETRY);
    if (onNack == Rule.OnNack.FAIL && deadLetter == null && onFailure == Rule.OnFailure.RETRY) {
      findings.fault(
          fields.pointer("on_nack"), "has no effect without dead_letter or on_failure: drop");
    }
    Rule.Template template = template(fields);
    fields.warnOfOthers();
    return new Rule.Out(
        topic, match, isDurable, exchange, type, template, onNack, onFailure, deadLetter);
  }

  private Rule.Template template(Fields fields) {
    Expression routingKey = expression(fields, "routing_key");
    if (routingKey instanceof Expression.Constant constant && constant.value() instanceof String) {
      shortString(fields, "routing_key", null);
    }
    Map<String, Expression> properties = members(fields, "properties");
    Set<String> known = new TreeSet<>(AmqpMessage.TEXT_PROPERTIES);
    known.addAll(AmqpMessage.NUMBER_PROPERTIES);
    for (String name : properties.keySet()) {
      if (AmqpMessage.NUMBER_PROPERTIES.contains(name)
          && properties.get(name) instanceof Expression.Constant constant
          && constant.value() instanceof String) {
        findings.mistake(Compiler.pointer(fields.pointer("properties"), name), "expected a number");
      }
      if (!known.contains(name)) {
        findings.fault(
            Compiler.pointer(fields.pointer("properties"), name),
            "is not an AMQP property; " + Suggestion.of(name, known).orElse("put it into headers"));
      }
    }
    return new Rule.Template(
        routingKey != null
            ? routingKey
            : compiler("event", MessageMaker.FACTS).compile("{{event.topic}}", ""),
        expression(fields, "body"),
        fields.choice("encoding", Rule.Encoding.JSON),
        members(fields, "headers"),
        properties);
  }

  private Rule.In in(Fields fields) {
    String queue = shortString(fields, "queue", null);
    if (queue.isEmpty()) {
      findings.fault(fields.pointer("queue"), "is empty");
    }
    long prefetch = fields.number("prefetch", PREFETCH);
    if (prefetch < 1 || prefetch > PREFETCH_MAX) {
      findings.fault(fields.pointer("prefetch"), "expected 1 to " + PREFETCH_MAX);
    }
    Expression topic = fields.need("topic");
    if (topic instanceof Expression.Constant constant && constant.value() != null) {
      expression(fields, "topic");
      if (topic(fields, "topic", MatchPolicy.EXACT).text().matches("(wamp|starling)\\..*")) {
        findings.mistake(fields.pointer("topic"), "is reserved for the router");
      }
    }
    Rule.Mapping mapping =
        new Rule.Mapping(
            topic,
            fields.choice("encoding", Rule.Encoding.JSON),
            expression(fields, "args"),
            expression(fields, "kwargs"),
            expression(fields, "id"));
    Rule.Declaration declaration =
        fields.find("declare") == null ? null : declaration(fields.section("declare"));
    fields.warnOfOthers();
    return new Rule.In(queue, (int) prefetch, declaration, mapping);
  }

  private Rule.Declaration declaration(Fields fields) {
    String type = fields.name("type", "quorum");
    if (!List.of("quorum", "classic").contains(type)) {
      findings.fault(fields.pointer("type"), "expected quorum or classic");
    }
    List<Rule.Binding> bindings =
        list(fields.find("bindings"), fields.pointer("bindings"), this::binding);
    fields.warnOfOthers();
    return new Rule.Declaration(type, bindings);
  }

  private Rule.Binding binding(Fields fields) {
    Rule.Binding binding =
        new Rule.Binding(
            shortString(fields, "exchange", null), shortString(fields, "routing_key", "#"));
    fields.warnOfOthers();
    return binding;
  }

  // ----------------------------------------------------------------------------------- values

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

  private Fields object(Expression value, String at) {
    Fields fields = Fields.of(value, at, findings);
    if (fields.find("enabled") != null) {
      findings.mistake(fields.pointer("enabled"), "has no effect; pause the rule instead");
    }
    return fields;
  }

  private <T> List<T> list(@Nullable Expression value, String at, Function<Fields, T> reader) {
    List<T> all = new ArrayList<>();
    if (value instanceof Expression.Elements list) {
      for (Expression element : list.elements()) {
        all.add(reader.apply(object(element, at + "/" + all.size())));
      }
    } else if (value != null && !value.equals(new Expression.Constant(List.of()))) {
      findings.fault(at, "expected a list");
    }
    return List.copyOf(all);
  }

  private Map<String, Expression> members(Fields fields, String key) {
    Fields section = fields.section(key);
    if (!(fields.find(key) instanceof Expression.Members object)) {
      return Map.of();
    }
    object.members().keySet().forEach(name -> expression(section, name));
    return object.members();
  }

  private @Nullable Expression expression(Fields fields, String key) {
    Expression found = fields.find(key);
    if (found instanceof Expression.Constant constant
        && constant.value() instanceof String text
        && text.matches(
            "event\\.(topic|args|kwargs|details|publication_id)\\b.*"
                + "|message\\.(body|headers|properties|routing_key)\\b.*")) {
      findings.fault(fields.pointer(key), "looks like an expression; write \"{{" + text + "}}\"");
    }
    return found;
  }

  private Uri topic(Fields fields, String key, MatchPolicy match) {
    Uri topic = Uri.of(fields.name(key, null));
    String mistake = UriPatterns.mistake(match, topic);
    if (mistake != null) {
      findings.fault(fields.pointer(key), mistake);
    }
    return topic;
  }

  private String shortString(Fields fields, String key, @Nullable String fallback) {
    String text = fields.text(key, fallback);
    if (text.getBytes(UTF_8).length > SHORT_STRING_MAX) {
      findings.fault(fields.pointer(key), "is longer than " + SHORT_STRING_MAX + " bytes");
    }
    return text;
  }
}
