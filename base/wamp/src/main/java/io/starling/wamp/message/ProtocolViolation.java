package io.starling.wamp.message;

import org.jspecify.annotations.Nullable;

/**
 * A peer broke the protocol: its session ends with ABORT {@code wamp.error.protocol_violation}
 * (WAMP, "Protocol Violations"), or, where the message is understood well enough, the one request
 * fails. The message says what was found and what was expected, and goes to the peer. It has no
 * stack trace, since a peer can cause it at will.
 */
public final class ProtocolViolation extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** What {@link #position} is when it is not known. */
  public static final int NOWHERE = -1;

  private final int position;
  private final transient @Nullable BadRequest request;

  /** Makes a violation; the text goes to the peer. */
  public ProtocolViolation(String text) {
    this(text, NOWHERE, null);
  }

  /**
   * Makes a violation whose place is known.
   *
   * @param position the index of the byte of the message at which it was found
   * @param request the request that can be answered, or null when the session has to end
   */
  public ProtocolViolation(String text, int position, @Nullable BadRequest request) {
    super(text, null, false, false);
    this.position = position;
    this.request = request;
  }

  /** Returns the text for the peer. */
  public String text() {
    return String.valueOf(getMessage());
  }

  /** Returns the index of the byte of the message at which it was found, or {@link #NOWHERE}. */
  public int position() {
    return position;
  }

  /**
   * Returns the request that fails while the session goes on, or null when the session has to end.
   */
  public @Nullable BadRequest request() {
    return request;
  }
}
