package io.starling.documents.expression;

/** An expression is malformed, or cannot be evaluated in a context. */
public final class ExpressionException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final boolean isMissing;

  /** Creates an exception without a stack trace, because clients can cause it. */
  public ExpressionException(String text) {
    this(text, false);
  }

  ExpressionException(String text, boolean isMissing) {
    super(text, null, false, false);
    this.isMissing = isMissing;
  }

  /** Returns whether the context lacks something. */
  public boolean isMissing() {
    return isMissing;
  }

  /** Returns the message. */
  public String text() {
    return String.valueOf(getMessage());
  }
}
