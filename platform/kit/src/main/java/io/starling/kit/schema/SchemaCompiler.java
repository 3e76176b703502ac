package io.starling.kit.schema;

import io.starling.kit.schema.CompiledSchema.Assertion;
import io.starling.kit.schema.CompiledSchema.Choice;
import io.starling.kit.schema.CompiledSchema.PatternProperty;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compiles one schema and all that it refers to. It uses a queue, so long chains need no stack. */
final class SchemaCompiler {

  /** Estimated bytes of a compiled schema, without its values and patterns. */
  private static final int SCHEMA_SIZE = 320;

  private final CheckBudget budget = CheckBudget.present();
  private final Object root;
  private final Function<String, @Nullable Object> sharedTargets;
  private final Map<String, CompiledSchema> shared;
  private final Map<String, CompiledSchema> newlyShared = new HashMap<>();
  private final IdentityHashMap<Object, CompiledSchema> known = new IdentityHashMap<>();
  private final Deque<CompiledSchema> pending = new ArrayDeque<>();

  /**
   * Creates a compiler for one schema of a {@link SchemaSet}.
   *
   * @param shared the compiled shared schemas by reference, to which a successful run adds
   */
  SchemaCompiler(
      Object root,
      Function<String, @Nullable Object> sharedTargets,
      Map<String, CompiledSchema> shared) {
    this.root = root;
    this.sharedTargets = sharedTargets;
    this.shared = shared;
  }

  /** Compiles a schema that stands alone, and is not in the {@link StandardForm} yet. */
  static CompiledSchema ofAnyDraft(Object written) {
    return new SchemaCompiler(
            StandardForm.of(written, CheckBudget.present()), _ -> null, new HashMap<>())
        .run();
  }

  CompiledSchema run() {
    CompiledSchema compiled = schema(root);
    List<Union> unions = new ArrayList<>();
    for (CompiledSchema next = pending.poll(); next != null; next = pending.poll()) {
      compileAssertions(next);
      linkCombinations(next);
      linkMembers(next);
      next.classify();
      Collections.addAll(unions, next.unions);
    }
    unions.forEach(union -> union.index(budget));
    newlyShared.forEach(shared::putIfAbsent);
    return compiled;
  }

  private CompiledSchema schema(Object written) {
    budget.take(SCHEMA_SIZE);
    return known.computeIfAbsent(
        written,
        _ -> {
          pending.add(new CompiledSchema(written));
          return pending.getLast();
        });
  }

  private CompiledSchema target(String reference) {
    CompiledSchema compiled = shared.get(reference);
    if (compiled != null) {
      return compiled;
    }
    Object outside = sharedTargets.apply(reference);
    if (outside != null) {
      return newlyShared.computeIfAbsent(reference, _ -> schema(outside));
    }
    Object inside = JsonPointers.resolve(root, reference);
    return schema(
        inside instanceof Map || inside instanceof Boolean
            ? inside
            : new CompiledSchema.Missing(reference));
  }

  private void compileAssertions(CompiledSchema schema) {
    List<Choice> choices = new ArrayList<>();
    if (schema.written.containsKey("const")) {
      choices.add(choice(schema, "const", Collections.singletonList(schema.written.get("const"))));
    }
    if (schema.written.get("enum") instanceof List<?> values) {
      choices.add(choice(schema, "enum", values));
    }
    schema.choices = choices.toArray(Choice[]::new);
    budget.spend((long) Evaluation.STEP * schema.written.size());
    schema.assertions =
        Stream.concat(
                Stream.of(Assertions.NO_TEXT).filter(_ -> schema.isBinary),
                schema.written.entrySet().stream()
                    .map(it -> Assertions.of(it.getKey().toString(), it.getValue())))
            .filter(Objects::nonNull)
            .toArray(Assertion[]::new);
    schema.required = names(schema.written.get("required")).toArray(String[]::new);
    schema.dependentRequired = byName(schema, "dependentRequired", this::names);
  }

  private Choice choice(CompiledSchema schema, String keyword, List<?> values) {
    Choice choice = new Choice(schema, keyword, new HashSet<>(), EnumSet.noneOf(ValueType.class));
    for (Object value : values) {
      String text = Canonical.of(value, budget);
      budget.take(Canonical.ENTRY_SIZE + text.length());
      choice.values().add(text);
      choice.types().add(ValueType.of(value));
    }
    return choice;
  }

  private void linkCombinations(CompiledSchema schema) {
    List<CompiledSchema> allOf = new ArrayList<>(list(schema, "allOf"));
    if (schema.written.get("$ref") instanceof String reference) {
      allOf.addFirst(target(reference));
    }
    schema.allOf = allOf.toArray(CompiledSchema[]::new);
    schema.unions =
        Stream.of("anyOf", "oneOf")
            .filter(keyword -> schema.written.get(keyword) instanceof List)
            .map(keyword -> new Union(keyword, list(schema, keyword)))
            .toArray(Union[]::new);
    schema.not = one(schema, "not");
    schema.condition = one(schema, "if");
    schema.then = one(schema, "then");
    schema.otherwise = one(schema, "else");
    schema.dependentSchemas = byName(schema, "dependentSchemas", this::schema);
  }

  private void linkMembers(CompiledSchema schema) {
    schema.properties = byName(schema, "properties", this::schema);
    schema.patternProperties =
        byName(schema, "patternProperties", this::schema).entrySet().stream()
            .map(it -> new PatternProperty(LinearPattern.orFailing(it.getKey()), it.getValue()))
            .toArray(PatternProperty[]::new);
    schema.additionalProperties = one(schema, "additionalProperties");
    schema.propertyNames = one(schema, "propertyNames");
    schema.unevaluatedProperties = one(schema, "unevaluatedProperties");
    schema.prefixItems = list(schema, "prefixItems").toArray(CompiledSchema[]::new);
    schema.items = one(schema, "items");
    schema.contains = one(schema, "contains");
    schema.unevaluatedItems = one(schema, "unevaluatedItems");
  }

  private @Nullable CompiledSchema one(CompiledSchema parent, String keyword) {
    Object written = parent.written.get(keyword);
    return written instanceof Map || written instanceof Boolean ? schema(written) : null;
  }

  private List<CompiledSchema> list(CompiledSchema parent, String keyword) {
    return parent.written.get(keyword) instanceof List<?> all
        ? all.stream().map(this::schema).toList()
        : List.of();
  }

  private List<String> names(@Nullable Object written) {
    List<?> all = written instanceof List<?> list ? list : List.of();
    budget.take(Canonical.ENTRY_SIZE + (long) Long.BYTES * all.size());
    return all.stream().map(String::valueOf).toList();
  }

  private static <V> Map<String, V> byName(
      CompiledSchema parent, String keyword, Function<Object, V> compile) {
    if (!(parent.written.get(keyword) instanceof Map<?, ?> all)) {
      return Map.of();
    }
    Map<String, V> compiled = new LinkedHashMap<>();
    all.forEach((name, written) -> compiled.put(name.toString(), compile.apply(written)));
    return compiled;
  }
}
