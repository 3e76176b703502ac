package io.starling.wamp.message;

import io.starling.wamp.uri.Uri;
import java.util.Map;

/**
 * ABORT: a peer ends a session abruptly, or the router refuses one. It has no reply.
 *
 * @param details usually has a human-readable {@code message}
 * @param reason an error URI
 * @param payload the application payload
 */
public record Abort(Map<String, Object> details, Uri reason, Payload payload) implements Message {

  @Override
  public MessageType type() {
    return MessageType.ABORT;
  }
}
