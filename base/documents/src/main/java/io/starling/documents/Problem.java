package io.starling.documents;

/**
 * An error or a warning about a document.
 *
 * @param line from 1; 0 if it is unknown
 * @param pointer a JSON pointer; empty for the whole document
 * @param isAdvice whether it is a warning that a strict check accepts
 */
public record Problem(int line, String pointer, String message, boolean isAdvice) {

  /** Creates a problem that fails a strict check. */
  public Problem(int line, String pointer, String message) {
    this(line, pointer, message, false);
  }

  @Override
  public String toString() {
    return (pointer.isEmpty() ? "/" : pointer)
        + (line == 0 ? "" : " (line " + line + ")")
        + ": "
        + message;
  }
}
