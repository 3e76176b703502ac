package io.starling.wamp.message;

import org.jspecify.annotations.Nullable;

/**
 * Identifies a client's invalid message well enough to fail only its request or invocation.
 *
 * @param type the type of the message
 * @param request its request or invocation id
 * @param isAnswered whether its sender waits for a reply
 */
public record BadRequest(MessageType type, long request, boolean isAnswered) {

  /** Identifies a message, or returns null if its type cannot be answered in this way. */
  public static @Nullable BadRequest of(Message message) {
    return switch (message) {
      case Call call -> new BadRequest(MessageType.CALL, call.request(), true);
      case Publish publish ->
          new BadRequest(MessageType.PUBLISH, publish.request(), publish.options().acknowledge());
      case Yield yield -> new BadRequest(MessageType.YIELD, yield.request(), true);
      case Error error when error.requestType() == MessageType.INVOCATION ->
          new BadRequest(MessageType.ERROR, error.request(), true);
      default -> null;
    };
  }
}
