package io.starling.connectors.openapi;

import static io.starling.wamp.message.Untyped.list;
import static io.starling.wamp.message.Untyped.object;

import io.starling.connectors.request.BodyTemplate;
import io.starling.kit.files.MediaTypes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The request body of an operation, in the media type that a connector handles best.
 *
 * @param choices the media types among which a caller chooses; empty if there is no choice
 * @param fields the schemas of its fields; null unless the body is a plain object
 * @param encoding how a form's fields are written
 */
record RequestBody(
    String contentType,
    boolean isRequired,
    @Nullable Object schema,
    @Nullable Map<String, Object> fields,
    Set<String> requiredFields,
    Map<?, ?> encoding,
    List<String> choices) {

  private static final int ALL_OF_MAX = 100;

  /** Returns null if the operation takes no body. */
  static @Nullable RequestBody of(Map<?, ?> operation, References references) {
    Map<?, ?> body = references.follow(operation.get("requestBody"));
    Map<?, ?> content = object(body.get("content"));
    String offered =
        content.keySet().stream()
            .map(String::valueOf)
            .min(Comparator.comparingInt(RequestBody::rank).thenComparing(RequestBody::isPatch))
            .orElse(null);
    if (offered == null) {
      return null;
    }
    Map<?, ?> media = references.follow(content.get(offered));
    boolean isRequired = Boolean.TRUE.equals(body.get("required"));
    List<String> choices = patchFormats(content);
    if (choices.size() > 1) {
      Object any = Map.of("description", "The patch, in the format that content_type names.");
      return new RequestBody(
          choices.getFirst(), isRequired, any, null, Set.of(), Map.of(), choices);
    }
    Map<String, Object> fields = new LinkedHashMap<>();
    Set<String> required = new LinkedHashSet<>();
    boolean isObject = collect(media.get("schema"), references, fields, required);
    boolean isWildcard = offered.contains("*");
    String type =
        !isWildcard
            ? offered
            : isObject || offered.endsWith("json")
                ? "application/json"
                : "application/octet-stream";
    if (rank(type) > 2) {
      return new RequestBody(
          type,
          isRequired,
          Map.of("type", "string", "description", "The body, as " + type + "."),
          null,
          Set.of(),
          Map.of(),
          List.of());
    }
    // A form without fields is how some descriptions say that there is no body.
    boolean hasFields = isObject && (!fields.isEmpty() || rank(type) > 0);
    return new RequestBody(
        type,
        isRequired,
        media.get("schema"),
        hasFields ? fields : null,
        required,
        object(media.get("encoding")),
        List.of());
  }

  /**
   * Returns the offered formats of patches, which differ in meaning, so the import cannot choose. A
   * merge patch comes first, because it looks like the object that it changes.
   */
  private static List<String> patchFormats(Map<?, ?> content) {
    return content.keySet().stream()
        .map(String::valueOf)
        .filter(type -> isPatch(type) && BodyTemplate.takesJson(type))
        .sorted(Comparator.comparing(type -> !type.startsWith("application/merge-patch")))
        .toList();
  }

  private static boolean isPatch(String type) {
    return type.contains("-patch+");
  }

  private static int rank(String type) {
    if (BodyTemplate.isJson(type)) {
      return 0;
    }
    return switch (MediaTypes.withoutParameters(type)) {
      case BodyTemplate.FORM -> 1;
      case BodyTemplate.MULTIPART -> 2;
      default -> 3;
    };
  }

  /** Gathers the fields of a schema and of its {@code allOf}; false if it is not a plain object. */
  private static boolean collect(
      @Nullable Object root,
      References references,
      Map<String, Object> fields,
      Set<String> required) {
    List<@Nullable Object> parts = new ArrayList<>();
    parts.add(root);
    try {
      for (int i = 0; i < parts.size(); i++) {
        Map<?, ?> schema = references.follow(parts.get(i));
        if (root == null || i == ALL_OF_MAX || !isPlainObject(schema)) {
          return false;
        }
        object(schema.get("properties"))
            .forEach((name, field) -> fields.putIfAbsent(String.valueOf(name), object(field)));
        list(schema.get("required")).forEach(name -> required.add(String.valueOf(name)));
        parts.addAll(list(schema.get("allOf")));
        addAlternatives(schema, references, fields, required);
      }
      return true;
    } catch (Inexpressible unresolved) {
      return false; // Converting the schema reports it.
    }
  }

  /**
   * Adds the fields of any alternative, and requires those that all alternatives require. The
   * alternatives themselves are left out, because some AI models refuse them at the top of a tool's
   * schema.
   */
  private static void addAlternatives(
      Map<?, ?> schema, References references, Map<String, Object> fields, Set<String> required) {
    List<Map<?, ?>> alternatives = new ArrayList<>();
    list(schema.get(schema.containsKey("oneOf") ? "oneOf" : "anyOf"))
        .forEach(part -> alternatives.add(references.follow(part)));
    for (Map<?, ?> alternative : alternatives) {
      for (Object name : object(alternative.get("properties")).keySet()) {
        List<?> schemas =
            alternatives.stream()
                .map(each -> object(object(each.get("properties")).get(name)))
                .distinct()
                .toList();
        fields.putIfAbsent(
            String.valueOf(name),
            schemas.size() == 1 ? object(schemas.getFirst()) : Map.of("anyOf", schemas));
      }
      list(alternative.get("required")).stream()
          .filter(
              name -> alternatives.stream().allMatch(it -> list(it.get("required")).contains(name)))
          .forEach(name -> required.add(String.valueOf(name)));
    }
  }

  private static boolean isPlainObject(Map<?, ?> schema) {
    Object type = schema.get("type");
    boolean hasAlternatives = schema.containsKey("oneOf") || schema.containsKey("anyOf");
    return (type == null || type.equals("object") || list(type).contains("object"))
        && (!hasAlternatives || schema.containsKey("properties"));
  }
}
