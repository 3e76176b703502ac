package io.starling.kit.schema;

import io.starling.documents.expression.Compiler;
import io.starling.wamp.message.Untyped;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Resolves references within one top-level schema, using its {@code $id}s and anchors. */
final class SchemaResources {

  private static final String BASE = "contract:/";
  private static final int URI_MAX = 256;

  /**
   * A schema within the top-level one.
   *
   * @param keywords the schema's own keywords after their conversion
   * @param step the JSON pointer from the parent
   * @param base the URI of the nearest {@code $id}
   * @param draft null in a contract
   * @param isDetached whether the standard form has no schema at its pointer
   */
  record Place(
      Object schema,
      Map<String, Object> keywords,
      @Nullable Place parent,
      String step,
      String base,
      @Nullable Draft draft,
      boolean isDetached) {

    String pointer() {
      return parent == null ? "" : parent.pointer() + step;
    }
  }

  private final IdentityHashMap<Object, Place> places = new IdentityHashMap<>();
  private final Map<String, Place> byUri = new HashMap<>();
  private final Map<String, Set<String>> dynamicAnchors = new HashMap<>();

  private final Consumer<Map<String, Object>> conversion;

  /**
   * Converts and indexes all schemas within a top-level one.
   *
   * @param draft applies unless a schema names another. With null, only {@code conversion} changes
   *     keywords, and references reach neither meta-schemas nor the values of unknown keywords.
   */
  SchemaResources(Object root, @Nullable Draft draft, Consumer<Map<String, Object>> conversion) {
    this.conversion = conversion;
    add(root, null, "", draft, false);
  }

  private void add(
      @Nullable Object schema,
      @Nullable Place parent,
      String step,
      @Nullable Draft inherited,
      boolean isDetached) {
    if (!(schema instanceof Map) || places.containsKey(schema)) {
      return;
    }
    Map<String, Object> keywords = new LinkedHashMap<>(Untyped.members(schema));
    Draft draft = inherited == null ? null : inherited.of(keywords);
    if (draft != null) {
      draft.upgrade(keywords);
    }
    conversion.accept(keywords);
    String outer = parent == null ? BASE : parent.base;
    String base = keywords.get("$id") instanceof String id ? absolute(outer, id) : outer;
    Place place = new Place(schema, keywords, parent, step, base, draft, isDetached);
    places.put(schema, place);
    byUri.putIfAbsent(base, place); // TypeBox repeats a type, with its $id, wherever it is used.
    if (keywords.get("$anchor") instanceof String name) {
      byUri.putIfAbsent(base + "#" + name, place);
    }
    if (keywords.get("$dynamicAnchor") instanceof String name) {
      byUri.putIfAbsent(base + "#" + name, place);
      dynamicAnchors.computeIfAbsent(base, _ -> new HashSet<>()).add(name);
    }
    Subschemas.forEach(keywords, (pointer, part) -> add(part, place, pointer, draft, isDetached));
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
    return reference.contains("#") ? JsonPointers.decoded(reference.split("#", 2)[1]) : "";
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
    Set<String> own = dynamicAnchors.get(place.base);
    // An outer anchor hides an inner one. So the parts of a meta-schema all have the same scope.
    boolean addsNothing =
        own == null
            || scope.contains(place.base)
            || (own.size() == 1 && scope.stream().map(dynamicAnchors::get).anyMatch(own::equals));
    return addsNothing ? scope : Stream.concat(scope.stream(), Stream.of(place.base)).toList();
  }

  /**
   * Returns the target of a reference; null if there is none.
   *
   * @param scope the dynamic scope for {@code $dynamicRef}, and empty for {@code $ref}
   */
  @Nullable Place resolve(Place from, String reference, List<String> scope) {
    String uri = absolute(from.base, reference);
    String fragment = fragment(reference);
    if (from.draft != null && !byUri.containsKey(uri)) {
      add(Draft.metaSchema(uri), null, "", from.draft, true);
    }
    Predicate<String> declares = it -> dynamicAnchors.getOrDefault(it, Set.of()).contains(fragment);
    String owner =
        declares.test(uri) ? scope.stream().filter(declares).findFirst().orElse(uri) : uri;
    if (!fragment.isEmpty() && !fragment.startsWith("/")) {
      return byUri.get(owner + "#" + fragment);
    }
    Place target = below(resource(from, owner), fragment);
    // A schema that was pasted into another one keeps its own definitions.
    for (Place outer = from;
        target == null && outer != null && reference.startsWith("#/$defs/");
        outer = outer.parent) {
      target = below(outer, fragment);
    }
    return target;
  }

  /** If several schemas have the URI, the one that encloses the reference wins. */
  private @Nullable Place resource(Place from, String uri) {
    for (Place outer = from; outer != null; outer = outer.parent) {
      if (outer.base.equals(uri) && (outer.parent == null || !outer.parent.base.equals(uri))) {
        return outer;
      }
    }
    return byUri.get(uri);
  }

  /** Follows a pointer, which can name a keyword as it was written or as it is converted. */
  private @Nullable Place below(@Nullable Place start, String pointer) {
    if (start == null) {
      return null;
    }
    Place last = start;
    Object target = start.schema;
    String step = "";
    for (String segment : JsonPointers.segments(pointer)) {
      Object written = JsonPointers.child(target, segment);
      target = written == null && step.isEmpty() ? last.keywords.get(segment) : written;
      if (target == null) {
        return null;
      }
      last = places.getOrDefault(target, last);
      step = places.containsKey(target) ? "" : Compiler.pointer(step, segment);
    }
    if (target instanceof Boolean) {
      return new Place(target, Map.of(), last, step, last.base, last.draft, last.draft != null);
    }
    if (last.draft != null) {
      add(target, last, step, last.draft, true);
    }
    return places.get(target);
  }
}
