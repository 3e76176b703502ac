package io.starling.client;

import io.starling.wamp.message.Payload;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.message.RetainedState;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An event to publish, with its options. Immutable; each {@code with} method returns a changed
 * copy.
 *
 * {@snippet :
 * client.publish(PublishRequest.to("com.shop.sold").withArgs("book", 2).withRetain());
 * }
 *
 * @param topic the topic
 * @param options the options
 * @param args the positional arguments: application values, see {@link
 *     io.starling.wamp.message.ValuePayload}; do not change them until the future has completed
 * @param kwargs the keyword arguments
 */
public record PublishRequest(
    String topic, PublishOptions options, List<?> args, Map<String, ?> kwargs) {

  private static final String TTL = "_retained_ttl";
  private static final PublishOptions ACKNOWLEDGED = PublishOptions.DEFAULT.withAcknowledge(true);

  /** Returns a publication without arguments, which asks for an acknowledgement. */
  public static PublishRequest to(String topic) {
    return new PublishRequest(topic, ACKNOWLEDGED, List.of(), Map.of());
  }

  /** Sets the positional arguments. */
  public PublishRequest withArgs(@Nullable Object... values) {
    return new PublishRequest(topic, options, Values.list(values), kwargs);
  }

  /** Sets the positional arguments. */
  public PublishRequest withArgs(List<?> values) {
    return new PublishRequest(topic, options, Values.list(values), kwargs);
  }

  /** Sets the keyword arguments. */
  public PublishRequest withKwargs(Map<String, ?> values) {
    return new PublishRequest(topic, options, args, Values.map(values));
  }

  /** The same as {@code withAcknowledge(true)}. */
  public PublishRequest withAcknowledge() {
    return withAcknowledge(true);
  }

  /**
   * Sets whether the router acknowledges the publication, which it does by default. Without an
   * acknowledgement, a refused event looks like an accepted one.
   */
  public PublishRequest withAcknowledge(boolean isAcknowledged) {
    return with(options.withAcknowledge(isAcknowledged));
  }

  /** Delivers the event to the publisher too, if it is subscribed. */
  public PublishRequest withPublisherIncluded() {
    return with(options.withExcludeMe(false));
  }

  /** Asks the router to disclose the publisher to subscribers. */
  public PublishRequest withDiscloseMe() {
    return with(options.withDiscloseMe(true));
  }

  /** Retains the event for later subscribers that request it. */
  public PublishRequest withRetain() {
    return with(options.withRetain(true));
  }

  /** Retains the event, and sets whether the acknowledgement waits for up to two disk writes. */
  public PublishRequest withStored(boolean isStored) {
    return retaining(RetainedState.STORED, isStored);
  }

  /** Retains the event, unless its topic has a higher revision. */
  public PublishRequest withRevision(long revision) {
    return retaining(RetainedState.REVISION, revision);
  }

  /** Retains the event for a time, in whole seconds and at least one. */
  public PublishRequest withTtl(Duration ttl) {
    return retaining(TTL, Math.max(1, ttl.toSeconds()));
  }

  /** Like {@link #withTtl(Duration)}, in the form {@code 5s}. */
  public PublishRequest withTtl(String ttl) {
    return withTtl(Durations.parse(ttl));
  }

  PublishRequest retaining(String option, Object value) {
    Map<String, Object> attributes = new HashMap<>(options.attributes());
    attributes.put(option, value);
    return withAttributes(attributes).withRetain();
  }

  /**
   * Restricts which subscribers receive the event.
   *
   * @throws IllegalArgumentException if all lists are null, unless it is {@link Receivers#ALL}
   */
  @SuppressWarnings("ReferenceEquality") // Only the constant shows that everyone is meant.
  public PublishRequest withReceivers(Receivers receivers) {
    if (receivers != Receivers.ALL && receivers.equals(Receivers.ALL)) {
      throw new IllegalArgumentException(
          "all receiver lists are null; use an empty set for no one, or Receivers.ALL");
    }
    return with(options.withReceivers(receivers));
  }

  /**
   * Sets custom options, whose names begin with {@code _} or {@code x_}. They replace earlier ones,
   * but do not undo {@link #withStored}, {@link #withRevision} and {@link #withTtl}.
   */
  public PublishRequest withAttributes(Map<String, Object> attributes) {
    return with(
        options.withAttributes(
            Values.attributes(
                FurtherOptions.PUBLISH.checked(attributes),
                options.attributes(),
                RetainedState.STORED,
                RetainedState.REVISION,
                TTL)));
  }

  /** Replaces the arguments with a payload that the application has serialized itself. */
  public PublishRequest withPassthru(PassthruPayload payload) {
    PublishOptions changed = options.withPassthru(payload.attributes());
    return new PublishRequest(topic, changed, payload.args(), Map.of());
  }

  /** Replaces all options. */
  public PublishRequest with(PublishOptions changed) {
    return new PublishRequest(topic, changed, args, kwargs);
  }

  Payload payload() {
    return Values.payload(args, kwargs);
  }
}
