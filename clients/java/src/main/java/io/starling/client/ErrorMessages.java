package io.starling.client;

/** Which callers see why a procedure failed. The application's own errors reach every caller. */
public enum ErrorMessages {
  /** No caller gets an exception's message. Every {@link WampException} is passed on whole. */
  WAMP_ERRORS,

  /**
   * Tasks and consumers get an exception's message, and the router's message about a nested
   * request. Other callers get neither.
   */
  WORKERS,

  /** Every caller gets an exception's message, and the router's message about a nested request. */
  ALL
}
