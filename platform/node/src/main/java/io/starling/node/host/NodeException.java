package io.starling.node.host;

import org.jspecify.annotations.Nullable;

/**
 * The node cannot start because of the world around it: a port that is taken, a folder that another
 * node uses. The message tells all that an operator needs.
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

  /** Returns the same where somebody else has what the node needs. */
  public static NodeException taken(String message, @Nullable Throwable cause) {
    return new NodeException(message, cause, true);
  }

  /** Returns whether another node probably has what this one needs. */
  public boolean isTaken() {
    return isTaken;
  }
}
