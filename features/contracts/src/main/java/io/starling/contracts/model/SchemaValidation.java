package io.starling.contracts.model;

import io.starling.documents.Findings;
import io.starling.documents.expression.Compiler;
import io.starling.kit.schema.CheckBudget;
import io.starling.kit.schema.JsonPointers;
import io.starling.kit.schema.SchemaSyntax;
import io.starling.kit.schema.Subschemas;
import io.starling.kit.schema.Violation;
import io.starling.kit.work.RealmWorkers;
import io.starling.settings.Suggestion;
import io.starling.wamp.message.Untyped;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates the schemas of a contract: their keywords, their references and their size. */
final class SchemaValidation {

  private static final int DEPTH_MAX = 64;

  /** The pointer to a subschema is copied for everything below it. */
  private static final int STEP_MAX = 256;

  /** The pointers of the subschemas that apply to the same value as their parent. */
  private static final Pattern IN_PLACE =
      Pattern.compile("(?s)/(?:allOf|anyOf|oneOf|not|if|then|else|dependentSchemas)(?:/.*)?");

  private final Contract contract;
  private final Findings findings;
  private final Set<Object> acyclic = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Set<Object> schemas = Collections.newSetFromMap(new IdentityHashMap<>());
  private final List<Reference> references = new ArrayList<>();
  private boolean isValid = true;

  /** A schema with a {@code $ref}, and the schema that {@code #} means there. */
  private record Reference(String at, String text, Object schema, Object root) {}

  SchemaValidation(Contract contract, Findings findings) {
    this.contract = contract;
    this.findings = findings;
  }

  /** Returns whether the schemas can be used. */
  boolean run() {
    Map<String, Object> all = new LinkedHashMap<>();
    contract.types().forEach((name, schema) -> all.put(Compiler.pointer("/types", name), schema));
    Map<String, Object> used = ContractSchemas.of(contract.document());
    all.putAll(used);
    all.forEach((at, schema) -> walk(schema, at, used.containsKey(at) ? schema : Map.of(), 0));
    if (isValid) {
      all.forEach(this::checkKeywordValues);
      references.forEach(this::checkTarget);
    }
    if (isValid && ContractSchemas.size(contract) > ContractSchemas.SIZE_MAX) {
      fault(
          "",
          "is too large: its schemas exceed "
              + limit()
              + ". A shared type counts each time it is used");
    }
    if (isValid) {
      references.forEach(this::checkCycle);
      used.forEach(this::checkDefinitions);
    }
    return isValid;
  }

  private static String limit() {
    return ContractSchemas.SIZE_MAX + " values";
  }

  private void walk(@Nullable Object schema, String at, Object root, int depth) {
    if (!(schema instanceof Map || schema instanceof Boolean)) {
      fault(at, "expected a JSON Schema, such as {type: string}");
      return;
    }
    if (depth > DEPTH_MAX) {
      fault(at, "is nested more than " + DEPTH_MAX + " levels deep");
      return;
    }
    schemas.add(schema);
    isValid &= new KeywordValidation(Untyped.members(schema), at, findings).run();
    if (Untyped.members(schema).get("$ref") instanceof String text) {
      references.add(new Reference(at + "/$ref", text, schema, root));
    }
    Subschemas.forEach(
        schema,
        (pointer, part) -> {
          if (pointer.length() > STEP_MAX) {
            fault(at, "has a property or definition whose name is too long");
          } else {
            walk(part, at + pointer, root, depth + 1);
          }
        });
  }

  private void checkKeywordValues(String at, Object schema) {
    RealmWorkers.checkTime();
    try {
      Violation wrong = CheckBudget.forSchemas().run(() -> SchemaSyntax.error(schema));
      if (wrong != null) {
        fault(at + wrong.field(), wrong.problem());
      }
    } catch (IllegalArgumentException tooLarge) {
      fault(at, String.valueOf(tooLarge.getMessage()));
    }
  }

  private void checkTarget(Reference reference) {
    String text = Violation.brief(reference.text);
    if (!JsonPointers.isPlain(reference.text)) {
      fault(
          reference.at,
          "cannot refer to " + text + "; add the schema to types, and write '#/types/NAME'");
    } else if (!schemas.contains(target(reference.text, reference.root))) {
      String name = text.substring(text.lastIndexOf('/') + 1);
      fault(
          reference.at,
          "there is no schema at "
              + text
              + Suggestion.of(name, contract.types().keySet()).map(it -> "; " + it).orElse(""));
    }
  }

  private @Nullable Object target(String reference, Object root) {
    boolean isShared = reference.startsWith(SharedTypes.PREFIX);
    return JsonPointers.resolve(isShared ? contract.document() : root, reference);
  }

  private void checkCycle(Reference reference) {
    if (isValid && !ends(reference.schema, reference.root, 0)) {
      fault(
          reference.at,
          "starts a chain of references that is circular or longer than "
              + DEPTH_MAX
              + " references. A type can refer to itself only inside an object's property or an"
              + " array's item");
    }
  }

  /** Returns whether validation reaches an end, or a part of the value, from a schema. */
  private boolean ends(@Nullable Object schema, Object root, int depth) {
    if (!(schema instanceof Map<?, ?> keywords) || acyclic.contains(schema)) {
      return true;
    }
    List<@Nullable Object> next = new ArrayList<>();
    if (keywords.get("$ref") instanceof String reference) {
      next.add(target(reference, root));
    }
    Subschemas.forEach(
        schema,
        (pointer, part) -> {
          if (IN_PLACE.matcher(pointer).matches()) {
            next.add(part);
          }
        });
    if (depth > DEPTH_MAX || !next.stream().allMatch(part -> ends(part, root, depth + 1))) {
      return false;
    }
    acyclic.add(schema);
    return true;
  }

  private void checkDefinitions(String at, Object schema) {
    Map<String, Object> own = Untyped.members(Untyped.members(schema).get("$defs"));
    for (String name : own.isEmpty() ? Set.<String>of() : contract.shared().usedBy(schema)) {
      if (own.containsKey(name)) {
        fault(
            Compiler.pointer(at + "/$defs", name),
            "has the same name as a shared type; rename one of the two");
      }
    }
  }

  private void fault(String at, String text) {
    isValid = false;
    findings.fault(at, text);
  }
}
