package io.starling.router.port;

import io.starling.wamp.message.Discloser;
import io.starling.wamp.message.Passthru;
import io.starling.wamp.message.TraceContext;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The details that the receivers of a call or an event get with the payload. They are determined on
 * the sender's side, and are the same for all receivers.
 *
 * @param disclosed the caller or publisher, or null
 * @param trustlevel the sender's trust level, -1 if the realm assigns none
 * @param passthru payload passthru attributes, or null
 * @param attributes the custom attributes that the realm relays, usually empty
 */
public record Told(
    @Nullable Discloser disclosed,
    long trustlevel,
    @Nullable Passthru passthru,
    Map<String, Object> attributes) {

  /** The attribute with the MQTT properties of a message. Every realm relays it. */
  public static final String MQTT = "x_mqtt";

  /** The attribute with which a call asks an imported MCP tool for its unconverted result. */
  public static final String MCP_RESULT = "x_mcp_result";

  /** The attribute that marks a consumer's call. Only the router sets it. */
  public static final String CONSUMER = "x_consumer";

  /** The attribute with the number of seconds for which an event is retained. */
  public static final String RETAINED_TTL = "_retained_ttl";

  /** The shared empty instance, which most messages use. */
  public static final Told NOTHING = new Told(null, -1, null, Map.of());

  /** Returns these details with another disclosed sender; null for none. */
  public Told disclosing(@Nullable Discloser who) {
    return Objects.equals(who, disclosed) ? this : of(who, trustlevel, passthru, attributes);
  }

  /** Returns these details with a span's trace context, if it is recorded. */
  public Told after(Span work) {
    TraceContext next = work.isRecorded() ? work.next(TraceContext.of(attributes)) : null;
    return next == null ? this : of(disclosed, trustlevel, passthru, next.addedTo(attributes));
  }

  /** Returns {@link #NOTHING} if all details are empty. */
  public static Told of(
      @Nullable Discloser disclosed,
      long trustlevel,
      @Nullable Passthru passthru,
      Map<String, Object> attributes) {
    return disclosed == null && trustlevel < 0 && passthru == null && attributes.isEmpty()
        ? NOTHING
        : new Told(disclosed, trustlevel, passthru, attributes);
  }
}
