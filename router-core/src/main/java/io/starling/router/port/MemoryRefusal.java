package io.starling.router.port;

import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;

/** The {@link MemoryBudget} or the {@link ValueMemory} has refused a request for memory. */
public sealed class MemoryRefusal extends IllegalArgumentException permits ValueMemory.Refusal {

  private static final long serialVersionUID = 1;

  private final boolean isFull;

  MemoryRefusal(String text, boolean isFull) {
    super(text);
    this.isFull = isFull;
  }

  /**
   * Returns true if the memory is in use, so a retry may succeed. Returns false if the item is too
   * large for this node, so every retry fails.
   */
  public boolean isFull() {
    return isFull;
  }

  /** Returns the error URI for the client. */
  public Uri error() {
    return isFull ? WampUris.UNAVAILABLE : WampUris.PAYLOAD_SIZE_EXCEEDED;
  }

  /** Returns the error message for the client. It names the setting that applies. */
  public String text() {
    return String.valueOf(getMessage());
  }

  /** Skips the stack trace, because clients can cause refusals at will. */
  @Override
  public synchronized Throwable fillInStackTrace() {
    return this;
  }
}
