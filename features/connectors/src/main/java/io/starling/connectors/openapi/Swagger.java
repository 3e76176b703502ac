package io.starling.connectors.openapi;

import static io.starling.wamp.message.Untyped.list;
import static io.starling.wamp.message.Untyped.object;

import io.starling.connectors.openapi.OperationImport.Operation;
import io.starling.connectors.request.BodyTemplate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Rewrites the parts of a Swagger 2.0 description in the terms of OpenAPI 3. */
record Swagger(Map<?, ?> root, References references) {

  /** Returns the service's URL, preferably with HTTPS; empty if the description has no host. */
  String server() {
    List<?> schemes = list(root.get("schemes"));
    String scheme = schemes.contains("http") && !schemes.contains("https") ? "http" : "https";
    return root.get("host") instanceof String host
        ? scheme + "://" + host + Objects.toString(root.get("basePath"), "")
        : "";
  }

  /**
   * Returns an operation whose body and form fields are a {@code requestBody}.
   *
   * @throws Inexpressible if a parameter cannot be resolved
   */
  Operation upgrade(Operation operation) {
    Map<String, Map<?, ?>> all = new LinkedHashMap<>();
    Stream.of(operation.item(), operation.own())
        .flatMap(owner -> list(owner.get("parameters")).stream())
        .map(references::follow)
        .forEach(
            parameter -> all.put(parameter.get("in") + " " + parameter.get("name"), parameter));
    List<String> consumes = mediaTypes(operation, "consumes");
    Map<Object, @Nullable Object> own = new LinkedHashMap<>(operation.own());
    List<Object> parameters = new ArrayList<>();
    List<Map<?, ?>> fields = new ArrayList<>();
    for (Map<?, ?> parameter : all.values()) {
      switch (String.valueOf(parameter.get("in"))) {
        case "body" -> own.put("requestBody", body(parameter, consumes));
        case "formData" -> fields.add(parameter);
        default -> parameters.add(parameter(parameter));
      }
    }
    if (!fields.isEmpty()) {
      own.put("requestBody", form(fields, consumes));
    }
    own.put("parameters", parameters);
    own.put(
        "responses",
        Map.of("200", Map.of("content", content(mediaTypes(operation, "produces"), Map.of()))));
    return new Operation(operation.method(), operation.path(), Map.of(), own);
  }

  private List<String> mediaTypes(Operation operation, String key) {
    List<?> types = list((operation.own().containsKey(key) ? operation.own() : root).get(key));
    return types.isEmpty()
        ? List.of("application/json")
        : types.stream().map(String::valueOf).toList();
  }

  private static Map<String, Object> content(List<String> types, Object media) {
    Map<String, Object> content = new LinkedHashMap<>();
    types.forEach(type -> content.put(type, media));
    return content;
  }

  private static boolean isRequired(Map<?, ?> parameter) {
    return Boolean.TRUE.equals(parameter.get("required"));
  }

  private static Object body(Map<?, ?> parameter, List<String> consumes) {
    return Map.of(
        "required", isRequired(parameter),
        "content", content(consumes, Map.of("schema", object(parameter.get("schema")))));
  }

  private static Object form(List<Map<?, ?>> fields, List<String> consumes) {
    Map<Object, Object> properties = new LinkedHashMap<>();
    Map<Object, Object> encoding = new LinkedHashMap<>();
    List<String> required = new ArrayList<>();
    for (Map<?, ?> field : fields) {
      String name = String.valueOf(field.get("name"));
      properties.put(name, schema(field));
      encoding.put(name, style(field));
      if (isRequired(field)) {
        required.add(name);
      }
    }
    boolean isMultipart =
        fields.stream().anyMatch(field -> "file".equals(field.get("type")))
            || (consumes.contains(BodyTemplate.MULTIPART) && !consumes.contains(BodyTemplate.FORM));
    Object media =
        Map.of(
            "schema", Map.of("properties", properties, "required", required), "encoding", encoding);
    return Map.of(
        "required", !required.isEmpty(),
        "content", Map.of(isMultipart ? BodyTemplate.MULTIPART : BodyTemplate.FORM, media));
  }

  private static Object parameter(Map<?, ?> parameter) {
    Map<Object, @Nullable Object> upgraded = new LinkedHashMap<>(parameter);
    upgraded.putIfAbsent("schema", schema(parameter));
    upgraded.putAll(style(parameter));
    return upgraded;
  }

  /** A parameter has the keywords of its schema next to its own, which {@link Schemas} ignores. */
  private static Map<?, ?> schema(Map<?, ?> parameter) {
    Map<Object, @Nullable Object> schema = new LinkedHashMap<>(parameter);
    if ("file".equals(parameter.get("type"))) {
      schema.putAll(Map.of("type", "string", "format", "binary"));
    }
    return schema;
  }

  /** Unlike OpenAPI 3, Swagger joins a list with commas by default. */
  private static Map<String, Object> style(Map<?, ?> parameter) {
    if (!"array".equals(parameter.get("type"))) {
      return Map.of();
    }
    String format = Objects.toString(parameter.get("collectionFormat"), "csv");
    return switch (format) {
      case "csv" -> Map.of("explode", false);
      case "multi" -> Map.of("explode", true);
      case "ssv" -> Map.of("style", "spaceDelimited", "explode", false);
      case "pipes" -> Map.of("style", "pipeDelimited", "explode", false);
      default -> Map.of("style", format); // The import reports that it cannot use this style.
    };
  }
}
