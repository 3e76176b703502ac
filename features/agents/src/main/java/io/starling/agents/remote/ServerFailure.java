package io.starling.agents.remote;

import io.starling.router.port.CallOutcome;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.time.Duration;

/** A request to an MCP server produced no result. */
class ServerFailure extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final transient Uri error;
  private final String callerText;

  /** The server is overloaded, and has not executed the request. */
  static final class Busy extends ServerFailure {

    private static final long serialVersionUID = 1;

    private final Duration pause;

    /** Creates a failure with the server's {@code Retry-After} delay. */
    Busy(String text, Duration pause) {
      super(WampUris.UNAVAILABLE, text);
      this.pause = pause;
    }

    /** Returns the retry delay that the server has requested, or zero. */
    Duration pause() {
      return pause;
    }
  }

  /** The server rejected the credentials, and has not executed the request. */
  static final class Unauthorized extends ServerFailure {

    private static final long serialVersionUID = 1;

    Unauthorized() {
      super(WampUris.UNAVAILABLE, "the server rejected the token (401)");
    }
  }

  /**
   * Creates a failure.
   *
   * @param error the caller's error URI; {@code unavailable} only if the request was not executed,
   *     because the call may then go to another callee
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

  /** The server is unavailable, and has not executed the request. */
  static ServerFailure away(String text) {
    return new ServerFailure(WampUris.UNAVAILABLE, text);
  }

  static ServerFailure cancelled() {
    return new ServerFailure(WampUris.CANCELED, "the call was cancelled");
  }

  /** Returns whether the server has certainly not executed the request. */
  final boolean hasDoneNothing() {
    return WampUris.UNAVAILABLE.equals(error);
  }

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
