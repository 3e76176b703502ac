package io.starling.gateway.endpoint;

import io.starling.documents.expression.Context;
import io.starling.documents.expression.EncodedJson;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.ExpressionException;
import io.starling.kit.session.PassedJson;
import io.starling.settings.Durations;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.ReceiverLists;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.uri.Uri;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Evaluates expressions to the URI, options and payload of a WAMP message. */
public final class Arguments {

  public static final String TIMEOUT = "timeout";

  /** The supported call options. */
  public static final Set<String> OF_CALLS = Set.of(TIMEOUT, "disclose_me", "rkey");

  /** The supported publish options. */
  public static final Set<String> OF_EVENTS =
      Stream.concat(Stream.of("exclude_me", "disclose_me", "retain"), ReceiverLists.NAMES.stream())
          .collect(Collectors.toUnmodifiableSet());

  private Arguments() {}

  public static Uri uri(Expression expression, Context context) {
    if (expression.valueIn(context) instanceof String text && !text.isEmpty()) {
      return Uri.of(text);
    }
    throw new ExpressionException("the URI of the procedure or topic must be a string");
  }

  public static Payload payload(Endpoint.Arguments arguments, Context context) {
    return Payload.of(
        context.written(list(arguments.args(), context)),
        context.written(map("kwargs", arguments.kwargs(), context)));
  }

  /** Returns the encoded arguments of a request whose body has not been parsed. */
  public static Payload payload(Endpoint.Arguments arguments, EncodedJson body, Context context) {
    boolean isArgs = Passing.isBody(arguments.args()) && body.isList();
    boolean isKwargs = Passing.isBody(arguments.kwargs()) && !body.isList();
    return PassedJson.payload(
        context.written(isArgs ? body : list(arguments.args(), context)),
        context.written(isKwargs ? body : map("kwargs", arguments.kwargs(), context)));
  }

  public static CallOptions callOptions(
      Endpoint.Arguments arguments, Expression usualTimeout, Context context) {
    Map<String, ?> options = map("options", arguments.options(), context);
    return options.containsKey(TIMEOUT)
        ? callOptions(options)
        : callOptions(options).withTimeoutMillis(millis(usualTimeout.valueIn(context)));
  }

  /** Reads call options, which are all optional. */
  public static CallOptions callOptions(Map<String, ?> options) {
    return CallOptions.DEFAULT
        .withTimeoutMillis(options.containsKey(TIMEOUT) ? millis(options.get(TIMEOUT)) : 0)
        .withDiscloseMe(flag(options, "disclose_me", false))
        .withRoutingKey(options.get("rkey") instanceof String key ? key : null)
        .withAttributes(attributes(options));
  }

  public static PublishOptions publishOptions(Endpoint.Arguments arguments, Context context) {
    return publishOptions(map("options", arguments.options(), context));
  }

  /** Reads publish options, which are all optional. */
  public static PublishOptions publishOptions(Map<String, ?> options) {
    return PublishOptions.DEFAULT
        .withAcknowledge(true)
        .withExcludeMe(flag(options, "exclude_me", true))
        .withDiscloseMe(flag(options, "disclose_me", false))
        .withRetain(flag(options, "retain", false))
        .withReceivers(receivers(options))
        .withAttributes(attributes(options));
  }

  private static Receivers receivers(Map<?, ?> options) {
    try {
      return ReceiverLists.computed(options);
    } catch (IllegalArgumentException invalid) {
      throw new ExpressionException("options." + invalid.getMessage());
    }
  }

  /** Parses a timeout to milliseconds. */
  public static long millis(@Nullable Object timeout) {
    return Durations.of(timeout, ChronoUnit.MILLIS)
        .map(TimeUnit.MILLISECONDS::convert)
        .orElseThrow(
            () ->
                new ExpressionException(
                    "timeout must be a duration such as 5s, or a number of milliseconds without"
                        + " quotes"));
  }

  /** Returns the number of retries. As in Bondy, a value that is not a number means 0. */
  public static long retries(Expression said, Context context) {
    return said.valueIn(context) instanceof Number number ? number.longValue() : 0;
  }

  private static boolean flag(Map<String, ?> options, String name, boolean otherwise) {
    return switch (options.get(name)) {
      case null -> otherwise;
      case Boolean flag -> flag;
      default -> throw new ExpressionException("options." + name + " must be true or false");
    };
  }

  private static Map<String, Object> attributes(Map<String, ?> options) {
    Map<String, Object> attributes = new LinkedHashMap<>();
    options.forEach(
        (name, value) -> {
          if (value != null && (name.startsWith("_") || name.startsWith("x_"))) {
            attributes.put(name, value);
          }
        });
    return attributes.isEmpty() ? Map.of() : attributes;
  }

  public static List<?> list(Expression expression, Context context) {
    return switch (given(expression, context)) {
      case null -> List.of();
      case String text when text.isEmpty() -> List.of();
      case List<?> list -> list;
      default -> throw new ExpressionException("args must be a list");
    };
  }

  public static Map<String, ?> map(String name, Expression expression, Context context) {
    return switch (given(expression, context)) {
      case null -> Map.of();
      case String text when text.isEmpty() -> Map.of();
      case Map<?, ?> map -> Untyped.dict(map);
      default -> throw new ExpressionException(name + " must be an object");
    };
  }

  /**
   * Evaluates an expression. A missing value yields null, except inside a literal object or list.
   */
  private static @Nullable Object given(Expression expression, Context context) {
    boolean isWritten =
        expression instanceof Expression.Members || expression instanceof Expression.Elements;
    try {
      return expression.valueIn(context);
    } catch (ExpressionException lacking) {
      if (isWritten || !lacking.isMissing()) {
        throw lacking;
      }
      return null;
    }
  }

  /** Replaces null with an empty string, for maps that reject null. */
  public static Object orEmpty(@Nullable Object value) {
    return value == null ? "" : value;
  }
}
