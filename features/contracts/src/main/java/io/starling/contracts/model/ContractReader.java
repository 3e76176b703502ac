package io.starling.contracts.model;

import io.starling.contracts.model.ContractKeys.ErrorKeys;
import io.starling.contracts.model.ContractKeys.ProcedureKeys;
import io.starling.contracts.model.ContractKeys.TopicKeys;
import io.starling.documents.DocumentBinder;
import io.starling.documents.Findings;
import io.starling.documents.expression.Compiler;
import io.starling.documents.json.Json;
import io.starling.kit.schema.Violation;
import io.starling.kit.work.RealmWorkers;
import io.starling.settings.Schema;
import io.starling.settings.binding.Location;
import io.starling.settings.binding.Spelling;
import io.starling.wamp.message.Untyped;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the structure of a contract, and reports each error with its JSON pointer. */
public final class ContractReader {

  private static final Pattern TYPE_NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_.-]{0,255}");

  private final Findings findings;

  private ContractReader(Findings findings) {
    this.findings = findings;
  }

  /** Reads a contract, and validates its schemas and examples too. */
  public static Contract validated(Map<?, ?> document, Findings findings) {
    // YAML has no binary values. This gives its strings the meaning that they have in WAMP's JSON.
    Map<String, Object> copy =
        Untyped.members(Json.read(Json.write(Spelling.standard(ContractKeys.class, document))));
    boolean isImported = SchemaImport.apply(copy, findings);
    Contract contract = stored(copy, findings);
    boolean isEmpty =
        contract.procedures().isEmpty()
            && contract.topics().isEmpty()
            && contract.types().isEmpty();
    if (isEmpty
        && !findings.hasFaults()
        && !Schema.of(ContractKeys.class).names().containsAll(document.keySet())) {
      findings.fault("", "expected a contract, with procedures, topics or types");
    }
    if (isImported && new SchemaValidation(contract, findings).run()) {
      new ExampleValidation(contract, findings).run();
    }
    return contract;
  }

  /** Reads a contract that a node has validated before. */
  public static Contract stored(Map<?, ?> document, Findings findings) {
    return new ContractReader(findings).contract(Untyped.members(document));
  }

  private Contract contract(Map<String, Object> document) {
    ContractKeys keys = new DocumentBinder(findings).locate(document).bind(ContractKeys.class);
    Map<String, Object> types = Untyped.members(document.get("types"));
    for (String type : types.keySet()) {
      if (!TYPE_NAME.matcher(type).matches()) {
        findings.fault(
            Compiler.pointer("/types", type),
            "a type's name consists of letters, digits, '_', '.' and '-', and starts with a"
                + " letter");
      }
    }
    List<Procedure> procedures = keys.procedures().values().stream().map(this::procedure).toList();
    List<Topic> topics = topics(keys.topics());
    return new Contract(
        keys.name(),
        keys.version(),
        keys.title(),
        keys.description(),
        new SharedTypes(types),
        procedures,
        topics,
        Stream.concat(
                procedures.stream().map(Procedure::uri), topics.stream().map(it -> it.uri().text()))
            .sorted()
            .toList(),
        document);
  }

  private Procedure procedure(Location value) {
    RealmWorkers.checkTime();
    String uri = value.name();
    ProcedureKeys keys = value.orEmpty().bind(ProcedureKeys.class);
    String at = Compiler.pointer("/procedures", uri);
    ContractUris.checkProcedure(uri, at, findings);
    Map<String, Object> entry = Untyped.members(value.value());
    List<?> written = Objects.requireNonNullElse(keys.described().positional(), List.of());
    value.require(Values.areStrings(written), "positional", "expected a list of names");
    List<String> positional =
        written.stream().filter(String.class::isInstance).map(String::valueOf).toList();
    if (new HashSet<>(positional).size() < positional.size()) {
      findings.fault(at + "/positional", "names an argument twice");
    }
    Object further = entry.getOrDefault(Procedure.ALSO_POSITIONAL, List.of());
    Set<Object> names = new HashSet<>(positional);
    if (!(further instanceof List<?> list
        && list.stream().allMatch(it -> it instanceof String && names.add(it)))) {
      findings.fault(
          at + "/" + Procedure.ALSO_POSITIONAL, "expected a list of further names, each once");
    }
    return new Procedure(
        uri,
        keys.described().labels().title(),
        keys.described().labels().description(),
        keys.described().arguments() == null ? null : Untyped.members(entry.get("arguments")),
        positional,
        keys.described().result(),
        keys.progress(),
        keys.errors().values().stream().map(this::error).toList(),
        examples(keys.examples(), ContractKeys.CallExample.class),
        entry);
  }

  private NamedError error(Location at) {
    ContractUris.checkError(at.name(), DocumentBinder.pointer(at), findings);
    ErrorKeys keys = at.orEmpty().bind(ErrorKeys.class);
    return new NamedError(at.name(), keys.description(), keys.details());
  }

  private List<Topic> topics(Map<String, Location> entries) {
    List<Topic> topics = new ArrayList<>();
    Map<String, String> byWildcard = new HashMap<>();
    entries.forEach(
        (uri, entry) -> {
          Topic topic = topic(uri, entry);
          topics.add(topic);
          String other = byWildcard.put(topic.uri().wildcard(), uri);
          if (other != null) {
            findings.fault(Compiler.pointer("/topics", uri), "matches the same topics as " + other);
          }
        });
    return List.copyOf(topics);
  }

  private Topic topic(String uri, Location value) {
    RealmWorkers.checkTime();
    TopicKeys keys = value.orEmpty().bind(TopicKeys.class);
    String at = Compiler.pointer("/topics", uri);
    TopicTemplate template = TopicTemplate.of(uri);
    ContractUris.checkTopic(template, at, findings);
    Map<String, Object> entry = Untyped.members(value.value());
    Map<String, Object> parameters = Untyped.members(entry.get("parameters"));
    Set<String> names = Set.copyOf(template.parameters());
    parameters.forEach(
        (name, schema) -> {
          String pointer = Compiler.pointer(at + "/parameters", name);
          if (!names.contains(name)) {
            findings.fault(
                pointer, "the topic's URI has no parameter {" + Violation.brief(name) + "}");
          } else if (!"string".equals(Untyped.members(schema).getOrDefault("type", "string"))) {
            findings.fault(
                pointer + "/type",
                "a URI parameter is always a string; restrict its values with the keyword"
                    + " 'pattern'");
          }
        });
    return new Topic(
        template,
        keys.labels().title(),
        keys.labels().description(),
        parameters,
        keys.payload(),
        examples(keys.examples(), ContractKeys.EventExample.class),
        entry);
  }

  private static List<Example> examples(List<Location> items, Class<? extends Record> type) {
    items.forEach(item -> item.orEmpty().bind(type));
    return items.stream().map(item -> new Example(Untyped.members(item.value()))).toList();
  }
}
