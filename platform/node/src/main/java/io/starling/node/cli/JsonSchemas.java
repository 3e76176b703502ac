package io.starling.node.cli;

import io.starling.documents.json.Json;
import io.starling.documents.json.SortedKeys;
import io.starling.kit.document.DocumentKind;
import io.starling.kit.document.ParsedDocuments;
import io.starling.node.config.Configuration;
import io.starling.node.config.RealmEntry;
import io.starling.security.document.RealmDeclaration;
import io.starling.settings.DocumentKeys.Unknown;
import io.starling.settings.Key;
import io.starling.settings.KeySpec;
import io.starling.settings.Schema;
import io.starling.settings.Secret;
import io.starling.settings.TextForm;
import io.starling.settings.binding.Location;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Derives a JSON Schema from declarations. It describes the standard spelling, in draft 7, which
 * all common editors support.
 */
final class JsonSchemas {

  private final List<DocumentKind<?>> kinds;
  private final Map<String, Object> definitions = new TreeMap<>();

  JsonSchemas(List<DocumentKind<?>> kinds) {
    this.kinds = kinds;
  }

  /** Returns the schema of a file. */
  String of(String name, Class<?> declaration) {
    Map<String, Object> one = reference(declaration, false);
    Map<String, Object> schema = new LinkedHashMap<>();
    schema.put("$schema", "http://json-schema.org/draft-07/schema#");
    schema.put("title", "Starling " + name);
    List<Object> forms = new ArrayList<>(List.of(Map.of("type", "object", "allOf", List.of(one))));
    if (declaration != Configuration.class) {
      forms.add(list(one));
    }
    if (declaration == RealmDeclaration.Standalone.class) {
      forms.add(
          Map.of(
              "type",
              "object",
              "properties",
              Map.of("realms", list(one)),
              "required",
              List.of("realms"),
              "maxProperties",
              1));
    }
    schema.put("anyOf", forms);
    schema.put("definitions", definitions);
    return Json.write(SortedKeys.of(schema));
  }

  private Map<String, Object> reference(Class<?> type, boolean hasVariables) {
    String name = type.getName().replace("io.starling.", "").replace('$', '.');
    if (!definitions.containsKey(name)) {
      definitions.put(name, section(Schema.of(type.asSubclass(Record.class)), hasVariables));
    }
    return Map.of("$ref", "#/definitions/" + name);
  }

  private Map<String, Object> section(Schema<?> section, boolean inheritsVariables) {
    boolean hasVariables =
        inheritsVariables || (section.document() != null && section.document().variables());
    Map<String, Object> properties = new LinkedHashMap<>();
    section.ignored().forEach(key -> properties.put(key, Map.of("doNotSuggest", true)));
    section.written().forEach(spec -> properties.put(spec.name(), key(spec, hasVariables)));
    kinds.forEach(kind -> addKeysOf(kind, section.type(), properties));
    Map<String, Object> schema = new TreeMap<>(Map.of("properties", properties));
    schema.put("additionalProperties", section.unknown() == Unknown.ALLOWED);
    String comments = section.unknown() == Unknown.ERROR ? "^\\$schema$" : "^([$_]|x[-_])";
    schema.put("patternProperties", Map.of(comments, Map.of()));
    // Settings can also come from the environment, and an empty action or login needs no type.
    if (section.document() != null) {
      schema.put(
          "required",
          section.written().stream()
              .filter(spec -> spec.isRequired() && spec.key().onlyFor().length == 0)
              .map(KeySpec::name)
              .filter(key -> !key.equals("type"))
              .toList());
    }
    return schema;
  }

  /** Adds the keys that the kit handles for a kind, and the kind's list in a realm. */
  private void addKeysOf(DocumentKind<?> kind, Class<?> section, Map<String, Object> properties) {
    if (section == kind.declaration()) {
      kind.statusKeys().forEach(key -> properties.putIfAbsent(key, Map.of("doNotSuggest", true)));
      if (kind.isPausable()) {
        KeySpec paused = Schema.of(ParsedDocuments.State.class).keys().getFirst();
        properties.put(paused.name(), key(paused, false));
      }
    } else if (section == RealmDeclaration.Standalone.class
        || (section == RealmEntry.class && properties.containsKey(kind.section()))) {
      properties.put(kind.section(), list(reference(kind.declaration(), false)));
    }
  }

  private Map<String, Object> key(KeySpec spec, boolean hasVariables) {
    List<Object> forms = new ArrayList<>(List.of(value(spec.type(), spec, hasVariables)));
    if (hasVariables) {
      forms.add(Map.of("type", "string", "pattern", "\\{\\{"));
    }
    if (!spec.isRequired() && !spec.key().needsValue()) {
      forms.add(Map.of("type", "null"));
    }
    String usual = spec.hasFallback() ? spec.key().fallback() : spec.key().unset();
    String text =
        spec.key().doc().replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1")
            + (usual.isEmpty() ? "" : " Default: " + usual + ".");
    return spec.key().doc().isEmpty()
        ? Map.of("anyOf", forms, "doNotSuggest", true)
        : Map.of("anyOf", forms, "description", text);
  }

  private Map<String, Object> value(Type type, KeySpec spec, boolean hasVariables) {
    boolean isSection = Schema.isSection(spec.leaf());
    if (!(type instanceof ParameterizedType generic)) {
      return isSection ? reference(spec.leaf(), hasVariables) : single(spec, spec.leaf());
    }
    Type inner = List.of(generic.getActualTypeArguments()).getLast();
    Map<String, Object> item = value(inner, spec, hasVariables);
    if (generic.getRawType() == List.class) {
      return isSection ? list(item) : Map.of("anyOf", List.of(list(item), item));
    }
    return isSection && inner == Object.class
        ? item
        : Map.of("type", "object", "additionalProperties", item);
  }

  private static Map<String, Object> single(KeySpec spec, Class<?> type) {
    Key key = spec.key();
    if (type == Secret.class) {
      Map<String, ?> source =
          Map.of(spec.document() == null ? "file" : "secret", Map.of("type", "string"));
      return Map.of("properties", source, "additionalProperties", false);
    }
    if (type == Object.class || type == Location.class || type.isInterface()) {
      return Map.of();
    }
    if (type.isEnum() || key.choices().length > 0) {
      Object[] choices = type.isEnum() ? TextForm.choices(type) : key.choices();
      return Map.of("enum", Stream.of(choices).map(TextForm::format).toList());
    }
    String noun = key.bytes() ? "byte-size" : TextForm.of(type).noun();
    return switch (noun) {
      case "boolean" -> Map.of("type", noun);
      case "integer", "number" -> number(noun, spec);
      case "duration" -> text("off|\\d+ ?(ms|s|m|h|d)", key.millis());
      case "byte-size" -> text("\\d+ ?(B|KiB|MiB|GiB)?", true);
      default -> text(key.pattern(), spec.document() == null || spec.document().digits());
    };
  }

  private static Map<String, Object> number(String type, KeySpec spec) {
    Key key = spec.key();
    if (key.min().isEmpty() || key.max().isEmpty()) {
      return Map.of("type", type);
    }
    BigDecimal min = key.zero().isEmpty() ? new BigDecimal(key.min()) : BigDecimal.ZERO;
    return Map.of("type", type, "minimum", min, "maximum", new BigDecimal(key.max()));
  }

  private static Map<String, Object> text(String pattern, boolean takesNumbers) {
    Object type = takesNumbers ? List.of("string", "number") : "string";
    return pattern.isEmpty()
        ? Map.of("type", type)
        : Map.of("type", type, "pattern", "^(" + pattern + ")$");
  }

  private static Map<String, Object> list(Map<String, Object> item) {
    return Map.of("type", "array", "items", item);
  }
}
