package io.starling.kafka.rule;

import io.starling.documents.expression.Expression;
import io.starling.documents.expression.ExpressionException;
import io.starling.documents.expression.ValueText;
import io.starling.wamp.message.ReceiverLists;
import io.starling.wamp.message.Receivers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The publish options of the events created from records.
 *
 * @param retain whether an event is retained; null if unset
 * @param lists the rule's receiver lists, by option name
 */
public record EventOptions(@Nullable Expression retain, Map<String, Expression> lists) {

  /** Returns the expressions of all options that are set. */
  public List<Expression> all() {
    return Stream.concat(Stream.ofNullable(retain), lists.values().stream()).toList();
  }

  /**
   * Computes the receivers of a record's event.
   *
   * @throws ExpressionException if a list is missing, blank or invalid
   */
  public Receivers receivers(Map<String, ?> context) {
    Map<String, @Nullable Object> values = new HashMap<>();
    lists.forEach((name, list) -> values.put(name, withNames(list.valueIn(context))));
    try {
      return ReceiverLists.computed(values);
    } catch (IllegalArgumentException invalid) {
      throw new ExpressionException("options." + invalid.getMessage());
    }
  }

  /** Records often identify users by numbers. */
  private static @Nullable Object withNames(@Nullable Object value) {
    return value instanceof List<?> list
        ? list.stream().map(it -> it instanceof Number ? ValueText.of(it) : it).toList()
        : value;
  }
}
