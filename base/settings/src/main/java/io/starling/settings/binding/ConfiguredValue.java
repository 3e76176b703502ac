package io.starling.settings.binding;

import io.starling.settings.Applies;
import io.starling.settings.KeySpec;
import io.starling.settings.Schema;
import io.starling.settings.Secret;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A value in a bound configuration, with its key and the time at which a change applies. */
public final class ConfiguredValue {

  private final KeyPath path;
  private final Applies applies;
  private final @Nullable Object value;

  /** The keys of an inline map's entries; empty for any other value. */
  private final Map<Object, KeySpec> inlineKeys;

  private ConfiguredValue(
      KeyPath path, Applies applies, @Nullable Object value, Map<Object, KeySpec> inlineKeys) {
    this.path = path;
    this.applies = applies;
    this.value = value;
    this.inlineKeys = inlineKeys;
  }

  /** Returns a whole configuration. */
  public static ConfiguredValue of(Record top) {
    return new ConfiguredValue(KeyPath.ROOT, Applies.AT_RESTART, top, Map.of());
  }

  /** Returns the key, such as {@code listeners.http.bind}. Items have the key of their list. */
  public String key() {
    return path.toString();
  }

  /** Returns when a change applies. */
  public Applies applies() {
    return applies;
  }

  /** Returns the value; null if the key is not set. */
  public @Nullable Object value() {
    return value;
  }

  /** Returns the file or folder that the value names or was read from, if any. */
  public Optional<Path> file() {
    return switch (value) {
      case Path file -> Optional.of(file);
      case Secret secret -> Optional.ofNullable(secret.file());
      case null, default -> Optional.empty();
    };
  }

  /** Returns this value and all values in it, including the items of lists. */
  public Stream<ConfiguredValue> all() {
    Stream<ConfiguredValue> below =
        value instanceof List<?> items
            ? items.stream().map(item -> new ConfiguredValue(path, applies, item, Map.of()))
            : members().values().stream();
    return Stream.concat(Stream.of(this), below.flatMap(ConfiguredValue::all));
  }

  /** Returns a section's components by their index, or a map's entries by their keys. */
  Map<Object, ConfiguredValue> members() {
    Map<Object, ConfiguredValue> members = new LinkedHashMap<>();
    if (value instanceof Record section && Schema.isSection(section.getClass())) {
      List<KeySpec> specs = Schema.of(section.getClass()).keys();
      for (int i = 0; i < specs.size(); i++) {
        members.put(i, member(specs.get(i), Schema.read(section, i)));
      }
    } else if (value instanceof Map<?, ?> map) {
      map.forEach((name, entry) -> members.put(name, entry(name, entry)));
    }
    return members;
  }

  private ConfiguredValue entry(Object name, @Nullable Object entry) {
    KeySpec spec = inlineKeys.get(name);
    return spec == null
        ? new ConfiguredValue(path.child(name.toString()), applies, entry, Map.of())
        : member(spec, entry);
  }

  private ConfiguredValue member(KeySpec spec, @Nullable Object member) {
    boolean isInline = spec.key().inline();
    return new ConfiguredValue(
        isInline ? path : path.child(spec.name()),
        applies.below(spec.key()),
        member,
        isInline && member instanceof Map ? spec.constants() : Map.of());
  }

  /**
   * Returns the value with each of its {@link #members} replaced.
   *
   * @throws io.starling.settings.ConfigException if the section refuses its new members
   */
  @SuppressWarnings("ReferenceEquality") // Equal secrets can come from different files.
  @Nullable Object rebuild(BiFunction<Object, ConfiguredValue, @Nullable Object> replacement) {
    Map<Object, @Nullable Object> replaced = new LinkedHashMap<>();
    boolean isChanged = false;
    for (Map.Entry<Object, ConfiguredValue> member : members().entrySet()) {
      Object next = replacement.apply(member.getKey(), member.getValue());
      isChanged |= next != member.getValue().value;
      replaced.put(member.getKey(), next);
    }
    if (!isChanged) {
      return value;
    }
    return value instanceof Record section
        ? Schema.of(section.getClass()).newInstance(replaced.values().toArray())
        : Collections.unmodifiableMap(replaced);
  }
}
