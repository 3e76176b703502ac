package io.starling.kit.schema;

/**
 * The reason why a value does not match a schema. It quotes the schema, and never a value.
 *
 * @param field a JSON pointer into the value; empty for the whole value
 * @param redactedField the pointer with {@code *} for each key that the schema does not declare,
 *     because such a key is part of the payload
 * @param problem such as "expected integer, found string"
 */
public record Violation(String field, String redactedField, String problem) {

  static final int TEXT_MAX = 300;

  /** Shortens an error message, which can quote a long schema or value. */
  public static String brief(String text) {
    return text.length() > TEXT_MAX ? text.substring(0, TEXT_MAX) + "..." : text;
  }

  /** Returns a violation whose pointer contains nothing from the payload. */
  public static Violation at(String field, String problem) {
    return new Violation(field, field, problem);
  }

  /** Returns the message for the sender of the value. */
  public String text() {
    return text(field);
  }

  /** Returns the message for people who may not see payloads. */
  public String redactedText() {
    return text(redactedField);
  }

  private String text(String pointer) {
    return pointer.isEmpty() ? problem : brief(pointer) + ": " + problem;
  }
}
