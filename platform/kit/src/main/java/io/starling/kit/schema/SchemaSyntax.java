package io.starling.kit.schema;

import io.starling.wamp.message.Untyped;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Validates a schema against the meta-schema of its draft, within a {@link CheckBudget}. */
public final class SchemaSyntax {

  private static final Map<Draft, CompiledSchema> META_SCHEMAS = new ConcurrentHashMap<>();

  private SchemaSyntax() {}

  /**
   * Returns the first keyword that has an invalid value; null if there is none.
   *
   * @throws IllegalArgumentException if the budget is used up
   */
  public static @Nullable Violation error(Object schema) {
    Object named = Untyped.members(schema).get("$schema");
    Draft draft = named == null ? Draft.V2020 : Draft.named(named);
    if (draft == null) {
      return Violation.at("", "$schema names an unknown dialect");
    }
    CompiledSchema meta = META_SCHEMAS.computeIfAbsent(draft, SchemaSyntax::compile);
    Failure failure = Evaluation.ofJson(CheckBudget.present(), 0).check(meta, schema);
    return failure == null ? patternError(schema, draft) : ViolationText.of(failure);
  }

  /** Compiles a meta-schema without charging the caller's budget. */
  private static CompiledSchema compile(Draft draft) {
    CheckBudget unlimited = new CheckBudget(Long.MAX_VALUE, IllegalStateException::new);
    return unlimited.run(() -> SchemaCompiler.ofAnyDraft(Map.of("$ref", draft.uri)));
  }

  /** Checks the patterns that the draft's meta-schema marks as regular expressions. */
  private static @Nullable Violation patternError(Object schema, Draft draft) {
    Map<String, Object> keywords = new LinkedHashMap<>(Untyped.members(schema));
    draft.upgrade(keywords);
    if (draft.isBefore(Draft.V2019)) {
      keywords.remove("$defs");
    }
    String at = "/pattern";
    try {
      if (keywords.get("pattern") instanceof String pattern) {
        LinearPattern.of(pattern);
      }
      at = "/patternProperties";
      if (draft != Draft.V4) {
        Untyped.members(keywords.get("patternProperties")).keySet().forEach(LinearPattern::of);
      }
    } catch (IllegalArgumentException unsupported) {
      return Violation.at(at, Violation.brief(String.valueOf(unsupported.getMessage())));
    }
    for (var part : Subschemas.of(keywords).entrySet()) {
      Violation error = patternError(part.getValue(), draft);
      if (error != null) {
        return Violation.at(part.getKey() + error.field(), error.problem());
      }
    }
    return null;
  }
}
