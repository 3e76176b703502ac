package io.starling.cluster.wire;

/**
 * A protocol violation by another node, which ends the link. The text says what was expected and
 * what was found. It has no stack trace, because a peer can cause it at will.
 */
public final class WireViolation extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** Creates a violation whose message appears in the logs of both nodes. */
  public WireViolation(String text) {
    super(text, null, false, false);
  }

  /** Returns the text for the logs. */
  public String text() {
    return String.valueOf(getMessage());
  }
}
