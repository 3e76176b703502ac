package io.starling.settings.binding;

import io.starling.settings.KeySpec;
import io.starling.settings.Schema;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/** Finds the intended key for a path that uses dashes instead of dots. */
final class DashedKey {
  private DashedKey() {}

  /**
   * Returns the key below a record that {@code name} would be if the dashes between its levels were
   * dots; null when there is none.
   */
  static @Nullable KeyPath in(Schema<?> schema, String name) {
    for (KeySpec spec : schema.keys().stream().flatMap(key -> key.written().stream()).toList()) {
      Type value = spec.type();
      KeyPath path = KeyPath.ROOT.child(spec.name());
      if (name.equals(spec.name()) && !spec.isSection()) {
        return path;
      }
      if (name.startsWith(spec.name() + "-")) {
        KeyPath below = below(value, name.substring(spec.name().length() + 1));
        if (below != null) {
          return path.resolve(below);
        }
      }
    }
    return null;
  }

  private static @Nullable KeyPath below(Type value, String name) {
    if (value instanceof Class<?> section && Schema.isSection(section)) {
      return in(Schema.of(section.asSubclass(Record.class)), name);
    }
    if (!(value instanceof ParameterizedType generic)
        || generic.getActualTypeArguments().length < 2) {
      return null;
    }
    for (int dash = name.indexOf('-'); dash > 0; dash = name.indexOf('-', dash + 1)) {
      KeyPath below = below(generic.getActualTypeArguments()[1], name.substring(dash + 1));
      if (below != null) {
        return KeyPath.ROOT.child(name.substring(0, dash)).resolve(below);
      }
    }
    return null;
  }
}
