package io.starling.contracts.model;

import io.starling.documents.Findings;
import io.starling.kit.schema.StandardForm;
import io.starling.wamp.message.Untyped;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Rewrites the schemas that libraries emit into the {@link StandardForm}, which a contract stores.
 * There, a shared type refers only to {@code #/types/}. Whatever is invalid stays as it is, for
 * {@link SchemaValidation} to report.
 */
final class SchemaImport {

  /** The characters that longer references and copied definitions may add to a contract. */
  private static final int GROWTH_MAX = 2 << 20;

  private static final Pattern EARLIER_DIALECT =
      Pattern.compile("https?://json-schema\\.org/draft(-0[67]|/2019-09)/schema#?");

  private static final class TooLarge extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private final Map<String, String> typesById = new HashMap<>();
  private final Map<String, Object> types;
  private long growth;

  private SchemaImport(Map<String, Object> types) {
    this.types = types;
    types.forEach(
        (name, schema) -> {
          if (Untyped.members(schema).get("$id") instanceof String id) {
            typesById.putIfAbsent(id, SharedTypes.PREFIX + name);
          }
        });
  }

  /** Replaces the schemas of a contract's document, and returns whether they fit. */
  static boolean apply(Map<String, Object> document, Findings findings) {
    SchemaImport all = new SchemaImport(Untyped.members(document.get("types")));
    all.types
        .entrySet()
        .forEach(it -> it.setValue(all.rewritten(it.getValue(), SharedTypes.PREFIX + it.getKey())));
    for (String section : List.of("procedures", "topics")) {
      for (Map.Entry<String, Object> each : Untyped.members(document.get(section)).entrySet()) {
        if (each.getValue() instanceof Map) {
          each.setValue(
              ContractSchemas.map(Untyped.members(each.getValue()), it -> all.rewritten(it, "#")));
        }
      }
    }
    if (all.growth > GROWTH_MAX) {
      findings.fault(
          "", "is too large once its references are resolved; write them as '#/types/NAME'");
    }
    return all.growth <= GROWTH_MAX;
  }

  private Object rewritten(Object schema, String address) {
    var home = new StandardForm.Home(address, types.keySet(), typesById);
    try {
      return StandardForm.of(schema, home, SchemaImport::useStandardKeywords, this::grow);
    } catch (TooLarge _) {
      return schema;
    }
  }

  private void grow(long characters) {
    growth += characters;
    if (growth > GROWTH_MAX) {
      throw new TooLarge();
    }
  }

  private static void useStandardKeywords(Map<String, Object> own) {
    if (own.get("$schema") instanceof String dialect
        && EARLIER_DIALECT.matcher(dialect).matches()) {
      own.remove("$schema");
    }
    if (own.get("items") instanceof List<?> tuple && !own.containsKey("prefixItems")) {
      own.put("prefixItems", tuple);
      own.put("items", Objects.requireNonNullElse(own.remove("additionalItems"), true));
    }
    own.remove("prefixItems", List.of());
    if ("base64".equals(own.get("format"))
        && own.containsKey("pattern")) { // Zod's base64() is text.
      own.remove("contentEncoding");
    }
    replaceJavaScriptType(own);
  }

  /** Describes TypeBox's own types as their values travel. */
  private static void replaceJavaScriptType(Map<String, Object> schema) {
    schema.replace("type", "undefined", "null");
    schema.replace("type", "void", "null");
    if (schema.replace("type", "Uint8Array", "string")) {
      schema.put("contentEncoding", "base64");
      rename(schema, "minByteLength", "minLength");
      rename(schema, "maxByteLength", "maxLength");
    } else if (schema.replace("type", "Date", "string")) {
      schema.put("format", "date-time");
    } else if (schema.replace("type", "RegExp", "string")) {
      boolean needsFlags =
          schema.remove("flags") instanceof String flags && !flags.matches("[gu]*");
      rename(schema, "source", needsFlags ? "x-unchecked-pattern" : "pattern");
    }
  }

  private static void rename(Map<String, Object> schema, String keyword, String standard) {
    if (schema.containsKey(keyword)) {
      schema.put(standard, schema.remove(keyword));
    }
  }
}
