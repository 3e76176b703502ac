package io.starling.router.port;

/**
 * The kinds of messages between the node that has a resumed client's transport and the node that
 * has its session.
 */
public enum RelayStep {
  /** The transport has opened; HELLO follows. */
  OPENED,
  /** A message from or for the client. */
  MESSAGE,
  /** Acknowledges a number of bytes, for flow control. */
  TAKEN,
  /** The client has sent a message that cannot be parsed. */
  VIOLATED,
  /** The transport refuses further input from the client. */
  REFUSED,
  /** The transport's node failed while it handled a message. */
  FAILED,
  /** Pauses reading from the client. */
  PAUSED,
  /** Resumes reading from the client. */
  READING,
  /** The transport has closed, or must close. */
  LOST
}
