package io.starling.wamp.message;

import org.jspecify.annotations.Nullable;

/**
 * A client's message that breaks the protocol, as far as it is needed to answer it: which request
 * it is, or which invocation it answers.
 *
 * @param type the type of the message
 * @param request the id that it names
 * @param isAnswered whether its sender waits for an answer
 */
public record BadRequest(MessageType type, long request, boolean isAnswered) {

  /** Returns what is needed to answer a message; null when there is no answer to it. */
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
