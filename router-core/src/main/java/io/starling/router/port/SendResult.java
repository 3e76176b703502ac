package io.starling.router.port;

/** The result of sending a message on a {@link Link}. */
public enum SendResult {
  /** It is queued. */
  SENT,
  /** It exceeds the client's maximum message size. */
  TOO_LONG,
  /** Its payload has a value that the client's serializer cannot express. */
  UNREPRESENTABLE,
  /** The connection is closed or closing. */
  CLOSED
}
