package io.starling.documents.expression;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A value that may depend on a context. */
public sealed interface Expression {

  /**
   * Returns the value.
   *
   * @throws ExpressionException if a path is missing, or a function refuses its input
   */
  @Nullable Object valueIn(Context context);

  /** Evaluates in a context with its own memory limit; see {@link Context#of}. */
  default @Nullable Object valueIn(Map<String, ?> names) {
    return valueIn(Context.of(names));
  }

  /** Returns whether the value is the same in all contexts. */
  default boolean isConstant() {
    return false;
  }

  /** Returns whether the value may depend on a path, so that a context can omit unused paths. */
  default boolean needs(List<String> path) {
    return switch (this) {
      case Constant _ -> false;
      case Members object -> object.members.values().stream().anyMatch(it -> it.needs(path));
      case Elements list -> list.elements.stream().anyMatch(it -> it.needs(path));
      case Text text -> text.parts.stream().anyMatch(it -> it.needs(path));
      case Below below -> below.source.needs(path);
      case Path(List<String> names) -> {
        int common = Math.min(names.size(), path.size());
        yield String.join(".", names.subList(0, common)) // Some names ignore case.
            .equalsIgnoreCase(String.join(".", path.subList(0, common)));
      }
      case Pipe pipe ->
          pipe.source.needs(path)
              || pipe.steps.stream()
                  .flatMap(step -> step.arguments.stream())
                  .anyMatch(it -> it.needs(path));
    };
  }

  /** The same value everywhere. */
  record Constant(@Nullable Object value) implements Expression {
    @Override
    public @Nullable Object valueIn(Context context) {
      return value;
    }

    @Override
    public boolean isConstant() {
      return true;
    }
  }

  /** An object, whose members are expressions. */
  record Members(Map<String, Expression> members) implements Expression {
    @Override
    public Object valueIn(Context context) {
      context.take(Sizes.object(members.size()));
      Map<String, @Nullable Object> values = LinkedHashMap.newLinkedHashMap(members.size());
      members.forEach((name, member) -> values.put(name, member.valueIn(context)));
      return values;
    }
  }

  /** A list, whose elements are expressions. */
  record Elements(List<Expression> elements) implements Expression {
    @Override
    public Object valueIn(Context context) {
      context.take(Sizes.list(elements.size()));
      List<@Nullable Object> values = new ArrayList<>(elements.size());
      elements.forEach(element -> values.add(element.valueIn(context)));
      return values;
    }
  }

  /** A string with interpolated tags. */
  record Text(List<Expression> parts) implements Expression {
    @Override
    public Object valueIn(Context context) {
      List<String> texts = new ArrayList<>(parts.size());
      for (Expression part : parts) {
        Object value = part.valueIn(context);
        if (value instanceof byte[] bytes) {
          context.take(Sizes.encoded(bytes));
        }
        String text =
            part.isConstant() && value instanceof Double
                ? ValueText.ofLiteral(value)
                : Function.text(value);
        context.take(Sizes.text(text.length()));
        texts.add(text);
      }
      return String.join("", texts); // Allocates exactly what has been charged.
    }
  }

  /** The value at a path of the context. */
  record Path(List<String> names) implements Expression {
    @Override
    public @Nullable Object valueIn(Context context) {
      return find(names, context.names(), 0, context);
    }

    @Override
    public String toString() {
      return String.join(".", names);
    }
  }

  /** The value at a path below another value. */
  record Below(Expression source, List<String> names, int from) implements Expression {
    @Override
    public @Nullable Object valueIn(Context context) {
      return find(names, source.valueIn(context), from, context);
    }
  }

  /** A value piped through functions. The empty string skips all remaining ones. */
  record Pipe(Expression source, List<Step> steps) implements Expression {
    @Override
    public @Nullable Object valueIn(Context context) {
      Object value = source.valueIn(context);
      for (Step step : steps) {
        if ("".equals(value)) {
          return value;
        }
        context.take(Sizes.list(step.arguments.size()));
        List<@Nullable Object> arguments = new ArrayList<>(step.arguments.size());
        step.arguments.forEach(argument -> arguments.add(argument.valueIn(context)));
        value = step.function.apply(value, arguments, context);
      }
      return value;
    }
  }

  /** A function with its arguments. */
  record Step(Function function, List<Expression> arguments) {}

  private static @Nullable Object find(
      List<String> names, @Nullable Object start, int from, Context context) {
    Object value = start;
    for (int i = from; i < names.size(); i++) {
      if (!(value instanceof Map<?, ?> map)) {
        return missing(names, i, context);
      }
      Object found = map.get(names.get(i));
      if (found == null && !map.containsKey(names.get(i))) {
        return missing(names, i, context);
      }
      value = found;
    }
    return value;
  }

  private static @Nullable Object missing(List<String> names, int at, Context context) {
    if (context.isOptional().test(names)) {
      return null;
    }
    throw new ExpressionException(String.join(".", names.subList(0, at + 1)) + " is missing", true);
  }
}
