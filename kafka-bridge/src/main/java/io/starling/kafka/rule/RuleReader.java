package io.starling.kafka.rule;

import static io.starling.documents.DocumentBinder.compiled;
import static java.util.Objects.requireNonNullElse;

import io.starling.documents.DocumentBinder;
import io.starling.documents.Findings;
import io.starling.documents.expression.Compiler;
import io.starling.documents.expression.Compiler.Definition;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.Expression.Constant;
import io.starling.documents.expression.ExpressionException;
import io.starling.documents.expression.MemoryLimit;
import io.starling.kafka.feature.RuleKeys;
import io.starling.kit.document.Reading;
import io.starling.router.port.UriPatterns;
import io.starling.settings.Schema;
import io.starling.settings.Severity;
import io.starling.settings.binding.Location;
import io.starling.wamp.message.Copies;
import io.starling.wamp.message.ReceiverLists;
import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the rules of one document from their keys, and checks them against the node. */
public final class RuleReader {

  /**
   * The node state that rules are checked against.
   *
   * @param hasRealm whether a realm exists
   * @param clients the connection names
   * @param topics the aliases of Kafka topics
   */
  public record Surroundings(
      Predicate<Uri> hasRealm, Set<String> clients, Map<String, String> topics) {}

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

  private static final Map<String, Set<String>> OF_RECORDS =
      Map.of(
          "record",
          Set.of("topic", "partition", "offset", "timestamp", "key", "headers", "value"),
          "broker",
          Set.of("node", "agent"));

  private static final Map<String, Set<String>> OF_CALLS =
      Map.of(
          "call",
          Set.of("id", "realm", "procedure", "args", "kwargs", "caller", "caller_authid"),
          "broker",
          Set.of("node", "agent"));

  private final Surroundings surroundings;
  private final Findings findings;
  private final MemoryLimit memory = MemoryLimit.ofDocument(null);
  private String id = "";

  /** Creates a reader for a single document. */
  public RuleReader(Surroundings surroundings, Findings findings) {
    this.surroundings = surroundings;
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

  /** Parses a document, or returns null if it has errors. */
  public @Nullable RuleDocument read(@Nullable Object value) {
    Location top = new DocumentBinder(findings).locate(value);
    RuleKeys keys =
        compiled(top, compiler(Map.of()), "subscriptions", "consumers", "calls", "producers")
            .bind(RuleKeys.class);
    top.refuseEmpty("id");
    id = keys.id();
    if (Stream.of(keys.subscriptions(), keys.consumers(), keys.calls(), keys.producers())
        .allMatch(List::isEmpty)) {
      top.error("has no subscriptions, consumers, calls or producers");
    }
    Map<String, @Nullable Object> document = new LinkedHashMap<>();
    top.children().forEach(member -> document.put(member.name(), member.value()));
    RuleDocument rules =
        new RuleDocument(
            id,
            document,
            keys.subscriptions().stream().map(this::outgoing).toList(),
            keys.consumers().stream().map(this::incoming).toList(),
            keys.calls().stream().map(this::call).toList(),
            keys.producers().stream().map(this::producer).toList());
    return findings.hasFaults() ? null : rules;
  }

  private OutgoingRule outgoing(Location rule) {
    var keys = compiled(rule, compiler(OF_EVENTS)).bind(RuleKeys.Subscription.class);
    RuleKeys.Match match = keys.match().scope();
    RuleKeys.ProduceOptions options = keys.action().options();
    Location at = options.target().at();
    Schema.of(RuleKeys.ProduceOptions.class).ignored().stream()
        .filter(at::names)
        .forEach(name -> at.report(Severity.WARNING, name, noEffect(name)));
    String whenFull = requireNonNullElse(options.spoolFull(), "refuse");
    return new OutgoingRule(
        id,
        client(options.target().clientId(), at),
        realm(match.realm(), match.at()),
        match.options().match(),
        pattern(match, "topic", keys.match().topic()),
        template(keys.action().record(), options.target()),
        options.acknowledge(),
        options.ackTimeout(),
        at.names("spool_full") ? constant(OutgoingRule.WhenFull.class, whenFull) : null,
        options.ignoreReceiverLists());
  }

  private static String noEffect(String bondyOption) {
    return bondyOption.equals("partitioner")
        ? "has no effect: Kafka chooses the partition by key, unless partition is set"
        : "has no effect; set client properties in kafka.clients.NAME.properties in the node's"
            + " configuration";
  }

  private IncomingRule incoming(Location rule) {
    var keys = compiled(rule, compiler(OF_RECORDS)).bind(RuleKeys.Consumer.class);
    RuleKeys.Publish action = keys.action();
    RuleKeys.PublishOptions options = action.options();
    if (options.retain() instanceof Constant(Object retain) && !(retain instanceof Boolean)) {
      rule.child("action").child("options").error("retain", "must be true or false");
    }
    refuseUnreadReceivers(rule.child("action"));
    return new IncomingRule(
        id,
        client(keys.clientId(), rule),
        keys.topics(),
        requireNonNullElse(keys.group(), "starling-" + id),
        constant(IncomingRule.Start.class, keys.start()),
        realm(action.realm(), rule.child("action")),
        action.topic(),
        content(keys.decoding(), action.arguments()),
        new EventOptions(
            options.retain(), receiverLists(options, rule.child("action").child("options"))),
        options.subscriberTimeout(),
        keys.deadLetterTopic());
  }

  /** As unknown keys, these lists would be ignored, and the events would reach every subscriber. */
  private static void refuseUnreadReceivers(Location action) {
    ReceiverLists.NAMES.stream()
        .filter(action::names)
        .forEach(list -> action.report(Severity.UNUSABLE, list, "belongs in 'options'"));
    Location options = action.child("options");
    for (String list : List.of("eligible", "exclude")) {
      if (options.names(list)) {
        String remedy = "use " + list + "_authid or " + list + "_authrole";
        options.report(Severity.UNUSABLE, list, "is not supported; " + remedy);
      }
    }
  }

  /**
   * A stored rule can have a blank key. That excludes no user, but must not make all users
   * eligible.
   */
  private static Map<String, Expression> receiverLists(RuleKeys.PublishOptions keys, Location at) {
    Map<String, Expression> lists = new LinkedHashMap<>();
    lists.compute("eligible_authid", (_, _) -> keys.eligibleAuthid());
    lists.compute("eligible_authrole", (_, _) -> keys.eligibleAuthrole());
    lists.compute("exclude_authid", (_, _) -> present(keys.excludeAuthid()));
    lists.compute("exclude_authrole", (_, _) -> present(keys.excludeAuthrole()));
    lists.forEach(
        (name, list) -> {
          if (present(list) != null && !list.needs(List.of())) {
            try {
              new EventOptions(null, Map.of(name, list)).receivers(Map.of());
            } catch (ExpressionException invalid) {
              at.report(Severity.UNUSABLE, name, invalid.text());
            }
          }
        });
    return lists;
  }

  private CallRule call(Location rule) {
    var keys = compiled(rule, compiler(OF_CALLS), "reply").bind(RuleKeys.Call.class);
    var reply = compiled(keys.reply(), compiler(OF_RECORDS)).bind(RuleKeys.Reply.class);
    RuleKeys.Match match = keys.match().scope();
    RuleKeys.RequestOptions options = keys.action().options();
    Expression header = new Expression.Path(List.of("record", "headers", CallRule.Reply.ID));
    return new CallRule(
        id,
        client(options.target().clientId(), options.target().at()),
        realm(match.realm(), match.at()),
        match.options().match(),
        pattern(match, "procedure", keys.match().procedure()),
        template(keys.action().record(), options.target()),
        options.timeout(),
        options.openMax(),
        new CallRule.Reply(
            reply.topic(),
            requireNonNullElse(reply.id(), header),
            reply.error(),
            content(reply.decoding(), reply.arguments())));
  }

  private ProducerRule producer(Location rule) {
    var keys = compiled(rule, compiler(Map.of())).bind(RuleKeys.Producer.class);
    String client = requireNonNullElse(keys.clientId(), "default");
    return new ProducerRule(
        rule.names("client_id") ? client(client, rule) : null,
        realm(keys.realm(), rule),
        Copies.ofSet(keys.topics()));
  }

  /**
   * Returns an expression compiler.
   *
   * @param outside the allowed roots of paths, each with its allowed fields
   */
  private Compiler compiler(Map<String, Set<String>> outside) {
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

  private static RecordTemplate template(RuleKeys.Template keys, RuleKeys.Target target) {
    return new RecordTemplate(
        keys.topic(),
        present(keys.key()),
        keys.value(),
        keys.headers(),
        present(target.partition()),
        target.encoding());
  }

  private static @Nullable Expression present(@Nullable Expression expression) {
    return new Constant(null).equals(expression) ? null : expression;
  }

  private static Content content(RuleKeys.Decoding decoding, RuleKeys.Arguments arguments) {
    return new Content(
        constant(Content.Format.class, decoding.encoding()), arguments.args(), arguments.kwargs());
  }

  private static <E extends Enum<E>> E constant(Class<E> type, String choice) {
    return Enum.valueOf(type, choice.toUpperCase(Locale.ROOT));
  }

  private static Uri pattern(RuleKeys.Match match, String key, String text) {
    String mistake = UriPatterns.mistake(match.options().match(), Uri.of(text));
    if (mistake != null) {
      match.at().report(Severity.UNUSABLE, key, mistake.replace("match: ", "options.match: "));
    }
    return Uri.of(text);
  }

  private Uri realm(String name, Location at) {
    if (at.has("realm") && !surroundings.hasRealm().test(Uri.of(name))) {
      at.error("realm", "there is no realm " + name);
    }
    return Uri.of(name);
  }

  private String client(String client, Location at) {
    if (!surroundings.clients().isEmpty() && !surroundings.clients().contains(client)) {
      at.error(
          "client_id",
          "there is no connection kafka.clients."
              + client
              + " on this node; the configured connections are "
              + String.join(", ", new TreeSet<>(surroundings.clients())));
    }
    return client;
  }
}
