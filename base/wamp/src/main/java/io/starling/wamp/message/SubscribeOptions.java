package io.starling.wamp.message;

import io.starling.wamp.uri.MatchPolicy;
import java.util.Map;

/**
 * The options of SUBSCRIBE.
 *
 * @param match how the topic is matched
 * @param getRetained whether retained events are wanted
 * @param attributes custom attributes ({@code _...} and {@code x_...}), usually empty
 */
public record SubscribeOptions(
    MatchPolicy match, boolean getRetained, Map<String, Object> attributes) {

  /** The option that asks for {@link Subscribed#details}. */
  public static final String DETAILS = "x_details";

  /**
   * The option that asks for a notice after the retained events, and the detail that marks the
   * EVENT which is that notice.
   */
  public static final String RETAINED_END = "x_retained_end";

  /** The option that asks for a notice when the router drops events. */
  public static final String GAPS = "x_gaps";

  /** The option that asks for a notice of a gap in a history, if no event follows the gap. */
  public static final String HISTORY_GAPS = "x_history_gaps";

  /** The detail that marks the EVENT which is such a notice. */
  public static final String GAP = "x_gap";

  /** The option that asks for a subscription with an id and a position of its own. */
  public static final String SEPARATE = "x_separate";

  /** The option with which a reader of a history also gets the events of its own session. */
  public static final String INCLUDE_OWN = "x_include_own";

  /** The option that leaves out the retained events that the history is about to deliver. */
  public static final String RETAINED_ONCE = "x_retained_once";

  /** The shared instance for empty options. */
  public static final SubscribeOptions DEFAULT =
      new SubscribeOptions(MatchPolicy.EXACT, false, Map.of());

  /** Returns whether the client accepts a SUBSCRIBED with details. */
  public boolean wantsDetails() {
    return isSet(DETAILS);
  }

  /** Returns whether the client wants a notice after the retained events. */
  public boolean wantsRetainedEnd() {
    return getRetained && has(RETAINED_END);
  }

  /** Returns whether the client wants a notice when the router drops events. */
  public boolean wantsGaps() {
    return has(GAPS);
  }

  /** Returns whether an {@code x_} option is set, even without its x, as wampy sends it. */
  public boolean has(String option) {
    return !attributes.isEmpty() && (isSet(option) || isSet(option.substring(1)));
  }

  /** Returns whether the client follows the retained events instead of the publications. */
  public boolean wantsState() {
    return Boolean.TRUE.equals(RetainedState.option(attributes, RetainedState.WATCH));
  }

  private boolean isSet(String option) {
    return Boolean.TRUE.equals(attributes.get(option));
  }

  /** Returns a copy with another match policy. */
  public SubscribeOptions withMatch(MatchPolicy match) {
    return new SubscribeOptions(match, getRetained, attributes);
  }

  /** Returns a copy with {@code get_retained} set or cleared. */
  public SubscribeOptions withGetRetained(boolean getRetained) {
    return new SubscribeOptions(match, getRetained, attributes);
  }

  /** Returns these options with other custom attributes. */
  public SubscribeOptions withAttributes(Map<String, Object> attributes) {
    return new SubscribeOptions(match, getRetained, attributes);
  }
}
