package io.starling.contracts.model;

import io.starling.kit.schema.JsonPointers;
import io.starling.kit.schema.Subschemas;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds what a reference means within one top-level schema, given its {@code $id}s and anchors. */
final class SchemaResources {

  private static final String BASE = "contract:/";
  private static final int URI_MAX = 256;

  /**
   * A schema within the top-level one.
   *
   * @param step the JSON pointer from the parent
   * @param base the URI of the nearest {@code $id}
   */
  record Place(Object schema, @Nullable Place parent, String step, String base) {

    String pointer() {
      return parent == null ? "" : parent.pointer() + step;
    }
  }

  private final IdentityHashMap<Object, Place> places = new IdentityHashMap<>();
  private final Map<String, Place> byUri = new HashMap<>();
  private final Map<String, Set<String>> dynamicAnchors = new HashMap<>();

  SchemaResources(Object root) {
    add(root, null, "");
  }

  private void add(@Nullable Object schema, @Nullable Place parent, String step) {
    if (!(schema instanceof Map<?, ?> keywords)) {
      return;
    }
    String outer = parent == null ? BASE : parent.base;
    String base = keywords.get("$id") instanceof String id ? absolute(outer, id) : outer;
    Place place = new Place(schema, parent, step, base);
    places.put(schema, place);
    byUri.putIfAbsent(base, place); // TypeBox repeats a type, with its $id, wherever it is used.
    if (keywords.get("$anchor") instanceof String name) {
      byUri.putIfAbsent(base + "#" + name, place);
    }
    if (keywords.get("$dynamicAnchor") instanceof String name) {
      byUri.putIfAbsent(base + "#" + name, place);
      dynamicAnchors.computeIfAbsent(base, _ -> new HashSet<>()).add(name);
    }
    Subschemas.forEach(schema, (pointer, part) -> add(part, place, pointer));
  }

  /** Returns a reference's URI without its fragment. */
  private static String absolute(String base, String reference) {
    String address = reference.split("#", 2)[0];
    try {
      String resolved =
          address.isEmpty() ? base : new URI(base).resolve(new URI(address)).toString();
      if (resolved.length() <= URI_MAX) {
        return resolved;
      }
    } catch (URISyntaxException _) {
      // Libraries accept any name as an $id.
    }
    return BASE + UUID.nameUUIDFromBytes(address.getBytes(StandardCharsets.UTF_8));
  }

  private static String fragment(String reference) {
    String written = reference.contains("#") ? reference.split("#", 2)[1] : "";
    try {
      return URLDecoder.decode(written.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException _) {
      return written;
    }
  }

  /** Returns null for anything but a schema object of this top-level schema. */
  @Nullable Place placeOf(@Nullable Object schema) {
    return places.get(schema);
  }

  /** Returns whether a schema's meaning can depend on the path to it. */
  boolean isDynamic() {
    return !dynamicAnchors.isEmpty();
  }

  /**
   * Returns the dynamic scope after entering a schema: the resources with dynamic anchors,
   * outermost first.
   */
  List<String> enter(List<String> scope, Place place) {
    return dynamicAnchors.containsKey(place.base) && !scope.contains(place.base)
        ? Stream.concat(scope.stream(), Stream.of(place.base)).toList()
        : scope;
  }

  /**
   * Returns the target of a reference; null if there is none.
   *
   * @param scope the dynamic scope for {@code $dynamicRef}, and empty for {@code $ref}
   */
  @Nullable Place resolve(Place from, String reference, List<String> scope) {
    String uri = absolute(from.base, reference);
    String fragment = fragment(reference);
    if (!fragment.isEmpty() && !fragment.startsWith("/")) {
      Predicate<String> declares =
          it -> dynamicAnchors.getOrDefault(it, Set.of()).contains(fragment);
      String owner =
          declares.test(uri) ? scope.stream().filter(declares).findFirst().orElse(uri) : uri;
      return byUri.get(owner + "#" + fragment);
    }
    Place target = below(resource(from, uri), fragment);
    // A schema that was pasted into another one keeps its own definitions.
    for (Place outer = from;
        target == null && outer != null && reference.startsWith("#/$defs/");
        outer = outer.parent) {
      target = below(outer, fragment);
    }
    return target;
  }

  /** If several schemas have the URI, the one around the reference is meant. */
  private @Nullable Place resource(Place from, String uri) {
    for (Place outer = from; outer != null; outer = outer.parent) {
      if (outer.base.equals(uri) && (outer.parent == null || !outer.parent.base.equals(uri))) {
        return outer;
      }
    }
    return byUri.get(uri);
  }

  private @Nullable Place below(@Nullable Place start, String pointer) {
    if (start == null) {
      return null;
    }
    Object target = JsonPointers.resolve(start.schema, "#" + pointer);
    return target instanceof Boolean
        ? new Place(target, start, pointer, start.base)
        : places.get(target);
  }
}
