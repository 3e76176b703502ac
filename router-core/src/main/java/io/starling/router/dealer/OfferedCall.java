package io.starling.router.dealer;

import io.starling.router.port.Passage.Party;
import io.starling.router.port.Span;
import io.starling.router.port.TaskUris;
import io.starling.router.port.Told;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * A call from a local or remote caller, as the callee's loop sees it.
 *
 * <p>Threads: the callee's loop may read the final fields, and the fields that are set before an
 * offer. It owns the rest.
 */
abstract sealed class OfferedCall permits PendingCall, RemoteCall {

  final Uri procedure;

  /** When the call arrived at this node, in nanoseconds. */
  final long begun;

  /** Set before an offer: the details for the INVOCATION. */
  Told told;

  /** Set before an offer: whether the callee may send progressive results. */
  boolean receiveProgress;

  /** A later chunk followed the first. */
  boolean continued;

  /**
   * The invocation id, or 0 if there is none. For a remote callee, the caller's loop stores the
   * call's number on the link here instead.
   */
  long invocation;

  /** The invocation's span, or the hop's span for a remote callee; like {@link #invocation}. */
  Span part = Span.NONE;

  /** The round of the callee's loop in which the callee was invoked. */
  int invokedIn;

  /** When the callee was invoked, in nanoseconds of its loop. */
  long invokedAt;

  /** How long the callee had the call, in nanoseconds; the maximum value until it answers. */
  long ofCallee = Long.MAX_VALUE;

  /** The callee that took the call. */
  @Nullable LocalCallee taker;

  OfferedCall(Uri procedure, Told told, long begun) {
    this.procedure = procedure;
    this.begun = begun;
    this.told = told;
  }

  /** Returns the caller, as far as this node knows it. */
  abstract Party from();

  /** Returns whether more chunks may follow the first. */
  abstract boolean isProgressive();

  /** Returns the timeout that the callee enforces, in milliseconds, or 0. */
  abstract long forwardedTimeoutMillis();

  /** Called when the invocation has ended. */
  abstract void ended();

  /** Returns whether the call is the attempt of a task. */
  final boolean isOfTask() {
    return told.attributes().containsKey(TaskUris.DETAILS);
  }
}
