package io.starling.wamp.serializer;

/** How exactly a message must be what WAMP says. */
public enum Conformance {

  /** In each detail. */
  STRICT,

  /**
   * As libraries in use write it: null and an empty container of the other kind stand for empty
   * arguments and options, numbers with a fraction are rounded, and a violation names the request
   * that can be answered.
   */
  LENIENT
}
