package io.starling.router.protocol;

import io.starling.router.history.api.Place;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.text.FailureText;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.lang.annotation.Annotation;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Converts between records and WAMP values. A record is the list of its components, and an empty
 * {@link Optional} is null. The reader checks each value's type, and ignores further elements and
 * keys, which a newer node may send.
 */
public final class RecordCodec {

  /** A component at the end of its list, which is left out if it is null. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface Trailing {}

  /** A record, or a final list, whose values are elements of the enclosing list. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface Spread {}

  /** The component that holds a request's keyword arguments. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface Keywords {}

  /** A record that is a dict of its non-null components, with keys in snake case. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface Dict {}

  private record Field(RecordComponent component, String key, Type type) {
    boolean is(Class<? extends Annotation> layout) {
      return component.isAnnotationPresent(layout);
    }
  }

  private static final Map<Class<?>, Function<String, @Nullable Object>> FROM_STRING =
      Map.of(
          Uri.class,
          Uri::of,
          UUID.class,
          UUID::fromString,
          Place.class,
          Place::of,
          MatchPolicy.class,
          MatchPolicy::of);

  private static final Map<Class<?>, RecordCodec> CODECS = new ConcurrentHashMap<>();

  private final List<Field> fields = new ArrayList<>();
  private final Constructor<?> constructor;
  private final boolean isDict;

  private RecordCodec(Class<?> record) {
    for (RecordComponent component : record.getRecordComponents()) {
      fields.add(new Field(component, key(component), component.getGenericType()));
    }
    isDict = record.isAnnotationPresent(Dict.class);
    try {
      constructor =
          record.getConstructor(fields.stream().map(it -> raw(it.type)).toArray(Class[]::new));
    } catch (NoSuchMethodException e) {
      throw new IllegalArgumentException(record + " is not public", e);
    }
  }

  static Payload encode(Type type, Object value) {
    return isRecord(type) ? of(type).writeFields(value) : Payload.of(write(type, value));
  }

  /**
   * Reads a request or a reply.
   *
   * @throws ProtocolViolation if the arguments do not have its form
   */
  public static Object decode(Type type, List<?> args, Map<?, ?> kwargs) {
    try {
      return isRecord(type)
          ? of(type).readFields(args.iterator(), kwargs)
          : Objects.requireNonNull(read(type, args.getFirst()));
    } catch (RuntimeException | ReflectiveOperationException e) {
      throw new ProtocolViolation(
          "not a valid " + raw(type).getSimpleName() + ": " + FailureText.of(e));
    }
  }

  @SuppressWarnings("unchecked") // Keywords have strings as keys.
  private ValuePayload writeFields(Object record) {
    List<@Nullable Object> args = new ArrayList<>();
    Map<String, @Nullable Object> kwargs = new LinkedHashMap<>();
    for (Field field : fields) {
      switch (write(field.type, valueOf(field, record))) {
        case null -> {
          if (!isDict && !field.is(Trailing.class)) {
            args.add(null);
          }
        }
        case Object value when isDict -> kwargs.put(field.key, value);
        case Map<?, ?> dict when field.is(Keywords.class) -> kwargs.putAll((Map<String, ?>) dict);
        case List<?> values when field.is(Spread.class) -> args.addAll(values);
        case Object value -> args.add(value);
      }
    }
    return new ValuePayload(args, kwargs);
  }

  private static @Nullable Object write(Type type, @Nullable Object value) {
    if (value == null || raw(type) == Object.class) {
      return value;
    }
    return switch (value) {
      case Uri uri -> uri.text();
      case UUID id -> id.toString();
      case Place place -> place.text();
      case MatchPolicy match -> match.wireName();
      case Optional<?> optional -> write(parameter(type), optional.orElse(null));
      case List<?> list -> list.stream().map(each -> write(parameter(type), each)).toList();
      case Record _ when of(type).isDict -> of(type).writeFields(value).kwargs();
      case Record _ -> of(type).writeFields(value).args();
      default -> value;
    };
  }

  private Object readFields(Iterator<?> args, Map<?, ?> kwargs)
      throws ReflectiveOperationException {
    List<@Nullable Object> values = new ArrayList<>();
    for (Field field : fields) {
      Type type = field.type;
      if (isDict || field.is(Trailing.class)) {
        Object value = args.hasNext() ? args.next() : isDict ? kwargs.get(field.key) : null;
        values.add(value == null ? null : read(type, value));
      } else if (field.is(Spread.class)) {
        values.add(isRecord(type) ? of(type).readFields(args, Map.of()) : readList(type, args));
      } else {
        values.add(read(type, field.is(Keywords.class) ? kwargs : args.next()));
      }
    }
    return constructor.newInstance(values.toArray());
  }

  private static @Nullable Object read(Type type, @Nullable Object value)
      throws ReflectiveOperationException {
    Class<?> raw = raw(type);
    if (raw == Object.class) {
      return value;
    }
    if (raw == Optional.class) {
      return Optional.ofNullable(value == null ? null : read(parameter(type), value));
    }
    return switch (Objects.requireNonNull(value, "a value is null")) {
      case String text when FROM_STRING.containsKey(raw) ->
          Objects.requireNonNull(FROM_STRING.get(raw).apply(text), text);
      case List<?> list when raw == List.class -> readList(type, list.iterator());
      case List<?> list when isRecord(raw) && !of(raw).isDict ->
          of(raw).readFields(list.iterator(), Map.of());
      case Map<?, ?> dict when isRecord(raw) && of(raw).isDict ->
          of(raw).readFields(Collections.emptyIterator(), dict);
      default -> raw.isPrimitive() ? value : raw.cast(value); // The constructor checks primitives.
    };
  }

  private static List<?> readList(Type list, Iterator<?> values)
      throws ReflectiveOperationException {
    List<@Nullable Object> elements = new ArrayList<>();
    while (values.hasNext()) {
      elements.add(read(parameter(list), values.next()));
    }
    return elements;
  }

  private static @Nullable Object valueOf(Field field, Object record) {
    try {
      return field.component.getAccessor().invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot read " + field.component, e);
    }
  }

  private static RecordCodec of(Type record) {
    return CODECS.computeIfAbsent(raw(record), RecordCodec::new);
  }

  static String key(RecordComponent component) {
    return component.getName().replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT);
  }

  static boolean isRecord(Type type) {
    return raw(type).isRecord() && !FROM_STRING.containsKey(raw(type));
  }

  static Class<?> raw(Type type) {
    Type erased = type instanceof ParameterizedType generic ? generic.getRawType() : type;
    return erased instanceof Class<?> known ? known : Object.class;
  }

  static Type parameter(Type generic) {
    return ((ParameterizedType) generic).getActualTypeArguments()[0];
  }
}
