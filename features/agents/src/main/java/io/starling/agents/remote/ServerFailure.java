package io.starling.agents.remote;

import io.starling.router.port.CallOutcome;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.time.Duration;

/** A server has not answered with a result. */
class ServerFailure extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final transient Uri error;
  private final String callerText;

  /** The server has too much to do, and has done nothing. */
  static final class Busy extends ServerFailure {

    private static final long serialVersionUID = 1;

    private final Duration pause;

    /**
     * Makes one.
     *
     * @param pause how long the server wishes to be left alone; zero when it does not say
     */
    Busy(String text, Duration pause) {
      super(WampUris.UNAVAILABLE, text);
      this.pause = pause;
    }

    /** Returns how long the server wishes to be left alone; zero when it does not say. */
    Duration pause() {
      return pause;
    }
  }

  /** The server does not know who asks, and has done nothing. */
  static final class Unauthorized extends ServerFailure {

    private static final long serialVersionUID = 1;

    Unauthorized() {
      super(WampUris.UNAVAILABLE, "the server rejected the token (401)");
    }
  }

  /**
   * Makes one.
   *
   * @param error what a caller is told; {@code unavailable} only when the server has done nothing,
   *     since another callee may be asked then
   */
  ServerFailure(Uri error, String text) {
    this(error, text, text);
  }

  /**
   * Creates a failure whose text can name the server's address.
   *
   * @param callerText the text without that address
   */
  ServerFailure(Uri error, String text, String callerText) {
    super(text, null, false, false);
    this.callerText = callerText;
    this.error = error;
  }

  /** The server cannot be used now, and has done nothing. */
  static ServerFailure away(String text) {
    return new ServerFailure(WampUris.UNAVAILABLE, text);
  }

  /** Nobody waits for the answer any more. */
  static ServerFailure cancelled() {
    return new ServerFailure(WampUris.CANCELED, "the call was cancelled");
  }

  /** Returns whether the server has certainly done nothing. */
  final boolean hasDoneNothing() {
    return WampUris.UNAVAILABLE.equals(error);
  }

  /** Returns why, for people. */
  final String text() {
    return String.valueOf(getMessage());
  }

  /** Returns this failure for a call that the server may already have received. */
  final ServerFailure afterSending() {
    return hasDoneNothing()
        ? new ServerFailure(WampUris.NETWORK_FAILURE, text(), callerText)
        : this;
  }

  final CallOutcome outcome() {
    return CallOutcome.Failure.of(error, callerText);
  }
}
