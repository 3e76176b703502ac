package io.starling.client;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The client has no session: the connection failed, was lost, or was closed by either side. Unless
 * {@link #isUnsent()} is true, the router may have acted on the request.
 */
public final class ConnectionException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final boolean isUnsent;
  private final @Nullable String closeReason;

  ConnectionException(String message) {
    this(message, null);
  }

  ConnectionException(String message, @Nullable Throwable cause) {
    this(message, cause, false, null);
  }

  private ConnectionException(
      String message, @Nullable Throwable cause, boolean isUnsent, @Nullable String closeReason) {
    super(message, cause, false, false);
    this.isUnsent = isUnsent;
    this.closeReason = closeReason;
  }

  /** Makes a copy that has a stack trace. */
  ConnectionException(ConnectionException original) {
    super(original.getMessage(), original.getCause());
    this.isUnsent = original.isUnsent;
    this.closeReason = original.closeReason;
  }

  static ConnectionException unsent(String message) {
    return new ConnectionException(message, null, true, null);
  }

  static ConnectionException closedByRouter(String reason, String text) {
    String message = "the router closed the session: " + reason + " " + text;
    return new ConnectionException(message, null, false, reason);
  }

  /** Returns the reason in the router's GOODBYE, such as {@code wamp.close.killed}, if any. */
  public Optional<String> closeReason() {
    return Optional.ofNullable(closeReason);
  }

  /** Returns whether the request never left this client, so that it is safe to make it again. */
  public boolean isUnsent() {
    return isUnsent;
  }
}
