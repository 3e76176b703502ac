package io.starling.wamp.message;

import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A message's W3C Trace Context. It travels in HTTP and Kafka headers, and between clients in the
 * custom attributes of their messages.
 *
 * @param parent the header {@code traceparent}: version, trace, span and flags
 * @param state the header {@code tracestate}, or null
 */
public record TraceContext(String parent, @Nullable String state) {

  /** The header with the trace id and the parent span. */
  public static final String PARENT = "traceparent";

  /** The header with vendor-specific data. */
  public static final String STATE = "tracestate";

  /** The only attribute that Autobahn|Python passes in both directions. It is not in WAMP. */
  public static final String TRANSACTION_HASH = "transaction_hash";

  private static final int PARENT_LENGTH = 55;

  private static final Pattern PARENTS =
      Pattern.compile("(?!ff)[0-9a-f]{2}-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}");

  private static final Pattern STATES = Pattern.compile("[ -~]{1,512}");

  /**
   * Reads the context from headers, or returns null if they have no valid parent.
   *
   * @param headers returns a header's value by its name
   */
  public static @Nullable TraceContext of(Function<String, ? extends @Nullable Object> headers) {
    return of(headers.apply(PARENT), headers.apply(STATE));
  }

  private static @Nullable TraceContext of(@Nullable Object parent, @Nullable Object state) {
    return parent instanceof String text && isParent(text)
        ? new TraceContext(
            text.length() == PARENT_LENGTH ? text : "00" + text.substring(2, PARENT_LENGTH),
            state instanceof String more && STATES.matcher(more).matches() ? more : null)
        : null;
  }

  /** Later versions may have more fields at the end. */
  private static boolean isParent(String text) {
    return text.length() >= PARENT_LENGTH
        && PARENTS.matcher(text).region(0, PARENT_LENGTH).matches()
        && (text.length() == PARENT_LENGTH
            || (text.charAt(PARENT_LENGTH) == '-' && !text.startsWith("00")));
  }

  /**
   * Creates a context from its parts.
   *
   * @param traceId 32 hexadecimal digits
   * @param spanId 16 hexadecimal digits
   * @param isSampled whether the trace is recorded
   */
  public static TraceContext of(
      String traceId, String spanId, boolean isSampled, @Nullable String state) {
    return new TraceContext("00-" + traceId + "-" + spanId + (isSampled ? "-01" : "-00"), state);
  }

  /** Returns the context among the custom attributes of a message, or null. */
  public static @Nullable TraceContext of(Map<String, ?> attributes) {
    if (attributes.isEmpty()) {
      return null;
    }
    TraceContext own = of(attributes.get("_" + PARENT), attributes.get("_" + STATE));
    if (own != null) {
      return own;
    }
    TraceContext other = of(attributes.get("x_" + PARENT), attributes.get("x_" + STATE));
    return other != null ? other : of(attributes.get(TRANSACTION_HASH), null);
  }

  /** Returns the trace id. */
  public String traceId() {
    return parent.substring(3, 35);
  }

  /** Returns the id of the message's parent span. */
  public String spanId() {
    return parent.substring(36, 52);
  }

  /** Returns whether the sampled flag is set. */
  public boolean isSampled() {
    return (Character.digit(parent.charAt(PARENT_LENGTH - 1), 16) & 1) != 0;
  }

  /** Returns the custom attributes of a message with this context in place of any other. */
  public Map<String, Object> addedTo(Map<String, Object> attributes) {
    Map<String, Object> all = new HashMap<>(attributes);
    forEach((name, value) -> all.put("_" + name, value));
    all.put(TRANSACTION_HASH, parent);
    return all;
  }

  /** Passes each header's name and value to a consumer. */
  public void forEach(BiConsumer<String, String> header) {
    header.accept(PARENT, parent);
    if (state != null) {
      header.accept(STATE, state);
    }
  }
}
