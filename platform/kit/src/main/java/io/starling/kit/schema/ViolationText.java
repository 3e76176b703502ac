package io.starling.kit.schema;

import dev.harrel.jsonschema.Error;
import io.starling.documents.expression.Compiler;
import io.starling.documents.json.Json;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns the validator's errors into one {@link Violation}. Its own messages quote the value. */
final class ViolationText {

  /** A message is cut off long before it has listed this many. */
  private static final int ALTERNATIVES_MAX = 100;

  /** The property names that the schemas on the way to the error declare. */
  private final Set<String> declared = new HashSet<>();

  /** The schema that has the failed keyword. */
  private Map<?, ?> schema = Map.of();

  private String keyword = "";
  private String redactedField = "";
  private @Nullable Object found;

  private ViolationText(Object root, Error error) {
    findKeyword(root, error.getEvaluationPath());
  }

  static Violation of(List<Error> errors, Object root, @Nullable Object value) {
    if (errors.isEmpty()) {
      return Violation.at("", "does not match the schema");
    }
    List<Error> relevant =
        new RelevantErrors(error -> new ViolationText(root, error).argument()).among(errors);
    Error first = relevant.getFirst();
    ViolationText text = new ViolationText(root, first);
    text.findValue(value, first.getInstanceLocation());
    return text.violation(
        first,
        relevant.stream().limit(ALTERNATIVES_MAX).map(it -> new ViolationText(root, it)).toList());
  }

  private @Nullable Object argument() {
    return schema.get(keyword);
  }

  private void findKeyword(Object root, String path) {
    Object at = root;
    for (String segment : JsonPointers.segments(path)) {
      if (keyword.equals("properties")) {
        declared.add(segment);
      }
      schema = at instanceof Map<?, ?> map ? map : Map.of();
      keyword = segment;
      at = JsonPointers.child(at, segment);
      if (segment.equals("$ref") && at instanceof String reference) {
        at = JsonPointers.resolve(root, reference);
      }
    }
  }

  private void findValue(@Nullable Object value, String pointer) {
    found = value;
    for (String segment : JsonPointers.segments(pointer)) {
      boolean isShown = found instanceof List || declared.contains(segment);
      redactedField = Compiler.pointer(redactedField, isShown ? segment : "*");
      found = JsonPointers.child(found, segment);
    }
  }

  private Violation violation(Error error, List<ViolationText> alternatives) {
    String field = error.getInstanceLocation();
    if (error.getKeyword() == null) {
      return new Violation(field, redactedField, "is not allowed");
    }
    Violation missing = found instanceof Map<?, ?> object ? missingField(field, object) : null;
    if (missing != null) {
      return missing;
    }
    boolean isName = JsonPointers.keywords(error.getEvaluationPath()).contains("propertyNames");
    String start = isName ? "has an invalid field name: expected " : "expected ";
    return new Violation(
        field, redactedField, ValueSchema.brief(start + expectation(alternatives)));
  }

  private @Nullable Violation missingField(String field, Map<?, ?> object) {
    if (keyword.equals("required")) {
      return firstMissing(field, object, argument(), "is required");
    }
    if (keyword.equals("dependentRequired") && argument() instanceof Map<?, ?> dependents) {
      for (Map.Entry<?, ?> each : dependents.entrySet()) {
        String problem = ValueSchema.brief("is required together with " + each.getKey());
        Violation missing = firstMissing(field, object, each.getValue(), problem);
        if (missing != null && object.containsKey(each.getKey())) {
          return missing;
        }
      }
    }
    return null;
  }

  private @Nullable Violation firstMissing(
      String field, Map<?, ?> object, @Nullable Object names, String problem) {
    for (Object name : names instanceof List<?> list ? list : List.of()) {
      if (!object.containsKey(name)) {
        return new Violation(
            Compiler.pointer(field, name.toString()),
            Compiler.pointer(redactedField, name.toString()),
            problem);
      }
    }
    return null;
  }

  private String expectation(List<ViolationText> alternatives) {
    Object argument = argument();
    String unit = found instanceof byte[] ? "byte" : "character";
    return switch (keyword) {
      case "type", "enum", "const" -> anyOf(alternatives);
      case "contentEncoding" -> "binary (in JSON: U+0000, then Base64), found string";
      case "minimum" -> "at least " + argument;
      case "maximum" -> "at most " + argument;
      case "exclusiveMinimum" -> "more than " + argument;
      case "exclusiveMaximum" -> "less than " + argument;
      case "multipleOf" -> "a multiple of " + argument;
      case "minLength" -> "at least " + count(unit);
      case "maxLength" -> "at most " + count(unit);
      case "pattern" -> "a string that matches " + argument;
      case "minItems" -> "at least " + count("item");
      case "maxItems" -> "at most " + count("item");
      case "uniqueItems" -> "no duplicate items";
      case "contains" -> "an item that matches " + Json.write(argument);
      case "minProperties" -> "at least " + count("field");
      case "maxProperties" -> "at most " + count("field");
      case "anyOf" -> "a match for one of " + Json.write(argument);
      case "oneOf" -> "a match for exactly one of " + Json.write(argument);
      default -> "a value that satisfies " + keyword + ": " + Json.write(argument);
    };
  }

  private String count(String unit) {
    String number = String.valueOf(argument());
    return number + " " + unit + (number.equals("1") ? "" : "s");
  }

  private String anyOf(List<ViolationText> alternatives) {
    boolean isType = alternatives.stream().anyMatch(each -> each.keyword.equals("type"));
    return alternatives.stream()
        .flatMap(ViolationText::allowed)
        .distinct()
        .collect(Collectors.joining(" or ", "", isType ? ", found " + typeOf(found) : ""));
  }

  /** Returns the types or values that the keyword allows. */
  private Stream<String> allowed() {
    Object argument = argument();
    if (keyword.equals("const")) {
      return Stream.of(Json.write(argument));
    }
    List<?> all = argument instanceof List<?> list ? list : List.of(String.valueOf(argument));
    boolean areValues = keyword.equals("enum");
    String string = BinaryKeywords.isBinary(schema) ? "binary" : "string";
    return all.stream()
        .limit(ALTERNATIVES_MAX)
        .map(each -> areValues ? Json.write(each) : each.toString().replace("string", string));
  }

  private static String typeOf(@Nullable Object value) {
    return switch (value) {
      case null -> "null";
      case Boolean _ -> "boolean";
      case Double real when !Double.isFinite(real) -> "NaN or infinity";
      case Double real when real != Math.rint(real) -> "number";
      case Number _ -> "integer";
      case List<?> _ -> "array";
      case Map<?, ?> _ -> "object";
      case byte[] _ -> "binary";
      default -> "string";
    };
  }
}
