package io.starling.router.port;

import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;

/** Why a call was not dispatched to a callee. */
@SuppressWarnings("ImmutableEnumChecker") // A Uri is immutable.
public enum Rejection {
  /** The callee has left or unregistered. */
  GONE(WampUris.NO_SUCH_PROCEDURE, "the callee left before it was invoked"),
  /** It is at its concurrency limit. */
  BUSY(WampUris.UNAVAILABLE, "every callee is at its concurrency limit"),
  /** Its outbound queue is over the soft limit. */
  OVER_BUDGET(WampUris.UNAVAILABLE, "every callee reads its invocations too slowly"),
  /** Its node cannot be reached now, or takes no new calls. */
  UNREACHABLE(WampUris.NO_AVAILABLE_CALLEE, "every callee's node is stopping or unreachable"),
  /** It was invoked and answered that it is unavailable. */
  DECLINED(
      WampUris.NO_AVAILABLE_CALLEE,
      "every callee that was invoked answered that it is unavailable"),
  /** It did not announce what the call needs. */
  UNSUPPORTED(
      WampUris.FEATURE_NOT_SUPPORTED,
      "the callee did not announce a feature that the call needs: payload_passthru_mode,"
          + " or progressive_call_invocations with call_canceling"),
  /** Its calls keep timing out. Decided on the caller's node, so it is never sent to a node. */
  CIRCUIT_OPEN(
      WampUris.UNAVAILABLE,
      "the callee's circuit breaker is open, because its recent calls timed out"),
  /** It asks for session information that exceeds the limit. Never sent to a node either. */
  SESSION_INFO_TOO_LARGE(
      WampUris.PAYLOAD_SIZE_EXCEEDED,
      "the callee asks for session information, but the caller's meta or roles are too large"),
  /** The realm's queue for its node is full. Decided on the caller's node too. */
  LINK_FULL(
      WampUris.UNAVAILABLE,
      "this realm's queue for the callee's node is full; its size depends on cluster.link.queue and"
          + " on the heap size");

  private final Uri error;
  private final String text;

  Rejection(Uri error, String text) {
    this.error = error;
    this.text = text;
  }

  /** Returns the caller's error if no other callee takes the call. */
  public Uri error() {
    return error;
  }

  /** Returns the message of that error. */
  public String text() {
    return text;
  }
}
