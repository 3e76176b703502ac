package io.starling.client;

import io.starling.wamp.message.SubscribeOptions;
import io.starling.wamp.uri.MatchPolicy;
import java.util.HashMap;
import java.util.Map;

/**
 * What to subscribe to and how. Immutable; each {@code with} method returns a changed copy.
 *
 * {@snippet :
 * client.subscribe(
 *     SubscribeRequest.to("com.shop").withMatch(MatchPolicy.PREFIX), event -> log(event.topic()));
 * }
 *
 * @param topic the topic or pattern
 * @param options the options
 */
public record SubscribeRequest(String topic, SubscribeOptions options) {

  static final String AFTER = "x_after";

  /** Returns a subscription to exactly this topic. */
  public static SubscribeRequest to(String topic) {
    return new SubscribeRequest(topic, SubscribeOptions.DEFAULT);
  }

  /** The topic is a pattern of this kind. */
  public SubscribeRequest withMatch(MatchPolicy match) {
    return with(options.withMatch(match));
  }

  /** The retained event is wanted first. */
  public SubscribeRequest withRetained() {
    return with(options.withGetRetained(true));
  }

  /**
   * Events of the past are wanted first: Starling has them for topics whose events are on disk.
   * After a lost connection the subscription goes on behind the last event, and a slow handler
   * misses none.
   *
   * @param after a time such as {@code Instant.now().toString()}, which begins with the first event
   *     then or later; the id of a publication or the detail {@code x_place} of an event, to begin
   *     behind it; {@code now} or {@code earliest}
   */
  public SubscribeRequest withAfter(String after) {
    Map<String, Object> attributes = new HashMap<>(options.attributes());
    attributes.put(AFTER, after);
    return withAttributes(attributes);
  }

  /**
   * Returns this with custom options, whose names begin with {@code _} or {@code x_}. They replace
   * earlier ones, but do not undo {@link #withAfter}.
   */
  public SubscribeRequest withAttributes(Map<String, Object> attributes) {
    return with(
        options.withAttributes(
            Values.attributes(
                FurtherOptions.SUBSCRIBE.checked(attributes), options.attributes(), AFTER)));
  }

  /** Returns whether it says where to begin. */
  boolean hasAfter() {
    return options.attributes().containsKey(AFTER);
  }

  /** Returns this with these options in place of those set so far. */
  public SubscribeRequest with(SubscribeOptions changed) {
    return new SubscribeRequest(topic, changed);
  }
}
