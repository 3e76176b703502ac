package io.starling.kafka.rule;

import io.starling.documents.Fields;
import io.starling.documents.Findings;
import io.starling.documents.expression.Compiler;
import io.starling.documents.expression.Compiler.Definition;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.MemoryLimit;
import io.starling.kafka.rule.RuleReader.Surroundings;
import io.starling.router.port.UriPatterns;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Reads what several kinds of rules have in common. */
final class RuleParts {

  private static final long MILLIS_MAX = 86_400_000;
  private static final String DEFAULT_CLIENT = "default";

  private static final Map<String, Set<String>> OF_RECORDS =
      Map.of(
          "record",
          Set.of("topic", "partition", "offset", "timestamp", "key", "headers", "value"),
          "broker",
          Set.of("node", "agent"));

  private final Surroundings surroundings;
  private final Findings findings;
  private final MemoryLimit memory = MemoryLimit.ofDocument(null);

  RuleParts(Surroundings surroundings, Findings findings) {
    this.surroundings = surroundings;
    this.findings = findings;
  }

  // ---------------------------------------------------------------------------- expressions

  /** Compiles expressions about records of Kafka. */
  Compiler ofRecords() {
    return compiler(OF_RECORDS);
  }

  /**
   * Compiles expressions.
   *
   * @param outside what paths begin with, and the names that may follow
   */
  Compiler compiler(Map<String, Set<String>> outside) {
    Map<String, Definition> topics = new LinkedHashMap<>();
    topics.put("topics", new Definition(surroundings.topics(), ""));
    return new Compiler(
        Map.of("kafka", topics), names -> fault(names, outside), findings::fault, memory);
  }

  private static @Nullable String fault(List<String> names, Map<String, Set<String>> outside) {
    Set<String> known = outside.get(names.getFirst());
    if (known == null) {
      return names.getFirst()
          + " is not known; an expression must begin with "
          + String.join(", ", new TreeSet<>(outside.keySet()))
          + " or kafka";
    }
    return names.size() > 1 && !known.contains(names.get(1))
        ? names.getFirst()
            + "."
            + names.get(1)
            + " is not known; use "
            + String.join(", ", new TreeSet<>(known))
        : null;
  }

  // ---------------------------------------------------------------------------- records

  /** Reads how a record for Kafka is made. */
  RecordTemplate template(Fields action, Fields options) {
    Expression key = action.find("key");
    return new RecordTemplate(
        action.need("topic"),
        present(key),
        action.find("value"),
        headers(action),
        present(options.find("partition")),
        choice(
            options,
            "encoding",
            "json",
            name ->
                Arrays.stream(SerializerFormat.values())
                    .filter(format -> format.name().equalsIgnoreCase(name))
                    .findFirst()
                    .orElse(null),
            SerializerFormat.JSON));
  }

  private Map<String, Expression> headers(Fields action) {
    Expression found = action.find("headers");
    if (found instanceof Expression.Members members) {
      return members.members();
    }
    if (found != null) {
      findings.fault(action.pointer("headers"), "must be an object");
    }
    return Map.of();
  }

  private static @Nullable Expression present(@Nullable Expression expression) {
    return expression instanceof Expression.Constant constant && constant.value() == null
        ? null
        : expression;
  }

  /**
   * Reads what records of Kafka have for sessions.
   *
   * @param arguments has args and kwargs
   * @param encoding has the encoding
   */
  Content content(Fields arguments, Fields encoding) {
    return new Content(
        choice(encoding, "encoding", "json", Content.Format.values()),
        arguments.find("args"),
        arguments.find("kwargs"));
  }

  // ---------------------------------------------------------------------------- single values

  MatchPolicy match(Fields match) {
    Fields matching = match.section("options");
    MatchPolicy policy =
        choice(matching, "match", "exact", name -> MatchPolicy.of(name), MatchPolicy.EXACT);
    matching.warnOfOthers();
    return policy;
  }

  Uri pattern(Fields match, String name, MatchPolicy policy) {
    Uri pattern = Uri.of(match.text(name, null));
    String mistake = UriPatterns.mistake(policy, pattern);
    if (mistake != null) {
      findings.unusable(match.pointer(name), mistake.replace("match: ", "options.match: "));
    }
    return pattern;
  }

  Uri realm(Fields fields, String name) {
    String text = fields.text(name, null);
    Uri realm = Uri.of(text);
    if (!text.equals("null") && !surroundings.hasRealm().test(realm)) {
      findings.fault(fields.pointer(name), "there is no realm " + text);
    }
    return realm;
  }

  String client(Fields fields) {
    String client = fields.text("client_id", DEFAULT_CLIENT);
    if (!surroundings.clients().isEmpty() && !surroundings.clients().contains(client)) {
      findings.fault(
          fields.pointer("client_id"),
          "there is no connection kafka.clients."
              + client
              + " on this node; the configured connections are "
              + String.join(", ", new TreeSet<>(surroundings.clients())));
    }
    return client;
  }

  Duration millis(Fields fields, String name, long usual) {
    return Duration.ofMillis(number(fields, name, usual, MILLIS_MAX));
  }

  long number(Fields fields, String name, long usual, long max) {
    long number = fields.number(name, usual);
    if (number < 1 || number > max) {
      findings.fault(fields.pointer(name), "must be a number from 1 to " + max);
      return usual;
    }
    return number;
  }

  <E extends Enum<E>> E choice(Fields fields, String name, String usual, E[] all) {
    return choice(
        fields,
        name,
        usual,
        text ->
            Arrays.stream(all)
                .filter(one -> one.name().toLowerCase(Locale.ROOT).equals(text.replace('-', '_')))
                .findFirst()
                .orElse(null),
        all[0]);
  }

  /** What a text stands for. */
  interface Meaning<T> {
    @Nullable T of(String text);
  }

  <T> T choice(Fields fields, String name, String usual, Meaning<T> meaning, T faulty) {
    String text = fields.text(name, usual);
    T found = meaning.of(text);
    if (found == null) {
      findings.fault(fields.pointer(name), "'" + text + "' is not a supported value");
      return faulty;
    }
    return found;
  }
}
