package io.starling.client.mapping;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.starling.wamp.message.EncodedValue;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.uri.Uri;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One client's mapping between objects and payloads. It loads Jackson on first use. */
public final class Mapper {

  private static final boolean HAS_JACKSON =
      Mapper.class.getClassLoader().getResource("com/fasterxml/jackson/databind/ObjectMapper.class")
          != null;

  /** For arguments that no client has received. */
  private static final Mapper DEFAULT = new Mapper(Optional.empty(), SerializerFormat.CBOR);

  /** The types that the WAMP serializers write themselves, apart from collections and maps. */
  private static final Set<Class<?>> SCALARS =
      Set.of(
          String.class,
          Boolean.class,
          Long.class,
          Integer.class,
          Short.class,
          Byte.class,
          Double.class,
          Float.class,
          BigInteger.class,
          byte[].class,
          Uri.class,
          EncodedValue.class);

  /** Deeper values are left to the serializers, which refuse a collection that contains itself. */
  private static final int DEPTH_MAX = 64;

  private final Optional<ObjectMapper> custom;
  private volatile SerializerFormat format;
  private volatile @Nullable JacksonPayloads jackson;

  /**
   * Creates a mapper.
   *
   * @param format the serializer that the session will probably use
   */
  public Mapper(Optional<ObjectMapper> custom, SerializerFormat format) {
    this.custom = custom;
    this.format = format;
  }

  /** Encodes from now on for a session with this serializer. */
  public void writeAs(SerializerFormat ofSession) {
    format = ofSession;
  }

  /**
   * Encodes a payload that contains objects, and returns any other payload unchanged.
   *
   * @throws IllegalArgumentException if an object cannot be mapped
   */
  public Payload encode(Payload payload) {
    return HAS_JACKSON
            && payload instanceof ValuePayload values
            && (hasObjects(values.args(), 0) || hasObjects(values.kwargs(), 0))
        ? jackson().write(values, format)
        : payload;
  }

  private static boolean hasObjects(@Nullable Object value, int depth) {
    return switch (value) {
      case null -> false;
      case Collection<?> list -> depth < DEPTH_MAX && anyHasObjects(list, depth + 1);
      case Map<?, ?> map ->
          depth < DEPTH_MAX && (hasMappedKeys(map) || anyHasObjects(map.values(), depth + 1));
      default -> !SCALARS.contains(value.getClass());
    };
  }

  private static boolean anyHasObjects(Collection<?> values, int depth) {
    for (Object value : values) {
      if (hasObjects(value, depth)) {
        return true;
      }
    }
    return false;
  }

  private static boolean hasMappedKeys(Map<?, ?> map) {
    return !map.isEmpty() && !(map.keySet().iterator().next() instanceof String);
  }

  /**
   * Maps one positional argument. If there are only keyword arguments, they are the first argument.
   *
   * @return null if the argument is null or absent
   * @throws IllegalArgumentException if the argument does not fit the type
   */
  public static @Nullable Object read(List<?> args, Map<String, ?> kwargs, int index, Type type) {
    return args instanceof ReceivedArguments received
        ? received.mapper.jackson().read(received.payload, index, type)
        : DEFAULT.jackson().read(Payload.of(args, kwargs), index, type);
  }

  /**
   * Maps a value that was taken from a message, with the mapper that has received the message.
   *
   * @param args the message's positional arguments
   * @throws IllegalArgumentException if the value does not fit the type
   */
  public static @Nullable Object convert(List<?> args, @Nullable Object value, Type type) {
    Mapper mapper = args instanceof ReceivedArguments received ? received.mapper : DEFAULT;
    return mapper.jackson().convert(value, type);
  }

  /** Returns the properties of an object, as plain values. */
  public static Map<String, Object> propertiesOf(Object value) {
    return DEFAULT.jackson().propertiesOf(value);
  }

  /** Returns a builder for one JSON Schema of the values that this mapper reads and writes. */
  public JsonSchemas schemas() {
    return jackson().schemas();
  }

  /** Returns the type of a list, for {@link #read}. */
  public static Type listOf(Type element) {
    requireJackson();
    return JacksonPayloads.listOf(element);
  }

  /** Returns the type of a map whose keys are strings, for {@link #read}. */
  public static Type mapOf(Type value) {
    requireJackson();
    return JacksonPayloads.mapOf(value);
  }

  /** Returns whether the client has used any typed value so far. */
  public boolean isInUse() {
    return jackson != null;
  }

  private JacksonPayloads jackson() {
    JacksonPayloads present = jackson;
    if (present == null) {
      requireJackson();
      present = JacksonPayloads.of(custom);
      jackson = present;
    }
    return present;
  }

  private static void requireJackson() {
    if (!HAS_JACKSON) {
      throw new IllegalStateException(
          "typed values need jackson-databind and jackson-dataformat-cbor");
    }
  }
}
