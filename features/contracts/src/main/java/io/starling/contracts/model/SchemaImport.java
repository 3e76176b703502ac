package io.starling.contracts.model;

import io.starling.contracts.model.SchemaResources.Place;
import io.starling.documents.Findings;
import io.starling.documents.json.Json;
import io.starling.kit.schema.Subschemas;
import io.starling.kit.work.RealmWorkers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites the schemas that libraries emit into the form that a contract stores. There, a schema
 * has no {@code $id} or anchor, every reference is a plain JSON pointer, and a shared type refers
 * only to {@code #/types/}. So validation, comparison, generators and older nodes need to know only
 * this form. Whatever is invalid stays as it is, for {@link SchemaValidation} to report.
 */
final class SchemaImport {

  /** The characters that longer references and copied definitions may add to a contract. */
  private static final int GROWTH_MAX = 2 << 20;

  private static final Set<String> IDENTIFIERS = Set.of("$id", "$anchor", "$dynamicAnchor");
  private static final Pattern EARLIER_DIALECT =
      Pattern.compile("https?://json-schema\\.org/draft(-0[67]|/2019-09)/schema#?");

  private final Map<Object, String> typesById = new HashMap<>();
  private final Map<String, Object> types;
  private long growth;

  private SchemaImport(Map<String, Object> types) {
    this.types = types;
    types.forEach(
        (name, schema) -> {
          if (Values.object(schema).get("$id") instanceof String id) {
            typesById.putIfAbsent(id, SharedTypes.PREFIX + name);
          }
        });
  }

  /** Replaces the schemas of a contract's document, and returns whether they fit. */
  static boolean apply(Map<String, Object> document, Findings findings) {
    SchemaImport all = new SchemaImport(Values.object(document.get("types")));
    all.types
        .entrySet()
        .forEach(it -> it.setValue(all.rewritten(it.getValue(), SharedTypes.PREFIX + it.getKey())));
    for (String section : List.of("procedures", "topics")) {
      for (Map.Entry<String, Object> each : Values.object(document.get(section)).entrySet()) {
        if (each.getValue() instanceof Map) {
          each.setValue(
              ContractSchemas.map(Values.object(each.getValue()), it -> all.rewritten(it, "#")));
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
    return schema instanceof Map ? new Linker(withStandardKeywords(schema), address).run() : schema;
  }

  private static Object withStandardKeywords(Object schema) {
    if (!(schema instanceof Map)) {
      return schema;
    }
    Map<String, Object> own = new LinkedHashMap<>(Values.object(schema));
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
    if (own.get("discriminator")
        instanceof Map) { // It repeats the tags, with references that would be stale.
      own.remove("discriminator");
    }
    return Subschemas.map(own, (_, part) -> withStandardKeywords(part));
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

  /**
   * Rewrites the references of one top-level schema. A target is copied to {@code $defs} if no
   * plain pointer leads to it, and once for each dynamic scope from which it is reached.
   */
  private final class Linker {
    private final Object root;
    private final String address;
    private final SchemaResources resources;
    private final Map<String, Object> copies = new LinkedHashMap<>();
    private final Map<String, String> copyNames = new HashMap<>();
    private final Deque<Runnable> pending = new ArrayDeque<>();

    Linker(Object root, String address) {
      this.root = root;
      this.address = address;
      this.resources = new SchemaResources(root);
    }

    Object run() {
      Map<String, Object> result = Values.object(linked(root, List.of()));
      for (Runnable next = pending.poll(); next != null; next = pending.poll()) {
        next.run();
      }
      if (!copies.isEmpty()) {
        copies.putAll(Values.object(result.get("$defs")));
        result.put("$defs", copies);
      }
      return result;
    }

    private Object linked(Object schema, List<String> outerScope) {
      Place place = resources.placeOf(schema);
      if (place == null || growth > GROWTH_MAX) {
        return schema;
      }
      RealmWorkers.checkTime();
      List<String> scope = resources.enter(outerScope, place);
      Map<String, Object> own =
          Values.object(Subschemas.map(schema, (_, part) -> linked(part, scope)));
      own.keySet().removeAll(IDENTIFIERS);
      if (own.get("$ref") instanceof String reference) {
        own.put("$ref", link(reference, resources.resolve(place, reference, List.of()), scope));
      }
      if (own.get("$dynamicRef") instanceof String reference) {
        List<Object> allOf = new ArrayList<>(Values.list(own.get("allOf")));
        allOf.add(
            Map.of("$ref", link(reference, resources.resolve(place, reference, scope), scope)));
        own.put("allOf", allOf);
        own.remove("$dynamicRef");
      }
      return own;
    }

    private String link(String written, @Nullable Place target, List<String> scope) {
      String reference =
          target == null ? typesById.getOrDefault(written, written) : address + target.pointer();
      growth += Math.max(0, reference.length() - written.length());
      if (target == null
          || (!resources.isDynamic() && SchemaValidation.REFERENCE.matcher(reference).matches())) {
        return reference;
      }
      String key = scope + reference;
      growth += key.length();
      return address + "/$defs/" + copyNames.computeIfAbsent(key, _ -> copy(target, scope));
    }

    private String copy(Place target, List<String> scope) {
      String name =
          target.step().substring(target.step().lastIndexOf('/') + 1).replaceAll("\\W", "_");
      Map<String, Object> taken = Values.object(Values.object(root).get("$defs"));
      while (name.isEmpty()
          || copies.containsKey(name)
          || taken.containsKey(name)
          || types.containsKey(name)) {
        name += "_" + copies.size();
      }
      String unique = name;
      growth += Json.write(target.schema()).length();
      copies.put(unique, true);
      pending.add(() -> copies.put(unique, linked(target.schema(), scope)));
      return unique;
    }
  }
}
