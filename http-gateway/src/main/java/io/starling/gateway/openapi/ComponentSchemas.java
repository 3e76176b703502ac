package io.starling.gateway.openapi;

import io.starling.documents.expression.Compiler;
import io.starling.kit.schema.JsonPointers;
import io.starling.kit.schema.SchemaView;
import io.starling.kit.schema.StandardForm;
import io.starling.kit.schema.Subschemas;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Embeds the schemas of procedure descriptions in an OpenAPI document. Their {@code $defs} become
 * components, because references are resolved from the document's root.
 */
final class ComponentSchemas {

  private static final Pattern DEFINITION = Pattern.compile("#/\\$defs/[^/]*");
  private static final String COMPONENT = "#/components/schemas/";

  private final Map<String, Object> all = new LinkedHashMap<>();

  /** Returns the collected components, by name. */
  Map<String, Object> all() {
    return all;
  }

  /** Collects a description's definitions, and returns it with references to the components. */
  Map<String, Object> taken(String procedure, Map<?, ?> description) {
    Map<String, Object> taken = new LinkedHashMap<>();
    description.forEach((key, value) -> taken.put(String.valueOf(key), value));
    for (String part : List.of("arguments", "result")) {
      if (taken.get(part) instanceof Map<?, ?> schema) {
        taken.put(part, moved(procedure + "." + part, (Map<?, ?>) StandardForm.of(schema)));
      }
    }
    return taken;
  }

  /** Returns a view of a schema that resolves references to the components. */
  SchemaView view(@Nullable Object schema) {
    return new SchemaView(Map.of("components", Map.of("schemas", all)), schema);
  }

  /**
   * Turns a schema's definitions into components. The schema itself becomes one too, if a reference
   * points into it but outside its definitions.
   */
  private Object moved(String owner, Map<?, ?> schema) {
    Map<String, String> names = new LinkedHashMap<>();
    Map<?, ?> body = new LinkedHashMap<>(schema);
    if (body.remove("$defs") instanceof Map<?, ?> definitions) {
      for (Object name : definitions.keySet()) {
        String reference = Compiler.pointer("#/$defs", name.toString());
        if (JsonPointers.isPlain(reference)) { // The standard form has copies of the others.
          names.put(reference, reserve(owner + "." + name));
        }
      }
    }
    Map<String, String> targets = new HashMap<>();
    for (String reference : Subschemas.references(schema)) {
      if (JsonPointers.resolve(schema, reference) != null) { // Otherwise, any value is allowed.
        Matcher definition = DEFINITION.matcher(reference);
        String start = definition.lookingAt() ? definition.group() : "#";
        String name = names.computeIfAbsent(start, _ -> reserve(owner));
        targets.put(reference, COMPONENT + name + reference.substring(start.length()));
      }
    }
    names.forEach(
        (start, name) -> {
          Object part =
              Objects.requireNonNullElse(
                  JsonPointers.resolve(start.equals("#") ? body : schema, start), true);
          all.put(name, Subschemas.withReferences(part, targets::get));
        });
    return Subschemas.withReferences(body, targets::get);
  }

  /** Returns a component name that OpenAPI allows, and that no other schema has. */
  private String reserve(String wanted) {
    String name = wanted.replaceAll("[^A-Za-z0-9._-]", "_");
    while (all.putIfAbsent(name, true) != null) {
      name += "_" + all.size();
    }
    return name;
  }
}
