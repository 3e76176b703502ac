package io.starling.documents;

/**
 * An error or a warning about a document.
 *
 * @param line from 1; 0 if it is unknown
 * @param pointer a JSON pointer; empty for the whole document
 */
public record Problem(int line, String pointer, String message) {

  @Override
  public String toString() {
    return (pointer.isEmpty() ? "/" : pointer)
        + (line == 0 ? "" : " (line " + line + ")")
        + ": "
        + message;
  }
}
