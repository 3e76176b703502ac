package io.starling.router.port;

import io.starling.wamp.message.Payload;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * An event that a bridge imports from another system.
 *
 * @param payload values, or a payload that needs no release
 * @param source the scope in which its {@code x_id} is deduplicated, such as a queue; null for none
 * @param onDuplicate runs on a loop if the event is skipped because its {@code x_id} is known
 * @param waitsIfInvalid whether the sender repeats the event if it violates its contract. The rest
 *     of its batch is then refused as unavailable, so nothing overtakes it
 */
public record IngressEvent(
    Uri topic,
    Payload payload,
    PublishOptions options,
    @Nullable String source,
    Runnable onDuplicate,
    boolean waitsIfInvalid) {

  /** Creates an event that its sender does not repeat if it is invalid. */
  public IngressEvent(
      Uri topic,
      Payload payload,
      PublishOptions options,
      @Nullable String source,
      Runnable onDuplicate) {
    this(topic, payload, options, source, onDuplicate, false);
  }

  /** Creates an event whose sender does not count duplicates. */
  public IngressEvent(Uri topic, Payload payload, PublishOptions options, @Nullable String source) {
    this(topic, payload, options, source, () -> {});
  }

  /** Creates an event that is not deduplicated. */
  public IngressEvent(Uri topic, Payload payload, PublishOptions options) {
    this(topic, payload, options, null);
  }

  /** Returns this event for a sender that has no dead letters, and repeats it if it is invalid. */
  public IngressEvent waitingIfInvalid() {
    return new IngressEvent(topic, payload, options, source, onDuplicate, true);
  }
}
