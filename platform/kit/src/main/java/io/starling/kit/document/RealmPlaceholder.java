package io.starling.kit.document;

import io.starling.settings.KeySpec;
import io.starling.settings.Schema;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Replaces {@code {realm}} in the keys that are {@linkplain io.starling.settings.Key#perRealm
 * marked} for it. The store gets the result, so nothing else needs to know the placeholder.
 */
public final class RealmPlaceholder {

  private static final String PLACEHOLDER = "{realm}";

  private RealmPlaceholder() {}

  /** Returns a copy of a document with a realm's URI in place of the placeholder. */
  public static Map<?, ?> filled(Class<?> declaration, Map<?, ?> document, String realm) {
    Map<Object, @Nullable Object> copy = new LinkedHashMap<>(document);
    for (KeySpec spec : schema(declaration).written()) {
      if (hasMark(spec)) {
        copy.computeIfPresent(spec.name(), (_, value) -> filled(spec.type(), spec, value, realm));
      }
    }
    return copy;
  }

  private static @Nullable Object filled(
      Type type, KeySpec spec, @Nullable Object value, String realm) {
    Type inner =
        type instanceof ParameterizedType generic
            ? List.of(generic.getActualTypeArguments()).getLast()
            : null;
    return switch (value) {
      case String text when spec.key().perRealm() -> text.replace(PLACEHOLDER, realm);
      case List<?> items when inner != null ->
          items.stream().map(item -> filled(inner, spec, item, realm)).toList();
      case Map<?, ?> members when inner != null -> {
        Map<Object, @Nullable Object> copy = new LinkedHashMap<>(members);
        copy.replaceAll((_, member) -> filled(inner, spec, member, realm));
        yield copy;
      }
      case Map<?, ?> section when Schema.isSection(spec.leaf()) ->
          filled(spec.leaf(), section, realm);
      case null, default -> value;
    };
  }

  private static boolean hasMark(KeySpec spec) {
    return spec.key().perRealm()
        || (Schema.isSection(spec.leaf())
            && schema(spec.leaf()).descendants().anyMatch(below -> below.key().perRealm()));
  }

  private static Schema<?> schema(Class<?> declaration) {
    return Schema.of(declaration.asSubclass(Record.class));
  }
}
