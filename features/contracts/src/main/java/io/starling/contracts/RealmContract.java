package io.starling.contracts;

import io.starling.contracts.ToolKind.Tool;
import io.starling.contracts.model.Contract;
import io.starling.contracts.model.ContractSchemas;
import io.starling.contracts.model.Procedure;
import io.starling.contracts.model.SharedTypes;
import io.starling.kit.schema.Subschemas;
import io.starling.kit.schema.Violation;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Merges all descriptions of a realm into one valid contract, for {@code contract export}. */
final class RealmContract {

  private final Map<String, Object> types = new LinkedHashMap<>();
  private final Map<String, Object> procedures = new TreeMap<>();
  private final Map<String, Object> topics = new TreeMap<>();
  private final Consumer<String> warnings;

  private RealmContract(Consumer<String> warnings) {
    this.warnings = warnings;
  }

  /**
   * Returns the contract as plain values.
   *
   * @param served the result of {@code starling.procedure.list}
   * @param warnings gets each description that is left out, with the reason
   */
  static Map<String, Object> of(
      Uri realm,
      List<Contract> contracts,
      List<Tool> tools,
      List<?> served,
      Consumer<String> warnings) {
    RealmContract merged = new RealmContract(warnings);
    contracts.forEach(merged::addContract);
    tools.forEach(tool -> merged.add(tool.isTopic(), tool.uri().text(), tool.description()));
    for (Object each : served) {
      Map<String, Object> entry = Untyped.members(each);
      String uri = String.valueOf(entry.get("uri"));
      if ("exact".equals(entry.get("match"))
          && !merged.procedures.containsKey(uri)
          && !uri.startsWith("starling.")) {
        merged.add(false, uri, Untyped.members(entry.get("description")));
      }
    }
    Map<String, Object> document = new LinkedHashMap<>();
    String name = realm.text().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_.-]|^(?=[^a-z])", "x");
    document.put("name", name.substring(0, Math.min(64, name.length())));
    if (contracts.size() == 1) {
      contracts.getFirst().document().forEach(document::putIfAbsent);
    }
    document.put("types", merged.types);
    document.put("procedures", merged.procedures);
    document.put("topics", merged.topics);
    return document;
  }

  private void addContract(Contract contract) {
    Map<String, String> names = typeNames(contract);
    UnaryOperator<Object> renamed =
        schema -> Subschemas.withReferences(schema, reference -> renamed(reference, names));
    contract.types().forEach((name, schema) -> types.put(names.get(name), renamed.apply(schema)));
    contract
        .procedures()
        .forEach(
            it -> procedures.putIfAbsent(it.uri(), ContractSchemas.map(it.document(), renamed)));
    contract
        .topics()
        .forEach(
            it -> topics.putIfAbsent(it.uri().text(), ContractSchemas.map(it.document(), renamed)));
  }

  /** A type whose name an earlier contract has used gets its contract's name as a prefix. */
  private Map<String, String> typeNames(Contract contract) {
    Set<String> taken = new HashSet<>(types.keySet());
    taken.addAll(contract.types().keySet());
    Map<String, String> names = new HashMap<>();
    for (String name : contract.types().keySet()) {
      String unique = name;
      while (types.containsKey(name) && !taken.add(unique)) {
        unique = contract.name() + "." + unique;
      }
      names.put(name, unique);
    }
    return names;
  }

  private static String renamed(String reference, Map<String, String> names) {
    if (!reference.startsWith(SharedTypes.PREFIX)) {
      return reference;
    }
    String[] path = reference.substring(SharedTypes.PREFIX.length()).split("/", 2);
    path[0] = names.getOrDefault(path[0], path[0]);
    return SharedTypes.PREFIX + String.join("/", path);
  }

  /** Callees write their own descriptions, so an invalid one must not spoil the export. */
  private void add(boolean isTopic, String uri, Map<String, Object> description) {
    Map<String, Object> given = ContractSchemas.map(description, RealmContract::withoutDialect);
    try {
      String section = isTopic ? "topics" : "procedures";
      Contract one = Contract.of(Map.of("name", "one", section, Map.of(uri, given)));
      Object entry =
          isTopic ? one.topics().getFirst().document() : one.procedures().getFirst().document();
      (isTopic ? topics : procedures).merge(uri, entry, RealmContract::overridden);
    } catch (IllegalArgumentException invalid) {
      String reason = String.valueOf(invalid.getMessage()).lines().findFirst().orElse("");
      warnings.accept(Violation.brief(uri + " is left out: " + reason));
    }
  }

  /** Libraries add this keyword, which has no place inside a contract. */
  private static Object withoutDialect(Object schema) {
    if (!(schema instanceof Map)) {
      return schema;
    }
    Map<String, Object> copy = new LinkedHashMap<>(Untyped.members(schema));
    copy.remove("$schema");
    return copy;
  }

  /** A contract's examples need not match the schemas of a tool document. */
  private static Object overridden(Object ofContract, Object ofTool) {
    Map<String, Object> merged = new LinkedHashMap<>(Untyped.members(ofContract));
    if (Untyped.members(ofTool).containsKey("arguments")) {
      merged.keySet().removeAll(Set.of("examples", "positional", Procedure.ALSO_POSITIONAL));
    } else if (Untyped.members(ofTool).containsKey("result")) {
      merged.remove("examples");
    }
    merged.putAll(Untyped.members(ofTool));
    return merged;
  }
}
