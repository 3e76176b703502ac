package io.starling.kit.schema;

import io.starling.wamp.message.Untyped;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * One schema object with its keywords parsed and its subschemas linked. Schemas can be recursive,
 * so {@link SchemaCompiler} creates it empty and fills it later. It never changes once it is
 * published.
 */
final class CompiledSchema {

  /** A keyword that needs no subschema, such as {@code minimum}. */
  record Assertion(String keyword, Set<ValueType> types, BiPredicate<Object, CheckBudget> test) {}

  /** An {@code enum} or {@code const}, with its values in {@link Canonical} form. */
  record Choice(CompiledSchema owner, String keyword, Set<String> values, Set<ValueType> types) {}

  record PatternProperty(LinearPattern pattern, CompiledSchema schema) {}

  /** Stands for the target of a dangling reference. It refuses only the values that reach it. */
  record Missing(String reference) {}

  private static final Set<String> PLAIN_KEYWORDS =
      Set.of(
          "type",
          "items",
          "minItems",
          "maxItems",
          "properties",
          "required",
          "additionalProperties");

  /** Common keywords that refuse no value. If one is missing here, validation is only slower. */
  private static final Set<String> INERT_KEYWORDS =
      Set.of(
          "$schema",
          "$defs",
          "$comment",
          "title",
          "description",
          "default",
          "examples",
          "format",
          "deprecated",
          "readOnly",
          "writeOnly");

  final Map<?, ?> written;
  final boolean isFalse;
  final boolean isBinary;
  final EnumSet<ValueType> types;

  Choice[] choices = {};
  Assertion[] assertions = {};

  /** Includes the target of {@code $ref}. */
  CompiledSchema[] allOf = {};

  Union[] unions = {};
  @Nullable CompiledSchema not;
  @Nullable CompiledSchema condition;
  @Nullable CompiledSchema then;
  @Nullable CompiledSchema otherwise;

  String[] required = {};
  Map<String, List<String>> dependentRequired = Map.of();
  Map<String, CompiledSchema> dependentSchemas = Map.of();
  Map<String, CompiledSchema> properties = Map.of();
  PatternProperty[] patternProperties = {};
  @Nullable CompiledSchema additionalProperties;
  @Nullable CompiledSchema propertyNames;
  @Nullable CompiledSchema unevaluatedProperties;

  CompiledSchema[] prefixItems = {};
  @Nullable CompiledSchema items;
  @Nullable CompiledSchema contains;
  @Nullable CompiledSchema unevaluatedItems;

  /** Whether the schema restricts values only with the {@link #PLAIN_KEYWORDS}. */
  boolean isPlain;

  /** Whether the schema only refers to the one in {@link #allOf}. */
  boolean isReference;

  /** Null unless the schema is plain, allows objects, and describes their fields. */
  @Nullable PlainFields plainFields;

  double minItems;
  double maxItems;

  CompiledSchema(Object schema) {
    written =
        schema instanceof Missing(String reference)
            ? Map.of(Failure.NOTHING, reference)
            : Untyped.members(schema);
    isFalse = Boolean.FALSE.equals(schema) || schema instanceof Missing;
    isBinary = WampSchema.isBinary(written);
    types = ValueType.named(written.get("type"), isBinary);
  }

  /** Derives what a {@link StreamedEvaluation} needs, once the keywords are compiled. */
  void classify() {
    isPlain = !isFalse && hasOnly(PLAIN_KEYWORDS);
    isReference = allOf.length == 1 && hasOnly(Set.of("$ref"));
    plainFields =
        isPlain && types.contains(ValueType.OBJECT) && describesFields()
            ? PlainFields.of(this)
            : null;
    minItems = number("minItems", 0);
    maxItems = number("maxItems", Double.POSITIVE_INFINITY);
  }

  private boolean hasOnly(Set<String> keywords) {
    return written.keySet().stream()
        .map(String::valueOf)
        .allMatch(key -> keywords.contains(key) || INERT_KEYWORDS.contains(key));
  }

  boolean describesFields() {
    return !properties.isEmpty()
        || patternProperties.length > 0
        || additionalProperties != null
        || propertyNames != null;
  }

  double number(String keyword, double fallback) {
    return written.get(keyword) instanceof Number number ? number.doubleValue() : fallback;
  }

  /** Returns this schema, and all that {@code $ref} and {@code allOf} add to it. */
  List<CompiledSchema> conjunction(CheckBudget budget) {
    List<CompiledSchema> all = new ArrayList<>(List.of(this));
    Set<CompiledSchema> seen = new HashSet<>(all);
    for (int i = 0; i < all.size(); i++) {
      budget.spend(8L * Evaluation.STEP * (1 + all.get(i).allOf.length));
      Arrays.stream(all.get(i).allOf).filter(seen::add).forEach(all::add);
    }
    return all;
  }
}
