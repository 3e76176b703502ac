package io.starling.settings.binding;

import io.starling.settings.KeySpec;
import io.starling.settings.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Which keys of two records have different values. */
public final class Differences {
  private final List<String> keys = new ArrayList<>();

  private Differences() {}

  /** Returns the keys, written like {@code listeners.http.bind}, in the order of the record. */
  public static <T extends Record> List<String> between(T one, T other) {
    Differences differences = new Differences();
    differences.sections(one, other, KeyPath.ROOT);
    return List.copyOf(differences.keys);
  }

  /** Returns whether a key is a section's own key, or a key below it. */
  public static boolean isWithin(String key, String section) {
    return key.equals(section) || key.startsWith(section + ".") || key.startsWith(section + "[");
  }

  private void sections(Record one, Record other, KeyPath path) {
    List<KeySpec> specs = Schema.of(one.getClass()).keys();
    for (int i = 0; i < specs.size(); i++) {
      KeySpec spec = specs.get(i);
      Object before = Schema.read(one, i);
      Object after = Schema.read(other, i);
      if (!spec.key().inline()) {
        values(before, after, path.child(spec.name()));
      } else if (before instanceof Map<?, ?> map && after instanceof Map<?, ?> present) {
        spec.constants()
            .forEach(
                (constant, key) ->
                    values(map.get(constant), present.get(constant), path.child(key.name())));
      } else {
        values(before, after, path);
      }
    }
  }

  private void values(@Nullable Object one, @Nullable Object other, KeyPath path) {
    if (Objects.equals(one, other)) {
      return;
    }
    if (one instanceof Record section
        && other instanceof Record present
        && section.getClass() == present.getClass()
        && Schema.isSection(section.getClass())) {
      sections(section, present, path);
    } else if (one instanceof Map<?, ?> map && other instanceof Map<?, ?> present) {
      TreeSet<String> names = new TreeSet<>();
      map.keySet().forEach(name -> names.add(name.toString()));
      present.keySet().forEach(name -> names.add(name.toString()));
      names.forEach(name -> values(map.get(name), present.get(name), path.child(name)));
    } else {
      keys.add(path.toString());
    }
  }
}
