package io.starling.kit.testing;

import io.starling.settings.KeySpec;
import io.starling.settings.Schema;
import io.starling.settings.TextForm;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * A section of a configuration, in YAML as users write it. What is not written has its default.
 * Mistakes of users are not looked for.
 */
public record Section(Map<?, ?> written) {

  static Section of(String yaml) {
    return new Section(
        yaml.isBlank()
            ? Map.of()
            : (Map<?, ?>) new Load(LoadSettings.builder().build()).loadFromString(yaml));
  }

  /** What is written in the section of a name. */
  public Section section(String name) {
    return written.get(name) instanceof Map<?, ?> map ? new Section(map) : new Section(Map.of());
  }

  /** The settings that are written here. */
  public <T extends Record> T as(Class<T> type) {
    Schema<T> schema = Schema.of(type);
    return schema.newInstance(schema.keys().stream().map(this::value).toArray());
  }

  private @Nullable Object value(KeySpec spec) {
    if (!spec.key().inline()) {
      return single(spec);
    }
    if (spec.type() instanceof Class<?> section) {
      return as(section.asSubclass(Record.class));
    }
    Map<Object, @Nullable Object> constants = new LinkedHashMap<>();
    spec.constants().forEach((constant, key) -> constants.put(constant, single(key)));
    return constants;
  }

  private @Nullable Object single(KeySpec spec) {
    Object found = written.get(spec.name());
    if (found != null) {
      return spec.key().bytes() ? parsed(spec.form(), found) : value(spec.type(), found);
    }
    return spec.isSection() ? value(spec.type(), Map.of()) : spec.fallback();
  }

  private static Object value(Type type, Object found) {
    if (type instanceof ParameterizedType generic) {
      Type last = generic.getActualTypeArguments()[generic.getActualTypeArguments().length - 1];
      if (found instanceof List<?> items) {
        return items.stream().map(item -> value(last, item)).toList();
      }
      Map<String, Object> values = new LinkedHashMap<>();
      ((Map<?, ?>) found).forEach((key, each) -> values.put((String) key, value(last, each)));
      return values;
    }
    Class<?> plain = (Class<?>) type;
    return Schema.isSection(plain)
        ? new Section((Map<?, ?>) found).as(plain.asSubclass(Record.class))
        : parsed(TextForm.of(plain), found);
  }

  private static Object parsed(TextForm form, Object found) {
    return form.parse().apply(String.valueOf(found));
  }
}
