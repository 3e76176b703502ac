package io.starling.settings.binding;

import io.starling.settings.ByteSize;
import io.starling.settings.DocumentKeys.Unknown;
import io.starling.settings.KeySpec;
import io.starling.settings.Schema;
import io.starling.settings.Secret;
import io.starling.settings.TextForm;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The standard spelling of documents. The binder accepts several spellings, and a document is
 * stored in this one.
 */
public final class Spelling {

  /** The key with which a JSON file names its schema for editors. */
  static final String SCHEMA = "$schema";

  private Spelling() {}

  /** Returns a copy of a document in the standard spelling. Invalid values stay as they are. */
  public static Map<String, @Nullable Object> standard(Class<?> type, Map<?, ?> document) {
    Schema<?> schema = Schema.of(type.asSubclass(Record.class));
    Map<String, @Nullable Object> copy = new LinkedHashMap<>();
    document.forEach((key, value) -> copy.put(String.valueOf(key), value));
    if (schema.unknown() == Unknown.ERROR) {
      copy.remove(SCHEMA);
    }
    for (KeySpec spec : schema.written()) {
      Object value = copy.get(spec.name());
      if (value != null) {
        copy.put(spec.name(), standard(spec.type(), spec, value));
      } else if (dropsBlank(spec)) {
        copy.remove(spec.name());
      }
    }
    return copy;
  }

  /** Returns a key's value, or an item of it, in the standard spelling. */
  public static @Nullable Object standard(Type type, KeySpec spec, @Nullable Object value) {
    if (value == null
        || spec.key().verbatim()
        || isOpen(spec)
        || (value instanceof String text && text.contains("{{"))) {
      return value;
    }
    if (type instanceof ParameterizedType generic) {
      return collection(generic, spec, value);
    }
    if (Schema.isSection(spec.leaf())) {
      return value instanceof Map<?, ?> map ? standard(spec.leaf(), map) : value;
    }
    try {
      return value instanceof String || value instanceof Number ? single(spec, value) : value;
    } catch (IllegalArgumentException _) {
      return value;
    }
  }

  private static Object collection(ParameterizedType type, KeySpec spec, Object value) {
    Type inner = List.of(type.getActualTypeArguments()).getLast();
    boolean isList = type.getRawType() == List.class;
    return switch (value) {
      case List<?> list when isList ->
          list.stream().map(item -> standard(inner, spec, item)).toList();
      case String text
          when isList && !text.contains(",") && !text.isBlank() && !Schema.isSection(spec.leaf()) ->
          collection(type, spec, List.of(text));
      case Map<?, ?> map when !isList -> {
        Map<Object, @Nullable Object> copy = new LinkedHashMap<>(map);
        copy.replaceAll((_, member) -> standard(inner, spec, member));
        yield copy;
      }
      default -> value;
    };
  }

  private static Object single(KeySpec spec, Object written) {
    return switch (spec.read(spec.leaf(), written)) {
      case Boolean flag -> flag;
      case Integer number -> number.longValue();
      case Long number -> number;
      case Duration time when spec.key().millis() -> TimeUnit.MILLISECONDS.convert(time);
      case ByteSize size when written instanceof Number -> size.bytes();
      case Enum<?> constant -> TextForm.format(constant);
      case String word when written instanceof String -> word;
      default -> written;
    };
  }

  /** Returns whether a blank key is left out. Every release reads a blank string as omitted. */
  public static boolean dropsBlank(KeySpec spec) {
    boolean isKept =
        spec.type() instanceof Class<?> plain
            && (plain == String.class || plain.isEnum() || isOpen(spec));
    return !isKept && !spec.key().needsValue() && !spec.isRequired();
  }

  /** Returns whether values are passed on as they are, as expressions and secrets are. */
  static boolean isOpen(KeySpec spec) {
    Class<?> leaf = spec.leaf();
    return leaf == Object.class
        || leaf == Location.class
        || leaf == Secret.class
        || leaf.isInterface();
  }

  /** Returns a record as a document, without the keys that are not set. */
  public static Map<String, Object> export(Record record) {
    Map<String, Object> document = new LinkedHashMap<>();
    List<KeySpec> keys = Schema.of(record.getClass()).keys();
    for (int i = 0; i < keys.size(); i++) {
      Object value = Schema.read(record, i);
      if (value instanceof Record part && keys.get(i).key().inline()) {
        document.putAll(export(part));
      } else if (value != null) {
        document.put(keys.get(i).name(), export(keys.get(i), value));
      }
    }
    return document;
  }

  private static Object export(KeySpec spec, Object value) {
    return switch (value) {
      case Record section when Schema.isSection(section.getClass()) -> export(section);
      case List<?> list when spec.type() != Object.class && !isOpen(spec) ->
          list.stream().map(item -> export(spec, item)).toList();
      case Map<?, ?> _, List<?> _, Boolean _ -> value;
      case Number number when !spec.key().bytes() || number.longValue() % 1024 != 0 -> number;
      case Duration time when spec.key().millis() -> time.toMillis();
      default -> spec.format(value);
    };
  }
}
