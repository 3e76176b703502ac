package io.starling.graphql.library;

import graphql.language.ArrayValue;
import graphql.language.Document;
import graphql.language.InputObjectTypeDefinition;
import graphql.language.InputValueDefinition;
import graphql.language.NonNullType;
import graphql.language.ObjectValue;
import graphql.language.TypeName;
import graphql.language.Value;
import graphql.schema.idl.TypeUtil;
import io.starling.graphql.engine.Failure;
import io.starling.kit.work.RealmWorkers;
import io.starling.wamp.message.WampUris;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Measures how many values an input type expands to, with its required objects and its defaults.
 *
 * <p>A type that contains the next one twice doubles at each level, and graphql-java follows every
 * path without a way to stop it. The sizes are therefore computed first, once for each field.
 */
final class InputSizes {

  private static final int TYPE_MAX = 1_000;
  private static final int SCHEMA_MAX = 100_000;

  private final Map<String, List<InputValueDefinition>> fieldsByType = new HashMap<>();
  private final IdentityHashMap<InputValueDefinition, Long> omittedSizes = new IdentityHashMap<>();
  private final Set<InputValueDefinition> open = Collections.newSetFromMap(new IdentityHashMap<>());

  private InputSizes(Document schema) {
    for (InputObjectTypeDefinition type :
        schema.getDefinitionsOfType(InputObjectTypeDefinition.class)) {
      fieldsByType
          .computeIfAbsent(type.getName(), _ -> new ArrayList<>())
          .addAll(type.getInputValueDefinitions());
    }
  }

  /**
   * Returns the largest number of values that one input object of a client can gain.
   *
   * @throws Failure if a type or the whole schema is too large, or if a type has no end
   */
  static long largest(Document schema) {
    InputSizes sizes = new InputSizes(schema);
    long largest = 0;
    for (String type : sizes.fieldsByType.keySet()) {
      largest = Math.max(largest, sizes.ofEmptyObject(type) - 1);
    }
    long total = 0;
    for (InputValueDefinition input : Nodes.all(schema, InputValueDefinition.class)) {
      total += Math.max(sizes.ofOmitted(input), sizes.ofEmptyObject(typeOf(input)));
      if (total > SCHEMA_MAX) {
        throw error(
            input,
            "makes the schema's inputs exceed the limit of "
                + SCHEMA_MAX
                + " required and default values");
      }
    }
    return largest;
  }

  private long ofEmptyObject(String type) {
    long size = 1;
    for (InputValueDefinition field : fieldsByType.getOrDefault(type, List.of())) {
      RealmWorkers.checkTime();
      size = bounded(size + ofOmitted(field), field);
    }
    return size;
  }

  private long ofOmitted(InputValueDefinition field) {
    Long known = omittedSizes.get(field);
    if (known != null) {
      return known;
    }
    if (!open.add(field)) {
      throw error(field, "requires itself; make one field in the cycle nullable");
    }
    boolean isRequiredObject =
        field.getType() instanceof NonNullType required
            && required.getType() instanceof TypeName
            && fieldsByType.containsKey(typeOf(field));
    Value<?> fallback = field.getDefaultValue();
    long size =
        Math.max(
            isRequiredObject ? ofEmptyObject(typeOf(field)) : 0,
            fallback == null ? 0 : ofLiteral(fallback, field));
    open.remove(field);
    omittedSizes.put(field, size);
    return size;
  }

  private long ofLiteral(Value<?> literal, InputValueDefinition owner) {
    long size = 1;
    if (literal instanceof ArrayValue list) {
      for (Value<?> item : list.getValues()) {
        size = bounded(size + ofLiteral(item, owner), owner);
      }
    } else if (literal instanceof ObjectValue object) {
      Map<String, Value<?>> given = new HashMap<>();
      object.getObjectFields().forEach(field -> given.put(field.getName(), field.getValue()));
      for (InputValueDefinition field : fieldsByType.getOrDefault(typeOf(owner), List.of())) {
        RealmWorkers.checkTime();
        Value<?> value = given.get(field.getName());
        size = bounded(size + (value == null ? ofOmitted(field) : ofLiteral(value, field)), owner);
      }
    }
    return size;
  }

  private static String typeOf(InputValueDefinition input) {
    return Objects.requireNonNull(TypeUtil.unwrapAll(input.getType()).getName());
  }

  private static long bounded(long size, InputValueDefinition field) {
    if (size > TYPE_MAX) {
      throw error(field, "expands to more than " + TYPE_MAX + " required and default values");
    }
    return size;
  }

  private static Failure error(InputValueDefinition input, String text) {
    return Failure.of(
        WampUris.LIMIT_EXCEEDED,
        "line " + Nodes.line(input) + ": the input " + input.getName() + " " + text);
  }
}
