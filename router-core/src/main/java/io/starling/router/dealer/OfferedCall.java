package io.starling.router.dealer;

import io.starling.router.port.Passage.Party;
import io.starling.router.port.Span;
import io.starling.router.port.TaskUris;
import io.starling.router.port.Told;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * A call as its callee's loop sees it, wherever the caller is.
 *
 * <p>Threads: what is final, and what is set before an offer, may be read by the callee's loop; the
 * rest belongs to the callee's loop.
 */
abstract sealed class OfferedCall permits PendingCall, RemoteCall {

  final Uri procedure;

  /** When the call came to this node, in nanoseconds. */
  final long begun;

  /** Set before an offer: what the callee is told beside the payload. */
  Told told;

  /** Set before an offer: whether the callee may send progressive results. */
  boolean receiveProgress;

  /** A later chunk followed the first. */
  boolean continued;

  /**
   * The invocation id, 0 while there is none. While a callee of another node has the call, the
   * caller's loop keeps the number here that the two nodes know it by.
   */
  long invocation;

  /**
   * The invocation in a trace, or meanwhile the hop to the callee's node; as {@link #invocation}.
   */
  Span part = Span.NONE;

  /** The round of the callee's loop in which the callee was invoked. */
  int invokedIn;

  /** When the callee was invoked, in nanoseconds of its loop. */
  long invokedAt;

  /** How long the callee had the call, in nanoseconds; the greatest number until it answers. */
  long ofCallee = Long.MAX_VALUE;

  /** Who took the call. */
  @Nullable LocalCallee taker;

  OfferedCall(Uri procedure, Told told, long begun) {
    this.procedure = procedure;
    this.begun = begun;
    this.told = told;
  }

  /** Returns who calls, as far as this node knows. */
  abstract Party from();

  /** Returns whether more chunks may follow the first. */
  abstract boolean isProgressive();

  /** Returns the time limit that the callee keeps, in milliseconds, or 0. */
  abstract long forwardedTimeoutMillis();

  /** Called when the callee has nothing to do with the call any more. */
  abstract void ended();

  /** Returns whether the call is the attempt of a task. */
  final boolean isOfTask() {
    return told.attributes().containsKey(TaskUris.DETAILS);
  }
}
