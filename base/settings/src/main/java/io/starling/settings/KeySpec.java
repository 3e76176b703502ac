package io.starling.settings;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What is said about one key.
 *
 * @param name the key as written
 * @param type the type of its value
 * @param fallback the default; null when there is none
 * @param isSection whether it is a section that stands for itself when nothing of it is written
 */
public record KeySpec(
    String name, Type type, Key key, @Nullable Object fallback, boolean isSection) {

  /** Providers are loaded once, so that two configurations have the same map keys. */
  private static final ClassValue<Map<Object, KeySpec>> PROVIDED =
      new ClassValue<>() {
        @Override
        @SuppressWarnings("unchecked") // A class literal has no type arguments.
        protected Map<Object, KeySpec> computeValue(Class<?> service) {
          Map<Object, KeySpec> specs = new LinkedHashMap<>();
          for (SectionProvider<?> each :
              SectionProvider.load((Class<SectionProvider<?>>) service)) {
            specs.put(each, of(each.name(), each.settings(), each.key()));
          }
          return Collections.unmodifiableMap(specs);
        }
      };

  /** Makes what a key says of a value. */
  static KeySpec of(String name, Type type, Key key) {
    KeySpec bare = new KeySpec(name, type, key, null, Schema.isSection(type) && !isOptional(key));
    return key.fallback().isEmpty()
        ? bare
        : new KeySpec(name, type, key, bare.parse(key.fallback()), bare.isSection);
  }

  private Object parse(String text) {
    return key.bytes() ? form().parse().apply(text) : Fallback.parse(type, text);
  }

  /** Returns whether it has a default. */
  public boolean hasFallback() {
    return fallback != null;
  }

  /** Returns whether it may be left out without a default. */
  public boolean isOptional() {
    return isOptional(key);
  }

  private static boolean isOptional(Key key) {
    return !key.unset().isEmpty();
  }

  /** Returns whether it must be written. */
  public boolean isRequired() {
    return !hasFallback() && !isOptional() && !isSection && !key.inline();
  }

  /** Returns whether the key has a meaning in a section of this type. */
  public boolean isFor(String type) {
    return key.onlyFor().length == 0 || List.of(key.onlyFor()).contains(type);
  }

  /** Returns the keys that stand beside this one in its place; itself when it is not inline. */
  public List<KeySpec> written() {
    if (!key.inline()) {
      return List.of(this);
    }
    return type instanceof Class<?> section
        ? Schema.of(section.asSubclass(Record.class)).keys().stream()
            .flatMap(spec -> spec.written().stream())
            .toList()
        : List.copyOf(constants().values());
  }

  /** Returns the keys of an inline map by the constants or providers that they stand for. */
  public Map<Object, KeySpec> constants() {
    Type keys = ((ParameterizedType) type).getActualTypeArguments()[0];
    return keys instanceof ParameterizedType service
        ? PROVIDED.get((Class<?>) service.getRawType())
        : ofConstants((Class<?>) keys);
  }

  /** Returns the keys that the constants of an enum are. */
  public static Map<Object, KeySpec> ofConstants(Class<?> constants) {
    Map<Object, KeySpec> specs = new LinkedHashMap<>();
    Arrays.stream(constants.getEnumConstants())
        .forEach(constant -> specs.put(constant, ofConstant(constants, (Enum<?>) constant)));
    return specs;
  }

  private static KeySpec ofConstant(Class<?> type, Enum<?> constant) {
    try {
      Key key = type.getField(constant.name()).getAnnotation(Key.class);
      if (key != null) {
        return of(TextForm.format(constant), long.class, key);
      }
    } catch (NoSuchFieldException e) {
      throw new IllegalStateException(e);
    }
    throw new IllegalStateException(type + "." + constant + " lacks @Key");
  }

  /** Returns how a single value is written. */
  public TextForm form() {
    return key.bytes() ? TextForm.ofBytes((Class<?>) type) : TextForm.of((Class<?>) type);
  }

  /** Returns the text that is read as {@code value} again. */
  public String format(Object value) {
    return key.bytes()
        ? new ByteSize(((Number) value).longValue()).toString()
        : TextForm.format(value);
  }

  /** Null when {@code value} is within the bounds, else what was found and what is allowed. */
  public @Nullable String violation(Object value) {
    boolean allowedZero = !key.zero().isEmpty() && isZero(value);
    if (allowedZero || (isAtLeast(value, key.min()) && isAtMost(value, key.max()))) {
      return null;
    }
    return format(value) + " is not allowed; allowed: " + allowed();
  }

  /** Returns the least value of a whole number. */
  public long min() {
    return ((Number) form().parse().apply(key.min())).longValue();
  }

  /** Returns the greatest value of a whole number. */
  public long max() {
    return ((Number) form().parse().apply(key.max())).longValue();
  }

  /** Returns the bounds in words, {@code off (no pings) or 1s to 1h}; empty when there are none. */
  public String allowed() {
    if (key.min().isEmpty()) {
      return "";
    }
    String range = key.min() + " to " + key.max();
    if (key.zero().isEmpty()) {
      return range;
    }
    String zero = type == Duration.class ? "off" : "0";
    return zero + " (" + key.zero() + ") or " + range;
  }

  private boolean isAtLeast(Object value, String min) {
    return min.isEmpty() || compare(value, form().parse().apply(min)) >= 0;
  }

  private boolean isAtMost(Object value, String max) {
    return max.isEmpty() || compare(value, form().parse().apply(max)) <= 0;
  }

  private static boolean isZero(Object value) {
    return switch (value) {
      case Duration duration -> duration.isZero();
      case Number number -> number.doubleValue() == 0;
      default -> value.toString().equals("0");
    };
  }

  @SuppressWarnings("unchecked")
  private static int compare(Object value, Object bound) {
    return ((Comparable<Object>) value).compareTo(bound);
  }
}
