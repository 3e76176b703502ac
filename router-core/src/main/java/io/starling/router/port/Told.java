package io.starling.router.port;

import io.starling.wamp.message.Discloser;
import io.starling.wamp.message.Passthru;
import io.starling.wamp.message.TraceContext;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What the receivers of a call or an event are told beside the payload. It is decided where the
 * caller or publisher is, and the same for all receivers.
 *
 * @param disclosed who called or published, or null
 * @param trustlevel how far the realm trusts who called or published, -1 when it does not say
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

  /** Nothing: what most messages have, shared. */
  public static final Told NOTHING = new Told(null, -1, null, Map.of());

  /** Returns the same with or without who called or published. */
  public Told disclosing(@Nullable Discloser who) {
    return Objects.equals(who, disclosed) ? this : of(who, trustlevel, passthru, attributes);
  }

  /** Returns the same for what follows from a piece of work. */
  public Told after(Span work) {
    TraceContext next = work.isRecorded() ? work.next(TraceContext.of(attributes)) : null;
    return next == null ? this : of(disclosed, trustlevel, passthru, next.addedTo(attributes));
  }

  /** Returns {@link #NOTHING} where there is nothing to tell. */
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
