package io.starling.kit.schema;

import io.starling.documents.json.Json;
import io.starling.kit.schema.SchemaResources.Place;
import io.starling.kit.work.RealmWorkers;
import io.starling.wamp.message.Untyped;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites a schema into the one form that the evaluator, exports and generators know: the version
 * 2020-12, without {@code $id} or anchors, in which every reference is a {@linkplain
 * JsonPointers#isPlain plain} JSON pointer. A reference without a target stays as it is.
 *
 * <p>A target is copied to {@code $defs} if no plain pointer leads to it, and once for each dynamic
 * scope from which it is reached.
 */
public final class StandardForm {

  private static final Set<String> IDENTIFIERS = Set.of("$id", "$anchor", "$dynamicAnchor");
  private static final Home ALONE = new Home("#", Set.of(), Map.of());

  /** Estimated bytes per JSON character, once parsed into maps and lists. */
  private static final int CHARACTER_SIZE = 16;

  /**
   * The position of a schema in a document with shared types.
   *
   * @param address the reference to the schema itself
   * @param typesById the references to the shared types that have an {@code $id}
   */
  public record Home(String address, Set<String> typeNames, Map<String, String> typesById) {}

  private final Object root;
  private final SchemaResources resources;
  private final Home home;
  private final LongConsumer growth;
  private final Map<String, Object> copies = new LinkedHashMap<>();
  private final Map<String, String> copyNames = new HashMap<>();
  private final Deque<Runnable> pending = new ArrayDeque<>();

  private StandardForm(Object root, SchemaResources resources, Home home, LongConsumer growth) {
    this.root = root;
    this.resources = resources;
    this.home = home;
    this.growth = growth;
  }

  /**
   * Rewrites a description's schema for an export. The result allows any value if the schema is
   * missing, or would grow to many times its size.
   */
  public static Object of(@Nullable Object schema) {
    try {
      long size = (1 << 20) + 16L * CHARACTER_SIZE * Json.write(schema).length();
      return schema == null
          ? Map.of()
          : of(schema, new CheckBudget(size, IllegalArgumentException::new));
    } catch (IllegalArgumentException _) {
      return Map.of();
    }
  }

  static Object of(Object schema, CheckBudget budget) {
    SchemaResources resources =
        new SchemaResources(
            schema, Draft.V2020, own -> budget.take(2L * Canonical.ENTRY_SIZE * (2 + own.size())));
    return new StandardForm(schema, resources, ALONE, added -> budget.take(CHARACTER_SIZE * added))
        .run();
  }

  /**
   * Rewrites a contract's schema.
   *
   * @param conversion changes the keywords of one schema object to the version 2020-12
   * @param growth receives the number of added characters, and throws if they are too many
   */
  public static Object of(
      Object schema, Home home, Consumer<Map<String, Object>> conversion, LongConsumer growth) {
    return new StandardForm(schema, new SchemaResources(schema, null, conversion), home, growth)
        .run();
  }

  private Object run() {
    Object result = linked(root, List.of());
    for (Runnable next = pending.poll(); next != null; next = pending.poll()) {
      next.run();
    }
    if (!copies.isEmpty()) {
      copies.putAll(definitions(result));
      Untyped.members(result).put("$defs", copies);
    }
    return result;
  }

  private static Map<String, Object> definitions(Object schema) {
    return Untyped.members(Untyped.members(schema).get("$defs"));
  }

  private Object linked(Object schema, List<String> outerScope) {
    Place place = resources.placeOf(schema);
    if (place == null) {
      return schema;
    }
    RealmWorkers.checkTime();
    List<String> scope = resources.enter(outerScope, place);
    Map<String, Object> own =
        Untyped.members(Subschemas.map(place.keywords(), (_, part) -> linked(part, scope)));
    own.keySet().removeAll(IDENTIFIERS);
    if (own.get("discriminator") instanceof Map) {
      own.remove("discriminator"); // It repeats the tags, with references that would be stale.
    }
    if (own.get("$ref") instanceof String reference) {
      own.put("$ref", link(reference, resources.resolve(place, reference, List.of()), scope));
    }
    if (own.get("$dynamicRef") instanceof String reference) {
      List<Object> allOf =
          new ArrayList<>(own.get("allOf") instanceof List<?> all ? all : List.of());
      allOf.add(Map.of("$ref", link(reference, resources.resolve(place, reference, scope), scope)));
      own.put("allOf", allOf);
      own.remove("$dynamicRef");
    }
    return own;
  }

  private String link(String written, @Nullable Place target, List<String> scope) {
    String reference =
        target == null
            ? home.typesById.getOrDefault(written, written)
            : home.address + target.pointer();
    growth.accept(Math.max(0, reference.length() - written.length()));
    if (target == null
        || (!resources.isDynamic() && !target.isDetached() && JsonPointers.isPlain(reference))) {
      return reference;
    }
    String key = scope + (target.isDetached() ? target.base() : "") + reference;
    growth.accept(key.length());
    return home.address + "/$defs/" + copyNames.computeIfAbsent(key, _ -> copy(target, scope));
  }

  private String copy(Place target, List<String> scope) {
    String name =
        target.step().substring(target.step().lastIndexOf('/') + 1).replaceAll("\\W", "_");
    while (name.isEmpty()
        || copies.containsKey(name)
        || definitions(root).containsKey(name)
        || home.typeNames.contains(name)) {
      name += "_" + copies.size();
    }
    String unique = name;
    growth.accept(Json.write(target.schema()).length());
    copies.put(unique, true);
    pending.add(() -> copies.put(unique, linked(target.schema(), scope)));
    return unique;
  }
}
