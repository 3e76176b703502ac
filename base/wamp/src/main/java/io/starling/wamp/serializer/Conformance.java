package io.starling.wamp.serializer;

/** How strictly a message is checked against the WAMP specification. */
public enum Conformance {

  /** Accepts no deviation. */
  STRICT,

  /**
   * Accepts what existing libraries send. Null, or an empty container of the wrong kind, counts as
   * empty arguments or options, and fractional numbers are rounded. A violation identifies its
   * request, if that can be answered.
   */
  LENIENT
}
