package io.starling.kit.schema;

import java.math.BigDecimal;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The types of WAMP values. Unlike the types of JSON Schema, they do not overlap. */
enum ValueType {
  NULL("null"),
  BOOLEAN("boolean"),
  INTEGER("integer"),
  FRACTION("number"),
  NOT_FINITE("NaN or infinity"),
  TEXT("string"),
  BINARY("binary"),
  ARRAY("array"),
  OBJECT("object");

  final String label;

  ValueType(String label) {
    this.label = label;
  }

  static ValueType of(@Nullable Object value) {
    if (value instanceof String) {
      return TEXT;
    }
    if (value instanceof Double || value instanceof Float || value instanceof BigDecimal) {
      double real = ((Number) value).doubleValue();
      return !Double.isFinite(real) ? NOT_FINITE : real == Math.rint(real) ? INTEGER : FRACTION;
    }
    return switch (value) {
      case null -> NULL;
      case Number _ -> INTEGER;
      case Boolean _ -> BOOLEAN;
      case Map<?, ?> _ -> OBJECT;
      case List<?> _ -> ARRAY;
      case byte[] _ -> BINARY;
      default -> TEXT;
    };
  }

  /** Returns the types that the value of the keyword {@code type} allows. */
  static EnumSet<ValueType> named(@Nullable Object names, boolean isBinary) {
    EnumSet<ValueType> types = EnumSet.allOf(ValueType.class);
    if (names instanceof String || names instanceof List) {
      List<?> all = names instanceof List<?> list ? list : List.of(names);
      types.removeIf(type -> !all.contains(type.label));
      if (types.contains(FRACTION)) {
        types.add(INTEGER);
      }
      if (isBinary && types.contains(TEXT)) {
        types.add(BINARY);
      }
    }
    return types;
  }

  /** Returns the nearest type that JSON has. */
  ValueType inJson() {
    return this == BINARY ? TEXT : this == NOT_FINITE ? FRACTION : this;
  }

  boolean isContainer() {
    return this == ARRAY || this == OBJECT;
  }
}
