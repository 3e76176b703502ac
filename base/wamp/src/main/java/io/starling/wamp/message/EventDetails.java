package io.starling.wamp.message;

import io.starling.wamp.uri.Uri;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The details of EVENT.
 *
 * @param topic the topic published to, or null if it equals the subscription's
 * @param publisher the publisher, or null if not disclosed
 * @param trustlevel the publisher's trust level, or -1 if the realm assigns none
 * @param retained whether this is a retained event
 * @param passthru payload passthru attributes, or null
 * @param attributes custom attributes ({@code _...} and {@code x_...}), usually empty
 */
public record EventDetails(
    @Nullable Uri topic,
    @Nullable Discloser publisher,
    long trustlevel,
    boolean retained,
    @Nullable Passthru passthru,
    Map<String, Object> attributes) {

  /** The shared instance for empty details. */
  public static final EventDetails DEFAULT =
      new EventDetails(null, null, -1, false, null, Map.of());

  /** Creates details without a trust level. */
  public EventDetails(
      @Nullable Uri topic,
      @Nullable Discloser publisher,
      boolean retained,
      @Nullable Passthru passthru,
      Map<String, Object> attributes) {
    this(topic, publisher, -1, retained, passthru, attributes);
  }

  /** Creates details, or returns {@link #DEFAULT} if they are empty. */
  public static EventDetails of(
      @Nullable Uri topic,
      @Nullable Discloser publisher,
      long trustlevel,
      boolean retained,
      @Nullable Passthru passthru,
      Map<String, Object> attributes) {
    return topic == null
            && publisher == null
            && trustlevel < 0
            && !retained
            && passthru == null
            && attributes.isEmpty()
        ? DEFAULT
        : new EventDetails(topic, publisher, trustlevel, retained, passthru, attributes);
  }

  /** Returns a copy with other payload passthru attributes. */
  public EventDetails withPassthru(@Nullable Passthru other) {
    return new EventDetails(topic, publisher, trustlevel, retained, other, attributes);
  }

  /** Returns these details with other custom attributes. */
  public EventDetails withAttributes(Map<String, Object> others) {
    return new EventDetails(topic, publisher, trustlevel, retained, passthru, others);
  }
}
