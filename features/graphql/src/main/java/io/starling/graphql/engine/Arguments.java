package io.starling.graphql.engine;

import io.starling.documents.expression.Context;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.ExpressionException;
import io.starling.wamp.message.ValuePayload;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Maps a field's arguments and parent to WAMP arguments.
 *
 * @param declared the names of the field's arguments
 * @param isInput accepts the paths of arguments, and of the members that their types declare
 * @param args the directive's positional arguments, or null
 * @param kwargs the directive's keyword arguments, or null
 */
public record Arguments(
    List<String> declared,
    Predicate<List<String>> isInput,
    @Nullable Expression args,
    @Nullable Expression kwargs) {

  /** The name under which expressions find the field's arguments. */
  public static final String ARGS = "args";

  /** The name under which expressions find the object that the field belongs to. */
  public static final String PARENT = "parent";

  /** Returns whether the payload depends on one of the field's arguments. */
  public boolean uses(String name) {
    List<String> path = List.of(ARGS, name);
    return (args == null && kwargs == null)
        || (args != null && args.needs(path))
        || (kwargs != null && kwargs.needs(path));
  }

  /** Returns the context for expressions. An input that the client omitted is null in it. */
  public Context context(@Nullable Object parent, Map<String, ?> given, LongConsumer memory) {
    Map<String, @Nullable Object> all = new HashMap<>();
    declared.forEach(name -> all.put(name, given.get(name)));
    return new Context(
        Map.of(ARGS, all, PARENT, parent == null ? Map.of() : parent), memory, isInput);
  }

  /**
   * Returns the payload for one field.
   *
   * @param memory is charged with the payload's size
   * @throws ExpressionException if an expression has no value, or one of the wrong type
   */
  public ValuePayload payload(@Nullable Object parent, Map<String, ?> given, LongConsumer memory) {
    Context context = context(parent, given, memory);
    if (args == null && kwargs == null) {
      return new ValuePayload(List.of(), context.written(given));
    }
    return new ValuePayload(
        context.written(positional(context)), context.written(keywords(context, given)));
  }

  private List<?> positional(Context context) {
    return switch (args == null ? null : args.valueIn(context)) {
      case null -> List.of();
      case List<?> list -> list;
      default -> throw new ExpressionException("args must be a list");
    };
  }

  private Map<String, @Nullable Object> keywords(Context context, Map<String, ?> given) {
    Map<String, @Nullable Object> keywords = new LinkedHashMap<>();
    switch (kwargs == null ? null : kwargs.valueIn(context)) {
      case null -> {}
      case Map<?, ?> map -> map.forEach((key, value) -> keywords.put(key.toString(), value));
      default -> throw new ExpressionException("kwargs must be an object");
    }
    if (kwargs instanceof Expression.Members(var members)) {
      keywords.keySet().removeIf(key -> isOmitted(members.get(key), given));
    }
    return keywords;
  }

  /** A keyword for an omitted input is left out, so that the callee's default applies. */
  private boolean isOmitted(@Nullable Expression member, Map<String, ?> given) {
    if (!(member instanceof Expression.Path(List<String> path) && isInput.test(path))) {
      return false;
    }
    Object value = given;
    for (String name : path.subList(1, path.size())) {
      if (!(value instanceof Map<?, ?> object && object.containsKey(name))) {
        return true;
      }
      value = object.get(name);
    }
    return false;
  }
}
