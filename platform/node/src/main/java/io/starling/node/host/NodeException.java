package io.starling.node.host;

import org.jspecify.annotations.Nullable;

/**
 * A problem in the environment that prevents a start, such as a port or a data directory in use.
 * The message is all that an operator needs.
 */
public final class NodeException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean isTaken;

  public NodeException(String message, @Nullable Throwable cause) {
    this(message, cause, false);
  }

  public NodeException(String message) {
    this(message, null, false);
  }

  private NodeException(String message, @Nullable Throwable cause, boolean isTaken) {
    super(message, cause);
    this.isTaken = isTaken;
  }

  /** Returns the exception for a resource that is already in use. */
  public static NodeException taken(String message, @Nullable Throwable cause) {
    return new NodeException(message, cause, true);
  }

  /** Returns whether a needed resource is in use, probably by another node. */
  public boolean isTaken() {
    return isTaken;
  }
}
