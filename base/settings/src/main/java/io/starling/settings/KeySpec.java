package io.starling.settings;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The declaration of one key.
 *
 * @param name the key as written
 * @param type the type of its value
 * @param fallback the default; null when there is none
 * @param isSection whether it is a section that gets its own defaults when it is omitted
 */
public record KeySpec(
    String name,
    Type type,
    Key key,
    @Nullable Object fallback,
    boolean isSection,
    @Nullable DocumentKeys document) {

  private static final int QUOTED_MAX = 500;

  /** Providers are loaded once, so that two configurations have the same map keys. */
  private static final ClassValue<Map<Object, KeySpec>> PROVIDED =
      new ClassValue<>() {
        @Override
        @SuppressWarnings("unchecked") // A class literal has no type arguments.
        protected Map<Object, KeySpec> computeValue(Class<?> service) {
          Map<Object, KeySpec> specs = new LinkedHashMap<>();
          for (SectionProvider<?> each :
              SectionProvider.load((Class<SectionProvider<?>>) service)) {
            specs.put(each, of(each.name(), each.settings(), each.key(), null));
          }
          return Collections.unmodifiableMap(specs);
        }
      };

  static KeySpec of(String dashed, Type type, Key key, @Nullable DocumentKeys document) {
    String name = document == null ? dashed : dashed.replace('-', '_');
    KeySpec bare =
        new KeySpec(name, type, key, null, Schema.isSection(type) && !isOptional(key), document);
    return key.fallback().isEmpty()
        ? bare
        : new KeySpec(name, type, key, bare.parse(key.fallback()), bare.isSection, document);
  }

  private Object parse(String text) {
    return key.bytes() ? form().parse().apply(text) : Fallback.parse(type, text);
  }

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
    return key.fallback().isEmpty() && !isOptional() && !isSection && !key.inline();
  }

  /** Returns whether the key has a meaning in a section of this type. */
  public boolean isFor(String type) {
    return key.onlyFor().length == 0 || List.of(key.onlyFor()).contains(type);
  }

  /** Returns the keys that an inline key expands to, or else the key itself. */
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

  /** Returns the run-time sources of an inline map's keys, if any. */
  public List<KeySource> sources() {
    return key.source() == KeySource.class ? List.of() : List.of(key.source().getEnumConstants());
  }

  /** Returns the keys of an inline map by the constants or providers that they stand for. */
  public Map<Object, KeySpec> constants() {
    Type[] arguments = ((ParameterizedType) type).getActualTypeArguments();
    if (!sources().isEmpty()) {
      Map<Object, KeySpec> specs = new LinkedHashMap<>();
      for (KeySource source : sources()) {
        source
            .keys()
            .forEach(it -> specs.put(it.name(), of(it.name(), arguments[1], it, document)));
      }
      return specs;
    }
    Type keys = arguments[0];
    if (isOptional()) { // A document overrides some of the settings, and reads them itself.
      Map<Object, KeySpec> specs = ofConstants((Class<?>) keys);
      for (Class<? extends Predicate<Object>> among : key.among()) {
        specs.keySet().removeIf(among.getEnumConstants()[0].negate());
      }
      specs.replaceAll(
          (_, it) -> new KeySpec(it.name.replace('-', '_'), leaf(), it.key, null, false, document));
      return specs;
    }
    return keys instanceof ParameterizedType service
        ? PROVIDED.get((Class<?>) service.getRawType())
        : ofConstants((Class<?>) keys);
  }

  /** Returns one key for each constant of an enum. */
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
        return of(TextForm.format(constant), long.class, key, null);
      }
    } catch (NoSuchFieldException e) {
      throw new IllegalStateException(e);
    }
    throw new IllegalStateException(type + "." + constant + " lacks @Key");
  }

  /** Returns how a single value is written. */
  public TextForm form() {
    return form((Class<?>) type);
  }

  private TextForm form(Class<?> single) {
    if (key.choices().length > 0) {
      return TextForm.ofChoices(key.choices());
    }
    return key.bytes() ? TextForm.ofBytes(single) : TextForm.of(single);
  }

  /** Returns the type of the value, or of the items of its lists and maps. */
  public Class<?> leaf() {
    Type inner = type;
    while (inner instanceof ParameterizedType generic) {
      inner = List.of(generic.getActualTypeArguments()).getLast();
    }
    return key.as() == Object.class ? (Class<?>) inner : key.as();
  }

  /**
   * Reads a string, number or boolean in any of its spellings.
   *
   * @throws IllegalArgumentException with the error
   */
  public Object read(Class<?> single, Object written) {
    boolean isWhole =
        written instanceof Double real && real == Math.rint(real) && Math.abs(real) < 0x1p53;
    String text = String.valueOf(isWhole ? ((Number) written).longValue() : written);
    if (!key.pattern().isEmpty() && !text.matches(key.pattern())) {
      throw new IllegalArgumentException("expected " + key.expected());
    }
    try {
      return key.millis() && text.matches("-?\\d{1,18}")
          ? Duration.ofMillis(Long.parseLong(text))
          : form(single).parse().apply(text);
    } catch (IllegalArgumentException wrong) {
      String quoted = text.length() > QUOTED_MAX ? "this value " : "'" + text + "' ";
      throw new IllegalArgumentException(quoted + wrong.getMessage(), wrong);
    }
  }

  /** Formats a value so that it can be parsed again. */
  public String format(Object value) {
    return key.bytes()
        ? new ByteSize(((Number) value).longValue()).toString()
        : TextForm.format(value);
  }

  /** Returns the error for a value that is out of bounds, or else null. */
  public @Nullable String violation(Object value) {
    int length =
        switch (value) {
          case String text -> text.length();
          case List<?> list -> list.size();
          case Map<?, ?> map -> map.size();
          default -> -1;
        };
    if (length == 0 && !key.min().isEmpty()) {
      return "is empty";
    }
    if (length >= 0) {
      return key.max().isEmpty() || length <= Integer.parseInt(key.max())
          ? null
          : "is longer than " + key.max() + (value instanceof String ? " characters" : " items");
    }
    boolean allowedZero = !key.zero().isEmpty() && isZero(value);
    if (allowedZero || (isAtLeast(value, key.min()) && isAtMost(value, key.max()))) {
      return null;
    }
    return format(value) + " is not allowed; allowed: " + allowed();
  }

  /** Returns the minimum of an integer key. */
  public long min() {
    return ((Number) form().parse().apply(key.min())).longValue();
  }

  /** Returns the maximum of an integer key. */
  public long max() {
    return ((Number) form().parse().apply(key.max())).longValue();
  }

  /** Returns the bounds in words, {@code off (no pings) or 1s to 1h}; empty when there are none. */
  public String allowed() {
    if (key.min().isEmpty()) {
      return "";
    }
    String range = key.max().isEmpty() ? "at least " + key.min() : key.min() + " to " + key.max();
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
