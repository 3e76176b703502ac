package io.starling.client;

import io.starling.client.mapping.Mapper;
import io.starling.wamp.message.EventDetails;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An event that a subscription received.
 *
 * @param subscription the receiving subscription
 * @param topic the topic published to
 * @param publication the publication id, which is the same for all subscribers
 * @param details the publisher, if disclosed, and whether the event was retained
 * @param args the positional arguments, may hold nulls
 * @param kwargs the keyword arguments, may hold null values
 * @param size the encoded size of the arguments, in bytes
 */
public record Event(
    Subscription subscription,
    String topic,
    long publication,
    EventDetails details,
    List<Object> args,
    Map<String, Object> kwargs,
    int size) {

  /**
   * Returns the position after this event, if its topic is durable. To continue from there later,
   * save it and pass it to {@link SubscribeRequest#withAfter}.
   */
  public Optional<String> position() {
    return Optional.ofNullable(
        details.attributes().get(Position.DETAIL) instanceof String place ? place : null);
  }

  /** Returns the first positional argument, or null when there is none. */
  public @Nullable Object value() {
    return args.isEmpty() ? null : args.getFirst();
  }

  /**
   * Maps the first positional argument to a type, or the keyword arguments if there are no others.
   *
   * @throws IllegalArgumentException if the value is missing or null, or does not fit the type
   */
  public <T> T as(Class<T> type) {
    return TypedValues.require(args, kwargs, 0, type);
  }

  /** Maps the first positional argument to a list, and fails as {@link #as} does. */
  public <T> List<T> asListOf(Class<T> type) {
    return TypedValues.require(args, kwargs, 0, Mapper.listOf(type));
  }
}
