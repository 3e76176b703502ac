package io.starling.client;

import org.jspecify.annotations.Nullable;

/**
 * The client has no session: the connection failed, was lost, or was closed by either side. Unless
 * {@link #isUnsent()} is true, the router may have acted on the request.
 */
public final class ConnectionException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final boolean isUnsent;

  ConnectionException(String message) {
    this(message, null);
  }

  ConnectionException(String message, @Nullable Throwable cause) {
    this(message, cause, false);
  }

  private ConnectionException(String message, @Nullable Throwable cause, boolean isUnsent) {
    super(message, cause, false, false);
    this.isUnsent = isUnsent;
  }

  /** Makes a copy that has a stack trace. */
  ConnectionException(ConnectionException original) {
    super(original.getMessage(), original.getCause());
    this.isUnsent = original.isUnsent;
  }

  static ConnectionException unsent(String message) {
    return new ConnectionException(message, null, true);
  }

  /** Returns whether the request never left this client, so that it is safe to make it again. */
  public boolean isUnsent() {
    return isUnsent;
  }
}
