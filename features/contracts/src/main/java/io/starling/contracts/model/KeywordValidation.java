package io.starling.contracts.model;

import io.starling.documents.Findings;
import io.starling.documents.expression.Compiler;
import io.starling.kit.schema.Subschemas;
import io.starling.settings.Suggestion;
import io.starling.wamp.message.Untyped;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the keywords of one schema that do not do what their author expects. JSON Schema ignores
 * most of them, so the schema would silently allow too much.
 */
final class KeywordValidation {

  private static final int KEYWORD_MAX = 64;
  private static final String DIALECT = "https://json-schema.org/draft/2020-12/schema";

  /** These change what a reference means. */
  private static final Set<String> UNSUPPORTED =
      Set.of("$dynamicRef", "$recursiveRef", "$recursiveAnchor");

  /** The keywords that constrain only one type. Each list starts with its two limits. */
  private static final Map<String, List<String>> BY_TYPE =
      Map.of(
          "number", words("minimum maximum exclusiveMinimum exclusiveMaximum multipleOf"),
          "string", words("minLength maxLength pattern"),
          "array", words("minItems maxItems uniqueItems minContains maxContains items prefixItems"),
          "object",
              words(
                  "minProperties maxProperties required dependentRequired properties"
                      + " additionalProperties"));

  private static final List<String> KNOWN =
      Stream.concat(
              BY_TYPE.values().stream().flatMap(List::stream),
              words(
                  "type enum const title description default examples example deprecated readOnly"
                      + " writeOnly format contentEncoding contentMediaType $ref $schema $comment"
                      + " id allOf anyOf oneOf")
                  .stream())
          .sorted()
          .toList();

  private final Map<String, Object> schema;
  private final String at;
  private final Findings findings;
  private boolean isUsable = true;

  KeywordValidation(Map<String, Object> schema, String at, Findings findings) {
    this.schema = schema;
    this.at = at;
    this.findings = findings;
  }

  private static List<String> words(String text) {
    return List.of(text.split(" ", -1));
  }

  /** Returns whether the schema can be used. */
  boolean run() {
    schema.forEach(this::check);
    return isUsable;
  }

  private void check(String keyword, @Nullable Object value) {
    if (keyword.length() > KEYWORD_MAX) {
      fault(at, "has a keyword of more than " + KEYWORD_MAX + " characters");
      return;
    }
    String pointer = Compiler.pointer(at, keyword);
    String error = errorIn(keyword, value);
    if (error != null) {
      fault(pointer, error);
    } else if (keyword.equals("nullable")) {
      findings.mistake(pointer, "has no effect; add 'null' to the list under 'type'");
    } else if (KNOWN.contains(keyword)) {
      checkType(keyword, pointer);
    } else if (!Subschemas.holdsSchemas(keyword) && !keyword.startsWith("x-")) {
      String unknown = "is not a JSON Schema keyword";
      String hint =
          Untyped.members(value).containsKey("type")
              ? "; put an object's fields under 'properties'"
              : "";
      Suggestion.of(keyword, KNOWN)
          .ifPresentOrElse(
              meant -> findings.mistake(pointer, unknown + "; " + meant),
              () -> findings.warn(pointer, unknown + ", and has no effect" + hint));
    }
  }

  /** Explains the errors that are common in schemas written for earlier drafts, or in YAML. */
  private static @Nullable String errorIn(String keyword, @Nullable Object value) {
    return switch (keyword) {
      case "$schema" -> DIALECT.equals(value) ? null : "expected " + DIALECT;
      case "type" -> {
        if (Untyped.list(value).stream().anyMatch(type -> type == null)) {
          yield "put quotes around 'null'";
        }
        yield Values.areStrings(value) ? null : "expected a list of names, or one name";
      }
      case "required" -> {
        if (value instanceof Boolean) {
          yield "add the field's name to the list 'required' of its object instead";
        }
        yield Values.areStrings(value) ? null : "expected a list of names";
      }
      case "exclusiveMinimum", "exclusiveMaximum" ->
          value instanceof Boolean
              ? "expected a number instead of true or false, as in " + keyword + ": 0"
              : null;
      case "items" ->
          value instanceof List ? "expected one schema, for the items after prefixItems" : null;
      default ->
          UNSUPPORTED.contains(keyword)
              ? "is not supported; use $ref with " + SharedTypes.PREFIX
              : null;
    };
  }

  private void checkType(String keyword, String pointer) {
    if (!(schema.get("type") instanceof String type)) {
      return;
    }
    List<String> own = BY_TYPE.getOrDefault(type.equals("integer") ? "number" : type, List.of());
    for (List<String> keywords : BY_TYPE.values()) {
      int index = keywords.indexOf(keyword);
      if (index >= 0 && !own.isEmpty() && !own.contains(keyword)) {
        String hint = index < 2 ? "; use " + own.get(index) : "";
        findings.warn(pointer, "has no effect on the type " + type + hint);
      }
    }
  }

  private void fault(String pointer, String text) {
    isUsable = false;
    findings.fault(pointer, text);
  }
}
