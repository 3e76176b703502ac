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
 * What to publish and how. Immutable; each {@code with} method returns a changed copy.
 *
 * {@snippet :
 * client.publish(PublishRequest.to("com.shop.sold").withArgs("book", 2).withRetain());
 * }
 *
 * @param topic the topic
 * @param options the options
 * @param args the positional arguments: application values, see {@link
 *     io.starling.wamp.message.ValuePayload}; not to be changed until the future has completed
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

  /** Returns this with these positional arguments. */
  public PublishRequest withArgs(@Nullable Object... values) {
    return new PublishRequest(topic, options, Values.list(values), kwargs);
  }

  /** Returns this with these positional arguments. */
  public PublishRequest withArgs(List<?> values) {
    return new PublishRequest(topic, options, Values.list(values), kwargs);
  }

  /** Returns this with these keyword arguments. */
  public PublishRequest withKwargs(Map<String, ?> values) {
    return new PublishRequest(topic, options, args, Values.map(values));
  }

  /** The same as {@code withAcknowledge(true)}. */
  public PublishRequest withAcknowledge() {
    return withAcknowledge(true);
  }

  /**
   * Sets whether the router confirms or refuses the publication, which is the default. Without
   * that, a refused event looks like an accepted one.
   */
  public PublishRequest withAcknowledge(boolean isAcknowledged) {
    return with(options.withAcknowledge(isAcknowledged));
  }

  /** The publisher receives the event too, when it is subscribed. */
  public PublishRequest withPublisherIncluded() {
    return with(options.withExcludeMe(false));
  }

  /** Subscribers are told who published. */
  public PublishRequest withDiscloseMe() {
    return with(options.withDiscloseMe(true));
  }

  /** The router keeps the event for later subscribers who ask for it. */
  public PublishRequest withRetain() {
    return with(options.withRetain(true));
  }

  /** Retains the event, and makes its acknowledgement wait for up to two disks, or for none. */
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
   * Only these subscribers may receive the event.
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
   * Returns this with custom options, whose names begin with {@code _} or {@code x_}. They replace
   * earlier ones, but do not undo {@link #withStored}, {@link #withRevision} and {@link #withTtl}.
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

  /**
   * Returns this with arguments that the application has packed itself, in place of those set so
   * far.
   */
  public PublishRequest withPassthru(PassthruPayload payload) {
    PublishOptions changed = options.withPassthru(payload.attributes());
    return new PublishRequest(topic, changed, payload.args(), Map.of());
  }

  /** Returns this with these options in place of those set so far. */
  public PublishRequest with(PublishOptions changed) {
    return new PublishRequest(topic, changed, args, kwargs);
  }

  Payload payload() {
    return Values.payload(args, kwargs);
  }
}
