package io.starling.kit.schema;

import io.starling.kit.schema.CompiledSchema.Assertion;
import io.starling.kit.schema.CompiledSchema.Choice;
import io.starling.kit.schema.CompiledSchema.PatternProperty;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Validates one value. By default, it stops at the first failure. Each method returns null for a
 * match.
 *
 * <p>The parameter {@code evaluated} collects the positions of the fields or items that a schema
 * has described. It is null unless {@code unevaluatedProperties} or {@code unevaluatedItems} needs
 * it.
 */
final class Evaluation {

  /** The work of applying one schema or keyword. */
  static final int STEP = 4;

  /** Deeper schemas might not fit on a thread's stack. */
  private static final int DEPTH_MAX = 800;

  private final CheckBudget budget;
  private boolean isJson;
  private int continuations;
  private int depth;

  Evaluation(CheckBudget budget) {
    this.budget = budget;
  }

  /**
   * Returns an evaluation that knows only JSON's types: text and binary values are both strings,
   * and NaN is a number.
   *
   * @param continuations how often it continues with the next field or item after a failure
   */
  static Evaluation ofJson(CheckBudget budget, int continuations) {
    Evaluation evaluation = new Evaluation(budget);
    evaluation.isJson = true;
    evaluation.continuations = continuations;
    return evaluation;
  }

  @Nullable Failure check(CompiledSchema schema, @Nullable Object value) {
    return check(schema, value, ValueType.of(value), null);
  }

  private @Nullable Failure check(
      CompiledSchema schema, @Nullable Object value, ValueType type, @Nullable BitSet outer) {
    Failure failure = checkOwn(schema, value, type);
    if (failure != null) {
      return failure;
    }
    if (++depth > DEPTH_MAX) {
      throw new IllegalArgumentException(
          "is infinitely recursive, or is nested in more than " + DEPTH_MAX + " schemas");
    }
    CompiledSchema rest =
        type == ValueType.OBJECT ? schema.unevaluatedProperties : schema.unevaluatedItems;
    BitSet evaluated = type.isContainer() && (outer != null || rest != null) ? new BitSet() : null;
    if (type == ValueType.OBJECT && value instanceof Map<?, ?> object) {
      failure = checkObject(schema, object, evaluated);
    } else if (type == ValueType.ARRAY && value instanceof List<?> items) {
      failure = checkArray(schema, items, evaluated);
    }
    if (failure == null) {
      failure = checkCombinations(schema, value, type, evaluated);
    }
    if (failure == null && evaluated != null) {
      budget.spend(STEP + evaluated.length() / Long.SIZE);
      failure = rest == null ? null : checkUnevaluated(rest, value, evaluated);
      if (failure == null && outer != null) {
        outer.or(evaluated);
      }
    }
    depth--;
    return failure;
  }

  private @Nullable Failure checkOwn(
      CompiledSchema schema, @Nullable Object value, ValueType type) {
    budget.spendOnSchema(schema.assertions.length);
    if (schema.isFalse
        || !(schema.types.contains(type) || (isJson && schema.types.contains(type.inJson())))) {
      return Failure.of(schema, schema.isFalse ? Failure.NOTHING : "type", type);
    }
    for (Choice choice : schema.choices) {
      if (!choice.types().contains(type)
          || !choice.values().contains(Canonical.of(value, budget))) {
        return Failure.of(schema, choice.keyword(), type);
      }
    }
    for (Assertion assertion : schema.assertions) {
      if (value != null
          && assertion.types().contains(type)
          && !assertion.test().test(value, budget)
          && !(isJson && assertion.equals(Assertions.NO_TEXT))) {
        return Failure.of(schema, assertion.keyword(), type);
      }
    }
    return null;
  }

  private @Nullable Failure checkCombinations(
      CompiledSchema schema, @Nullable Object value, ValueType type, @Nullable BitSet evaluated) {
    Failure failure = null;
    for (int i = 0; failure == null && i < schema.allOf.length; i++) {
      failure = check(schema.allOf[i], value, type, evaluated);
    }
    for (int i = 0; failure == null && i < schema.unions.length; i++) {
      failure = checkUnion(schema, schema.unions[i], value, type, evaluated);
    }
    if (failure == null && schema.not != null && check(schema.not, value) == null) {
      return Failure.of(schema, "not", type);
    }
    if (failure == null && schema.condition != null) {
      CompiledSchema branch =
          check(schema.condition, value, type, evaluated) == null ? schema.then : schema.otherwise;
      return branch == null ? null : check(branch, value, type, evaluated);
    }
    return failure;
  }

  private @Nullable Failure checkUnion(
      CompiledSchema schema,
      Union union,
      @Nullable Object value,
      ValueType type,
      @Nullable BitSet evaluated) {
    List<Failure> failures = new ArrayList<>();
    long kept = 0;
    int matches = 0;
    int decisive = union.isExclusive ? 2 : evaluated == null ? 1 : Integer.MAX_VALUE;
    for (CompiledSchema alternative : union.candidates(value, budget)) {
      Failure failure = check(alternative, value, type, evaluated);
      if (failure != null) {
        long size = (long) Canonical.ENTRY_SIZE * (failure.expected().size() + failure.depth());
        budget.take(size);
        kept += size;
        failures.add(failure);
      } else if (++matches == decisive) {
        break;
      }
    }
    budget.release(kept);
    if (matches == 0) {
      budget.spend(STEP * (8L + failures.size()));
      return union.explain(failures, Failure.of(schema, union.keyword, type));
    }
    return matches > 1 && union.isExclusive ? Failure.of(schema, union.keyword, type) : null;
  }

  private @Nullable Failure checkObject(
      CompiledSchema schema, Map<?, ?> object, @Nullable BitSet evaluated) {
    Failure all = null;
    for (String name : schema.required) {
      if (!has(object, name)) {
        all = Failure.ofMissing(schema, name, null).after(all);
        if (continuations-- <= 0) {
          return all;
        }
      }
    }
    if (schema.describesFields()) {
      int position = 0;
      for (Map.Entry<?, ?> field : object.entrySet()) {
        String name = String.valueOf(field.getKey());
        Failure failure = schema.propertyNames == null ? null : check(schema.propertyNames, name);
        if (failure != null) {
          return failure.under(null, false).after(all);
        }
        failure = checkField(schema, name, field.getValue(), position++, evaluated);
        if (failure != null) {
          all = failure.under(name, schema.properties.containsKey(name)).after(all);
          if (continuations-- <= 0) {
            return all;
          }
        }
      }
    }
    return all != null || (schema.dependentRequired.isEmpty() && schema.dependentSchemas.isEmpty())
        ? all
        : checkDependents(schema, object, evaluated);
  }

  private boolean has(Map<?, ?> object, String name) {
    budget.spend(STEP + name.length() / Long.SIZE);
    return object.containsKey(name);
  }

  private @Nullable Failure checkField(
      CompiledSchema schema,
      String name,
      @Nullable Object value,
      int position,
      @Nullable BitSet evaluated) {
    budget.spend(STEP);
    CompiledSchema applied = schema.properties.get(name);
    Failure failure = applied == null ? null : check(applied, value);
    for (PatternProperty each : schema.patternProperties) {
      if (failure == null && each.pattern().isIn(name)) {
        applied = each.schema();
        failure = check(applied, value);
      }
    }
    if (applied == null && schema.additionalProperties != null) {
      applied = schema.additionalProperties;
      failure = check(applied, value);
    }
    if (applied != null && evaluated != null) {
      evaluated.set(position);
    }
    return failure;
  }

  private @Nullable Failure checkDependents(
      CompiledSchema schema, Map<?, ?> object, @Nullable BitSet evaluated) {
    for (var each : schema.dependentRequired.entrySet()) {
      for (String name : has(object, each.getKey()) ? each.getValue() : List.<String>of()) {
        if (!has(object, name)) {
          return Failure.ofMissing(schema, name, each.getKey());
        }
      }
    }
    for (var each : schema.dependentSchemas.entrySet()) {
      Failure failure =
          has(object, each.getKey())
              ? check(each.getValue(), object, ValueType.OBJECT, evaluated)
              : null;
      if (failure != null) {
        return failure;
      }
    }
    return null;
  }

  private @Nullable Failure checkArray(
      CompiledSchema schema, List<?> items, @Nullable BitSet evaluated) {
    Failure all = null;
    int index = 0;
    for (; index < items.size(); index++) {
      CompiledSchema applied =
          index < schema.prefixItems.length ? schema.prefixItems[index] : schema.items;
      if (applied == null) {
        break;
      }
      Failure failure = check(applied, items.get(index));
      if (failure != null) {
        all = failure.under(index, true).after(all);
        if (continuations-- <= 0) {
          return all;
        }
      }
    }
    if (evaluated != null) {
      evaluated.set(0, index);
    }
    return all != null || schema.contains == null
        ? all
        : checkContains(schema, schema.contains, items, evaluated);
  }

  private @Nullable Failure checkContains(
      CompiledSchema schema, CompiledSchema wanted, List<?> items, @Nullable BitSet evaluated) {
    int matches = 0;
    for (int i = 0; i < items.size(); i++) {
      if (check(wanted, items.get(i)) == null) {
        matches++;
        if (evaluated != null) {
          evaluated.set(i);
        }
      }
    }
    if (matches < schema.number("minContains", 1)) {
      return Failure.of(schema, matches == 0 ? "contains" : "minContains", ValueType.ARRAY);
    }
    return matches > schema.number("maxContains", matches)
        ? Failure.of(schema, "maxContains", ValueType.ARRAY)
        : null;
  }

  private @Nullable Failure checkUnevaluated(
      CompiledSchema rest, @Nullable Object container, BitSet evaluated) {
    int position = 0;
    if (container instanceof Map<?, ?> object) {
      for (Map.Entry<?, ?> field : object.entrySet()) {
        budget.spend(1);
        Failure failure = evaluated.get(position++) ? null : check(rest, field.getValue());
        if (failure != null) {
          return failure.under(field.getKey(), false);
        }
      }
    } else if (container instanceof List<?> items) {
      for (; position < items.size(); position++) {
        budget.spend(1);
        Failure failure = evaluated.get(position) ? null : check(rest, items.get(position));
        if (failure != null) {
          return failure.under(position, true);
        }
      }
    }
    evaluated.set(0, position);
    return null;
  }
}
