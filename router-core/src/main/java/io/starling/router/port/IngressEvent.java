package io.starling.router.port;

import io.starling.wamp.message.Payload;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * An event that a bridge brings in from another system.
 *
 * @param payload values, or one that nobody needs to release
 * @param source the scope in which its {@code x_id} is deduplicated, such as a queue; null for none
 */
public record IngressEvent(
    Uri topic, Payload payload, PublishOptions options, @Nullable String source) {

  /** Creates an event that is not deduplicated. */
  public IngressEvent(Uri topic, Payload payload, PublishOptions options) {
    this(topic, payload, options, null);
  }
}
