package io.starling.wamp.message;

import org.jspecify.annotations.Nullable;

/**
 * A peer has violated the protocol. Its session ends with ABORT {@code
 * wamp.error.protocol_violation} (WAMP, "Protocol Violations"), unless the bad request can be
 * identified. Then only that request fails. The message says what was found and expected, and is
 * sent to the peer. It has no stack trace, because a peer can cause it at will.
 */
public final class ProtocolViolation extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** The value of an unknown {@link #position}. */
  public static final int NOWHERE = -1;

  private final int position;
  private final transient @Nullable BadRequest request;

  /** Creates a violation whose text is sent to the peer. */
  public ProtocolViolation(String text) {
    this(text, NOWHERE, null);
  }

  /**
   * Creates a violation at a known position.
   *
   * @param position the byte offset in the message
   * @param request the request to fail, or null if the session must end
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

  /** Returns the violation's byte offset in the message, or {@link #NOWHERE}. */
  public int position() {
    return position;
  }

  /** Returns the request to fail while the session continues, or null if the session must end. */
  public @Nullable BadRequest request() {
    return request;
  }
}
