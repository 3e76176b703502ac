package io.starling.wamp.message;

/**
 * A WAMP message: one record per message type, with components in wire order (WAMP, "Messages").
 *
 * <p>Messages are immutable values, but a {@link Payload} borrows its buffer. Code that keeps a
 * message beyond the call that delivered it must {@link Payload#retain() retain} or {@link
 * Payload#copy() copy} the payload.
 */
public sealed interface Message
    permits Hello,
        Welcome,
        Abort,
        Challenge,
        Authenticate,
        Goodbye,
        Error,
        Publish,
        Published,
        Subscribe,
        Subscribed,
        Unsubscribe,
        Unsubscribed,
        Event,
        Call,
        Cancel,
        Result,
        Register,
        Registered,
        Unregister,
        Unregistered,
        Invocation,
        Interrupt,
        Yield,
        Received,
        EncodedMessage {

  /** Returns the type of this message. */
  MessageType type();

  /** Returns the application payload, {@link Payload#EMPTY} for messages that carry none. */
  default Payload payload() {
    return Payload.EMPTY;
  }
}
