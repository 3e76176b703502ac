package io.starling.bridge;

/** Identifies one realm of a bridge. */
record SpanId(String bridge, String realm) {

  /** Parses the result of {@link #toString}. A bridge's name may contain spaces, a realm's not. */
  static SpanId parse(String text) {
    int space = text.lastIndexOf(' ');
    return new SpanId(text.substring(0, space), text.substring(space + 1));
  }

  /** Returns the id of its entries in the store, which is also the subject of its alarms. */
  @Override
  public String toString() {
    return bridge + " " + realm;
  }
}
