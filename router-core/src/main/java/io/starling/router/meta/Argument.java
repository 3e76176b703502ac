package io.starling.router.meta;

import io.starling.router.port.ArgumentLimit;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The type of a meta procedure's positional argument. */
public enum Argument {
  /** An id. A float without a fraction is accepted, because some clients send ids as floats. */
  ID("an id") {
    @Override
    boolean accepts(Object value) {
      return value instanceof Long || (value instanceof Double real && real == Math.rint(real));
    }
  },
  /** A string. */
  TEXT("a string") {
    @Override
    boolean accepts(Object value) {
      return value instanceof String;
    }
  },
  /** A list of strings. */
  TEXTS("a list of strings") {
    @Override
    boolean accepts(Object value) {
      return value instanceof List<?> list && list.stream().allMatch(String.class::isInstance);
    }
  },
  /** A list of any values, which is passed on as a payload. */
  LIST("a list", ArgumentLimit.NONE) {
    @Override
    boolean accepts(Object value) {
      return value instanceof List;
    }
  },
  /** A dict with any values. */
  DICT("a dict") {
    @Override
    boolean accepts(Object value) {
      return value instanceof Map;
    }
  };

  private final String text;

  @SuppressWarnings("ImmutableEnumChecker") // A record of two numbers.
  private final ArgumentLimit limit;

  Argument(String text) {
    this(text, ArgumentLimit.DEFAULT);
  }

  Argument(String text, ArgumentLimit limit) {
    this.text = text;
    this.limit = limit;
  }

  abstract boolean accepts(Object value);

  /** Returns an error message, or null if the value has this type and is within its limit. */
  @Nullable String mismatch(int index, @Nullable Object value) {
    String problem =
        value != null && accepts(value)
            ? limit.excess(value)
            : "expected " + text + ", found " + kindOf(value);
    return problem == null ? null : "argument " + index + ": " + problem;
  }

  static String kindOf(@Nullable Object value) {
    return switch (value) {
      case null -> "null";
      case Boolean _ -> "a bool";
      case Number number -> "the number " + number;
      case String _ -> "a string";
      case List<?> _ -> "a list";
      case Map<?, ?> _ -> "a dict";
      default -> "a binary value";
    };
  }
}
