package io.starling.agents.offer;

import dev.harrel.jsonschema.EvaluationContext;
import dev.harrel.jsonschema.Evaluator;
import dev.harrel.jsonschema.EvaluatorFactory;
import dev.harrel.jsonschema.JsonNode;
import dev.harrel.jsonschema.SchemaParsingContext;
import io.starling.documents.json.Json;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The keywords of JSON Schema, so that checking ends in time: each tells {@link CheckBudget} what
 * it takes, and those that the library would do in more than linear time are done here.
 *
 * @param isForSchemas whether schemas are checked, whose patterns have to be supported
 */
record BoundedKeywords(boolean isForSchemas) implements EvaluatorFactory {

  /** About what the library keeps of a step. */
  private static final int STEP_SIZE = 200;

  /** What only people read; the library would keep it for each value. */
  private static final Set<String> NOTES =
      Set.of("title", "description", "default", "examples", "deprecated", "readOnly", "writeOnly");

  private static final Set<String> REFERENCES = Set.of("$ref", "$dynamicRef", "$recursiveRef");

  /** Their faults repeat names of the schema. */
  private static final Set<String> NAMING =
      Set.of("required", "dependentRequired", "dependentSchemas", "dependencies");

  /** Their faults repeat the value. */
  private static final Set<String> QUOTING = Set.of("minLength", "maxLength");

  @Override
  public Optional<Evaluator> create(SchemaParsingContext context, String keyword, JsonNode value) {
    int length = value.getJsonPointer().length();
    int size = STEP_SIZE + length + (NAMING.contains(keyword) ? text(value).length() : 0);
    int way = REFERENCES.contains(keyword) ? length : 0;
    boolean isQuoting = QUOTING.contains(keyword);
    return keyword(context, keyword, value).map(does -> new Bounded(does, size, way, isQuoting));
  }

  private Optional<Evaluator> keyword(
      SchemaParsingContext context, String keyword, JsonNode value) {
    Evaluator own;
    try {
      own = own(context, keyword, value);
    } catch (IllegalArgumentException unsound) { // Which matters only if it is used.
      own =
          (_, _) -> {
            throw unsound;
          };
    }
    return own == null
        ? context.getDialect().getEvaluatorFactory().create(context, keyword, value)
        : Optional.of(own);
  }

  private @Nullable Evaluator own(SchemaParsingContext context, String keyword, JsonNode value) {
    return switch (keyword) {
      case "pattern" -> value.isString() ? matching(value.asString()) : null;
      case "patternProperties" -> value.isObject() ? matchingNames(context, value) : null;
      case "uniqueItems" -> value.isBoolean() && value.asBoolean() ? BoundedKeywords::unique : null;
      case "enum" -> value.isArray() ? oneOf(value.asArray()) : null;
      case "const" -> oneOf(List.of(value));
      case "format" ->
          isForSchemas && value.isString() && value.asString().equals("regex")
              ? BoundedKeywords::pattern
              : null;
      default -> NOTES.contains(keyword) ? (_, _) -> Evaluator.Result.success() : null;
    };
  }

  /**
   * A keyword whose steps are counted.
   *
   * @param size of a step
   * @param way how much longer the ways are that it leads to
   * @param isQuoting whether its fault repeats the value
   */
  private record Bounded(Evaluator does, int size, int way, boolean isQuoting)
      implements Evaluator {

    @Override
    public Result evaluate(EvaluationContext context, JsonNode node) {
      CheckBudget checkBudget = CheckBudget.present();
      checkBudget.take(size + (isQuoting && node.isString() ? node.asString().length() : 0));
      checkBudget.enter(way);
      try {
        return does.evaluate(context, node);
      } finally {
        checkBudget.leave(way);
      }
    }

    @Override
    public int getOrder() {
      return does.getOrder();
    }
  }

  /** Checks that a pattern in a schema is supported. */
  private static Evaluator.Result pattern(EvaluationContext context, JsonNode node) {
    if (node.isString()) {
      try {
        LinearPattern.of(node.asString());
      } catch (IllegalArgumentException unsound) {
        return Evaluator.Result.failure(String.valueOf(unsound.getMessage()));
      }
    }
    return Evaluator.Result.success();
  }

  private static Evaluator matching(String text) {
    LinearPattern pattern = LinearPattern.of(text);
    return (_, node) ->
        !node.isString() || pattern.isIn(node.asString())
            ? Evaluator.Result.success()
            : Evaluator.Result.failure("does not match " + text);
  }

  /** Schemas of properties, by patterns of their names. */
  private static Evaluator matchingNames(SchemaParsingContext context, JsonNode named) {
    Map<LinearPattern, String> schemas = new HashMap<>();
    named
        .asObject()
        .forEach(
            (pattern, schema) ->
                schemas.put(LinearPattern.of(pattern), context.getAbsoluteUri(schema)));
    return (evaluation, node) -> {
      if (!node.isObject()) {
        return Evaluator.Result.success();
      }
      Set<String> matched = new HashSet<>();
      boolean isSound = true;
      for (Map.Entry<String, JsonNode> property : node.asObject().entrySet()) {
        for (Map.Entry<LinearPattern, String> schema : schemas.entrySet()) {
          if (schema.getKey().isIn(property.getKey())) {
            matched.add(property.getKey());
            isSound &=
                evaluation.resolveInternalRefAndValidate(schema.getValue(), property.getValue());
          }
        }
      }
      return isSound ? Evaluator.Result.success(matched) : Evaluator.Result.failure();
    };
  }

  private static Evaluator oneOf(List<JsonNode> allowed) {
    Set<@Nullable Object> values = new HashSet<>();
    allowed.forEach(each -> values.add(comparable(each)));
    String fault =
        Offer.brief(
            allowed.stream()
                .map(BoundedKeywords::text)
                .collect(Collectors.joining(" or ", "expected ", "")));
    return (_, node) ->
        values.contains(comparable(node))
            ? Evaluator.Result.success()
            : Evaluator.Result.failure(fault);
  }

  private static String text(JsonNode node) {
    return Json.write(((PlainNode) node).value());
  }

  private static Evaluator.Result unique(EvaluationContext context, JsonNode node) {
    Set<@Nullable Object> before = new HashSet<>();
    boolean isUnique =
        !node.isArray() || node.asArray().stream().allMatch(item -> before.add(comparable(item)));
    return isUnique ? Evaluator.Result.success() : Evaluator.Result.failure("has a duplicate item");
  }

  /** Returns a value as an object that equals those of the same meaning. */
  private static @Nullable Object comparable(JsonNode node) {
    return switch (node.getNodeType()) {
      case NULL -> null;
      case BOOLEAN -> node.asBoolean();
      case STRING -> node.asString();
      case INTEGER, NUMBER -> number(node);
      case ARRAY -> node.asArray().stream().map(BoundedKeywords::comparable).toList();
      case OBJECT -> {
        Map<String, @Nullable Object> members = new HashMap<>();
        node.asObject().forEach((name, each) -> members.put(name, comparable(each)));
        yield members;
      }
    };
  }

  private static BigDecimal number(JsonNode node) {
    return node.asNumber().stripTrailingZeros();
  }
}
