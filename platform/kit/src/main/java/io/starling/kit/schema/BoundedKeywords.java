package io.starling.kit.schema;

import dev.harrel.jsonschema.EvaluationContext;
import dev.harrel.jsonschema.Evaluator;
import dev.harrel.jsonschema.EvaluatorFactory;
import dev.harrel.jsonschema.JsonNode;
import dev.harrel.jsonschema.SchemaParsingContext;
import io.starling.documents.json.Json;
import io.starling.wamp.message.Result;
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
 */
record BoundedKeywords(Subject subject) implements EvaluatorFactory {

  /** What is validated. */
  enum Subject {
    /** Schemas, whose patterns must be supported. */
    SCHEMAS,
    /** JSON values. A binary value counts as a string. */
    JSON_VALUES
  }

  /** About what the library keeps of a step. */
  private static final int STEP_SIZE = 200;

  /** Dividing decimals such as 1e308 and 1e-308 takes as long as many steps. */
  private static final int DIVISION_SIZE = 20 * STEP_SIZE;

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
    int step = keyword.equals("multipleOf") ? DIVISION_SIZE : STEP_SIZE;
    int size = step + length + (NAMING.contains(keyword) ? text(value).length() : 0);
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
      case "contentEncoding" -> (_, _) -> Evaluator.Result.success();
      case "format" ->
          subject == Subject.SCHEMAS && value.isString() && value.asString().equals("regex")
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
      checkBudget.take(size + (isQuoting ? lengthOf(node) : 0));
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
    Set<String> values = new HashSet<>();
    allowed.forEach(each -> values.add(comparable(each)));
    String fault =
        Violation.brief(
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
    Set<String> before = new HashSet<>();
    boolean isUnique =
        !node.isArray() || node.asArray().stream().allMatch(item -> before.add(comparable(item)));
    return isUnique ? Evaluator.Result.success() : Evaluator.Result.failure("has a duplicate item");
  }

  private static int lengthOf(JsonNode node) {
    return node instanceof PlainNode plain && plain.value() instanceof String text
        ? text.length()
        : 0;
  }

  private static String comparable(JsonNode node) {
    String text =
        Canonical.of(
            node instanceof PlainNode plain ? plain.value() : node.asString(),
            CheckBudget.present());
    CheckBudget.present().take(text.length());
    return text;
  }
}
