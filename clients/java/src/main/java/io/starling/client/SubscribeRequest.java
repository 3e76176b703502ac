package io.starling.client;

import io.starling.wamp.message.SubscribeOptions;
import io.starling.wamp.uri.MatchPolicy;
import java.util.HashMap;
import java.util.Map;

/**
 * A topic to subscribe to, with its options. Immutable; each {@code with} method returns a changed
 * copy.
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

  /** Sets the match policy, to subscribe to a prefix or wildcard pattern. */
  public SubscribeRequest withMatch(MatchPolicy match) {
    return with(options.withMatch(match));
  }

  /** Requests the retained events before the live ones. */
  public SubscribeRequest withRetained() {
    return with(options.withGetRetained(true));
  }

  /**
   * Replays past events first, which Starling supports for durable topics. After a lost connection,
   * the subscription continues after its last event, and a slow handler misses no events.
   *
   * @param after where to start: at a time, such as {@code Instant.now().toString()}; after a
   *     publication id or an event's {@code x_place} detail; or at {@code now} or {@code earliest}
   */
  public SubscribeRequest withAfter(String after) {
    Map<String, Object> attributes = new HashMap<>(options.attributes());
    attributes.put(AFTER, after);
    return withAttributes(attributes);
  }

  /**
   * Sets custom options, whose names begin with {@code _} or {@code x_}. They replace earlier ones,
   * but do not undo {@link #withAfter}.
   */
  public SubscribeRequest withAttributes(Map<String, Object> attributes) {
    return with(
        options.withAttributes(
            Values.attributes(
                FurtherOptions.SUBSCRIBE.checked(attributes), options.attributes(), AFTER)));
  }

  /** Returns whether the request has a start position. */
  boolean hasAfter() {
    return options.attributes().containsKey(AFTER);
  }

  /** Replaces all options. */
  public SubscribeRequest with(SubscribeOptions changed) {
    return new SubscribeRequest(topic, changed);
  }
}
