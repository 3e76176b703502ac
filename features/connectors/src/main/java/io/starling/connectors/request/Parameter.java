package io.starling.connectors.request;

import io.starling.documents.expression.Context;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.ExpressionException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A value in the path, the query, a header or a cookie. */
public record Parameter(String name, Expression value, Style style, boolean explode) {

  /** Returns null if the call has no value for the parameter. */
  @Nullable String text(Context context, UnaryOperator<String> escape) {
    Object given = valueOrNull(value, context);
    return given == null ? null : named(() -> style.text(name, given, explode, escape));
  }

  List<String> pairs(Context context, List<String> siblings) {
    Object given = valueOrNull(value, context);
    if (given == null) {
      return List.of();
    }
    return named(
        () -> {
          style.refuseOverrides(name, given, explode, siblings);
          return style.pairs(name, given, explode);
        });
  }

  private <T> T named(Supplier<T> serialization) {
    try {
      return serialization.get();
    } catch (IllegalArgumentException unfit) {
      throw new IllegalArgumentException(name + ": " + unfit.getMessage(), unfit);
    }
  }

  static @Nullable Object valueOrNull(Expression expression, Context context) {
    if (expression instanceof Expression.Path(List<String> names)) {
      Object value = context.names(); // Most calls omit most parameters, so avoid an exception.
      for (String name : names) {
        value = value instanceof Map<?, ?> map ? map.get(name) : null;
      }
      return context.written(value);
    }
    try {
      return context.written(expression.valueIn(context));
    } catch (ExpressionException failure) {
      if (failure.isMissing()) {
        return null;
      }
      throw failure;
    }
  }
}
