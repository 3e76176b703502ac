package io.starling.settings.binding;

import io.starling.settings.OddCharacter;
import io.starling.settings.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A place in a document, with the value that is written there. A record gets its own location if
 * its last component is {@code Location at}, and reports the errors that involve several keys
 * through it. A key of this type is left unbound.
 *
 * <p>The binder replaces an invalid value with a placeholder, so that one pass finds all errors.
 * Further problems at or below such a value are dropped.
 */
public final class Location {
  private final Binder binder;
  private final @Nullable Location parent;

  /** A key, or an index in a list. */
  private final Object step;

  private final @Nullable Object written;
  private final @Nullable Object value;

  Location(Binder binder, @Nullable Location parent, Object step, @Nullable Object written) {
    this.binder = binder;
    this.parent = parent;
    this.step = step;
    this.written = written;
    this.value = binder.unwrap(written);
  }

  /** Returns the value in the form that the binder was given. */
  public @Nullable Object written() {
    return written;
  }

  /** Returns a map, a list or a single value; null if it is absent or blank. */
  public @Nullable Object value() {
    return value;
  }

  /** Returns the key under which the value is. */
  public String name() {
    return step.toString();
  }

  /** Returns the enclosing location; null at the top. */
  public @Nullable Location parent() {
    return parent;
  }

  /** Returns this place with another value, such as a compiled one. */
  public Location with(@Nullable Object other) {
    return new Location(binder, parent, step, other);
  }

  /** Returns this place, with an empty object if it is blank. */
  public Location orEmpty() {
    return value == null ? with(Map.of()) : this;
  }

  /** Returns the location of a key, which need not be present. */
  public Location child(String key) {
    return new Location(binder, this, key, value instanceof Map<?, ?> map ? map.get(key) : null);
  }

  /** Returns the location of a list item. A single value counts as a list of one. */
  public Location item(int index) {
    return value instanceof List<?> list && index < list.size()
        ? new Location(binder, this, index, list.get(index))
        : binder.onlyItem(this, index);
  }

  /** Returns the members of a map or the items of a list. */
  public List<Location> children() {
    return switch (value) {
      case Map<?, ?> map ->
          map.entrySet().stream()
              .map(it -> new Location(binder, this, String.valueOf(it.getKey()), it.getValue()))
              .toList();
      case List<?> list -> IntStream.range(0, list.size()).mapToObj(this::item).toList();
      case null, default -> List.of();
    };
  }

  /** Returns whether a key has a value. */
  public boolean has(String key) {
    return child(key).value != null;
  }

  /** Returns whether a key is present, even if it is blank. */
  public boolean names(String key) {
    return value instanceof Map<?, ?> map && map.containsKey(key);
  }

  /** Binds the value to a record whose constructor refuses nothing. */
  public <T extends Record> T bind(Class<T> type) {
    return Objects.requireNonNull(tryBind(type));
  }

  /** Binds the value to a record; null if that is impossible, which has been reported. */
  public <T extends Record> @Nullable T tryBind(Class<T> type) {
    return binder.record(type, this);
  }

  /** Reports a problem with this value. */
  public void report(Severity severity, String message) {
    if (!isInvalid()) {
      boolean isShort = value instanceof String text && text.length() < 1_000 && !text.isBlank();
      String odd =
          isShort && !message.contains("U+") && severity != Severity.REMARK
              ? OddCharacter.hint(String.valueOf(value))
              : "";
      binder.report(severity, this, message + odd);
    }
  }

  /** Reports a problem with a key. */
  public void report(Severity severity, String key, String message) {
    child(key).report(severity, message);
  }

  /** Reports an error in this value. */
  public void error(String message) {
    report(Severity.ERROR, message);
  }

  /** Reports an error in a key. */
  public void error(String key, String message) {
    child(key).error(message);
  }

  /** Reports an error in a key unless a condition is true. */
  public void require(boolean condition, String key, String message) {
    if (!condition) {
      error(key, message);
    }
  }

  /** Reports an error for each of some keys that is present. */
  public void refuse(String message, String... keys) {
    Stream.of(keys).filter(this::names).forEach(key -> error(key, message));
  }

  /** Reports the keys whose strings are empty. A node starts in spite of them. */
  public void refuseEmpty(String... keys) {
    for (String key : keys) {
      if (child(key).value instanceof String text && text.isBlank()) {
        report(Severity.UNUSABLE, key, "is empty");
      }
    }
  }

  /** Converts a key's strings, and leaves out those that {@link #attempt} reports. */
  public <T> List<T> convert(
      String key, List<String> texts, Function<String, @Nullable T> conversion) {
    List<T> all = new ArrayList<>();
    for (int i = 0; i < texts.size(); i++) {
      String text = texts.get(i);
      T converted = child(key).item(i).attempt(() -> conversion.apply(text));
      if (converted != null) {
        all.add(converted);
      }
    }
    return all;
  }

  /** Returns a result, or null after reporting an {@link IllegalArgumentException} here. */
  public <T> @Nullable T attempt(Supplier<@Nullable T> conversion) {
    try {
      return conversion.get();
    } catch (IllegalArgumentException wrong) {
      error(String.valueOf(wrong.getMessage()));
      return null;
    }
  }

  void markInvalid() {
    binder.invalid.add(path());
  }

  private boolean isInvalid() {
    return binder.invalid.contains(path()) || (parent != null && parent.isInvalid());
  }

  KeyPath path() {
    if (parent == null) {
      return KeyPath.ROOT;
    }
    return step instanceof Integer index ? parent.path().item(index) : parent.path().child(name());
  }

  /** Returns the path, such as {@code users[3].groups}. */
  @Override
  public String toString() {
    return path().toString();
  }
}
