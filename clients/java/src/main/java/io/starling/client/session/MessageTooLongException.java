package io.starling.client.session;

/** A message is longer than the router accepts. It has no stack trace. */
public final class MessageTooLongException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** Creates an exception with the actual and the maximum length, in bytes. */
  public MessageTooLongException(int length, int lengthMax) {
    super(
        "the message has " + length + " bytes, but the router accepts at most " + lengthMax,
        null,
        false,
        false);
  }
}
