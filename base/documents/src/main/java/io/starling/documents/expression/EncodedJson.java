package io.starling.documents.expression;

import java.nio.charset.StandardCharsets;

/**
 * A list or an object that is passed on without being parsed. Expressions can place it, but cannot
 * look into it.
 *
 * @param utf8 exactly one value, in compact JSON that has been checked
 * @param contentSize what {@link Context#written} would charge for its elements or members
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record EncodedJson(byte[] utf8, long contentSize) {

  /** Returns whether it is a list. Otherwise it is an object. */
  public boolean isList() {
    return utf8[0] == '[';
  }

  /** Returns the JSON text. */
  public String text() {
    return new String(utf8, StandardCharsets.UTF_8);
  }
}
