package io.starling.wamp.serializer;

/** The format-independent type of a value. */
public enum ValueKind {
  /** Null; also CBOR's undefined, and MessagePack's extension 0 that some encoders use for it. */
  NULL("null"),
  BOOL("bool"),
  /** An integer that fits a {@code long}. */
  INTEGER("integer"),
  /** An integer that does not fit a {@code long}. */
  BIG_INTEGER("integer beyond 64 bits"),
  FLOAT("float"),
  STRING("string"),
  BINARY("binary"),
  LIST("list"),
  DICT("dict"),
  /** A format-specific value: an extension type, or a tagged or simple value. */
  EXTENSION("extension");

  private final String text;

  ValueKind(String text) {
    this.text = text;
  }

  /** Returns the name used in error messages. */
  @Override
  public String toString() {
    return text;
  }
}
