package io.starling.settings;

import io.starling.settings.DocumentKeys.Unknown;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys of one record type.
 *
 * @param keys in the order of the record's components
 * @param written all keys that may be written in the record's section
 * @param document null for a section of the node's configuration
 */
public record Schema<T extends Record>(
    Class<T> type, List<KeySpec> keys, List<KeySpec> written, @Nullable DocumentKeys document) {

  /** Cached, because a type can be bound once for each realm. */
  private static final ClassValue<Schema<?>> SCHEMAS =
      new ClassValue<>() {
        @Override
        protected Schema<?> computeValue(Class<?> type) {
          return read(type.asSubclass(Record.class));
        }
      };

  private static final ClassValue<Boolean> SECTIONS =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return type.isRecord() && type.getRecordComponents()[0].isAnnotationPresent(Key.class);
        }
      };

  /** The JVM builds new component objects for each request, which takes microseconds per key. */
  private static final ClassValue<List<RecordComponent>> COMPONENTS =
      new ClassValue<>() {
        @Override
        protected List<RecordComponent> computeValue(Class<?> type) {
          return List.of(type.getRecordComponents());
        }
      };

  /** The keys of {@code type}. */
  @SuppressWarnings("unchecked") // SCHEMAS holds each type's own schema.
  public static <T extends Record> Schema<T> of(Class<T> type) {
    return (Schema<T>) SCHEMAS.get(type);
  }

  /** Returns whether {@code type} is written as a mapping with keys of its own. */
  public static boolean isSection(Type type) {
    return type instanceof Class<?> plain && SECTIONS.get(plain);
  }

  private static <T extends Record> Schema<T> read(Class<T> type) {
    DocumentKeys own = type.getAnnotation(DocumentKeys.class);
    DocumentKeys document =
        own != null ? own : type.getNestHost().getAnnotation(DocumentKeys.class);
    List<KeySpec> keys =
        COMPONENTS.get(type).stream()
            .filter(part -> part.isAnnotationPresent(Key.class) || !part.getName().equals("at"))
            .map(part -> keySpec(part, document))
            .toList();
    List<KeySpec> written = keys.stream().flatMap(spec -> spec.written().stream()).toList();
    return new Schema<>(type, keys, written, document);
  }

  private static KeySpec keySpec(RecordComponent component, @Nullable DocumentKeys document) {
    Key key = component.getAnnotation(Key.class);
    if (key == null) {
      throw new IllegalStateException(component + " lacks @Key");
    }
    String dashed = key.name().isEmpty() ? dashed(component.getName()) : key.name();
    return KeySpec.of(dashed, component.getGenericType(), key, document);
  }

  /** Returns the names of the {@link #written} keys. */
  public List<String> names() {
    return written.stream().map(KeySpec::name).toList();
  }

  /** Returns whether the record's last component is {@code at}, its location in a document. */
  public boolean hasLocation() {
    return COMPONENTS.get(type).size() > keys.size();
  }

  /** Returns the keys of this record and of all records below it. */
  public Stream<KeySpec> descendants() {
    Stream<KeySpec> below =
        written.stream()
            .map(KeySpec::leaf)
            .filter(Schema::isSection)
            .flatMap(leaf -> of(leaf.asSubclass(Record.class)).descendants());
    return Stream.concat(written.stream(), below);
  }

  /** Returns how unknown keys are treated. */
  public Unknown unknown() {
    return document == null ? Unknown.ERROR : document.unknown();
  }

  /** Returns the keys that are accepted and have no meaning. */
  public List<String> ignored() {
    DocumentKeys own = type.getAnnotation(DocumentKeys.class);
    return own == null ? List.of() : List.of(own.ignored());
  }

  /** Returns the error for a {@linkplain DocumentKeys#refused refused} key. */
  public Optional<String> refusal(String name) {
    return Stream.ofNullable(type.getAnnotation(DocumentKeys.class))
        .flatMap(own -> Stream.of(own.refused()))
        .filter(entry -> entry.startsWith(name + ": "))
        .map(entry -> entry.substring(name.length() + 2))
        .findAny();
  }

  /** Converts {@code messageSize} to {@code message-size}. */
  static String dashed(String javaName) {
    return javaName.replaceAll("(?<=[a-z0-9])(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
  }

  /** Returns the record with all its defaults. The type must have no required key. */
  public static <T extends Record> T defaults(Class<T> type) {
    Schema<T> schema = of(type);
    return schema.newInstance(schema.keys.stream().map(Schema::absent).toArray());
  }

  private static @Nullable Object absent(KeySpec spec) {
    if (spec.key().inline() && !spec.isSection()) {
      Map<Object, Object> fallbacks = new LinkedHashMap<>();
      spec.constants()
          .forEach((constant, key) -> fallbacks.put(constant, Objects.requireNonNull(absent(key))));
      return fallbacks;
    }
    return spec.isSection()
        ? defaults(((Class<?>) spec.type()).asSubclass(Record.class))
        : spec.fallback();
  }

  /**
   * Constructs the record.
   *
   * @param values the components in their order
   * @throws ConfigException when its constructor or its {@link Checked check} refuses the values
   */
  public T newInstance(@Nullable Object... values) {
    Class<?>[] types =
        COMPONENTS.get(type).stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
    try {
      Constructor<T> constructor = type.getDeclaredConstructor(types);
      constructor.trySetAccessible();
      T made = constructor.newInstance(values);
      if (made instanceof Checked checked) {
        checked.check();
      }
      return made;
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof ConfigException refusal) {
        throw refusal;
      }
      throw new IllegalStateException("constructor of " + type + " failed", e);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(type + " must be accessible", e);
    }
  }

  /**
   * Returns the {@linkplain Checked#mistakes mistakes} in a record.
   *
   * @param values the components that it was made of
   * @param isWritten whether a key was written, rather than left to its default
   */
  public List<ConfigProblem> mistakes(
      T made, @Nullable Object[] values, Predicate<String> isWritten) {
    if (!(made instanceof Checked checked)) {
      return List.of();
    }
    Map<String, Object> written = new LinkedHashMap<>();
    for (int i = 0; i < keys.size(); i++) {
      Object value = values[i];
      if (value != null && isWritten.test(keys.get(i).name())) {
        written.put(keys.get(i).name(), value);
      }
    }
    return checked.mistakes(written);
  }

  /**
   * Returns the value of the key at {@code index} of {@code section}; null when it was left out.
   */
  public static @Nullable Object read(Record section, int index) {
    RecordComponent component = COMPONENTS.get(section.getClass()).get(index);
    try {
      component.getAccessor().trySetAccessible();
      return component.getAccessor().invoke(section);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(component + " cannot be read", e);
    }
  }
}
