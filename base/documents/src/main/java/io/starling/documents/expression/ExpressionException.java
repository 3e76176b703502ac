package io.starling.documents.expression;

/** An expression is malformed, or has no value in a context. The text says which and why. */
public final class ExpressionException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final boolean isMissing;

  /** Makes one; it has no stack trace, since clients can cause it. */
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

  /** For people. */
  public String text() {
    return String.valueOf(getMessage());
  }
}
