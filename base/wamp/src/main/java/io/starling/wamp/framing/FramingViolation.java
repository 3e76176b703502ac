package io.starling.wamp.framing;

/**
 * A peer has broken its transport's framing, so message boundaries are lost and the connection
 * closes without a reply. It has no stack trace, because a peer can cause it at will.
 */
public final class FramingViolation extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** Creates a violation with a message for the log. */
  public FramingViolation(String text) {
    super(text, null, false, false);
  }
}
