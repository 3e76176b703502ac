package io.starling.kit.schema;

import dev.harrel.jsonschema.SpecificationVersion;
import io.starling.documents.json.Json;
import io.starling.wamp.message.Untyped;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A version of JSON Schema, and how its keywords are written in the version 2020-12. */
enum Draft {
  V4(SpecificationVersion.DRAFT4, ""),
  V6(SpecificationVersion.DRAFT6, "$id contains propertyNames"),
  V7(SpecificationVersion.DRAFT7, "if then else"),
  V2019(
      SpecificationVersion.DRAFT2019_09,
      "$anchor contentSchema dependentRequired dependentSchemas maxContains minContains"
          + " unevaluatedItems unevaluatedProperties"),
  V2020(SpecificationVersion.DRAFT2020_12, "$dynamicAnchor $dynamicRef prefixItems");

  /** The meta-schema of 2019-09 consists of several files. */
  private static final Pattern VOCABULARY =
      Pattern.compile("https://json-schema\\.org/draft/2019-09/(meta/[a-z-]+)");

  /** Up to draft 7, any other keyword next to a reference is ignored. */
  private static final Set<String> WITH_REFERENCE =
      Set.of("$ref", "$defs", "definitions", "title", "description", "default", "examples");

  final String uri;
  private final String resource;

  @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
  private final Set<String> introduced;

  Draft(SpecificationVersion version, String introduced) {
    this.uri = version.getId().replace("#", "");
    this.resource = version.getResourcePath();
    this.introduced = Set.of(introduced.split(" ", -1));
  }

  /** Returns the draft that a value of {@code $schema} names; null if it is unknown. */
  static @Nullable Draft named(@Nullable Object uri) {
    return Stream.of(values())
        .filter(it -> it.uri.equals(uri) || (it.uri + "#").equals(uri))
        .findFirst()
        .orElse(null);
  }

  /** Returns the official meta-schema at a URI; null for any other URI. Nothing is fetched. */
  static @Nullable Object metaSchema(String uri) {
    Draft draft = named(uri);
    Matcher vocabulary = VOCABULARY.matcher(uri);
    if (draft == null && !vocabulary.matches()) {
      return null;
    }
    String resource =
        draft == null
            ? V2019.resource.replace("schema.json", vocabulary.group(1) + ".json")
            : draft.resource;
    try (InputStream file = SpecificationVersion.class.getResourceAsStream(resource)) {
      return file == null ? null : Json.read(file.readAllBytes(), _ -> {});
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Returns the draft of a schema whose parent has this draft. */
  Draft of(Map<?, ?> keywords) {
    return keywords.get("$schema") instanceof String own
        ? Objects.requireNonNullElse(named(own), this)
        : this;
  }

  boolean isBefore(Draft other) {
    return compareTo(other) < 0;
  }

  /** Rewrites the keywords of one schema object, but not its subschemas. */
  void upgrade(Map<String, Object> keywords) {
    keywords.remove("$schema");
    Stream.of(values())
        .filter(this::isBefore)
        .forEach(later -> later.introduced.forEach(keywords::remove));
    if (isBefore(V2019) && keywords.containsKey("$ref")) {
      keywords.keySet().retainAll(WITH_REFERENCE);
    }
    if (this == V4) {
      keywords.compute("$id", (_, _) -> keywords.get("id"));
      upgradeBound(keywords, "exclusiveMinimum", "minimum");
      upgradeBound(keywords, "exclusiveMaximum", "maximum");
    }
    if (isBefore(V2019)) {
      if (keywords.get("$id") instanceof String id && id.contains("#")) {
        keywords.put("$anchor", id.substring(id.indexOf('#') + 1));
      }
      upgradeDependencies(keywords);
    } else if (this == V2019) { // A recursive anchor is a dynamic anchor without a name.
      if (keywords.remove("$recursiveAnchor", true)) {
        keywords.put("$dynamicAnchor", "");
      }
      if (keywords.remove("$recursiveRef") instanceof String reference) {
        keywords.put("$dynamicRef", reference);
      }
    }
    upgradeTuple(keywords);
  }

  /** A list under {@code items} has only one meaning, so a schema need not name its draft. */
  private static void upgradeTuple(Map<String, Object> keywords) {
    if (keywords.get("items") instanceof List<?> tuple && !keywords.containsKey("prefixItems")) {
      keywords.put("prefixItems", tuple);
      Object rest = keywords.remove("additionalItems");
      keywords.compute("items", (_, _) -> rest);
    }
  }

  private static void upgradeBound(
      Map<String, Object> keywords, String exclusive, String inclusive) {
    if (Boolean.TRUE.equals(keywords.remove(exclusive))
        && keywords.remove(inclusive) instanceof Number bound) {
      keywords.put(exclusive, bound);
    }
  }

  private static void upgradeDependencies(Map<String, Object> keywords) {
    for (var each : Untyped.members(keywords.remove("dependencies")).entrySet()) {
      String keyword = each.getValue() instanceof List ? "dependentRequired" : "dependentSchemas";
      Untyped.members(keywords.computeIfAbsent(keyword, _ -> new LinkedHashMap<>()))
          .put(each.getKey(), each.getValue());
    }
  }
}
