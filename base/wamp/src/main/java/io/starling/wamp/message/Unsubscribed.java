package io.starling.wamp.message;

import org.jspecify.annotations.Nullable;

/**
 * UNSUBSCRIBED: acknowledges an UNSUBSCRIBE, or reports a revocation by the router ({@code
 * subscription_revocation}).
 *
 * @param request the request id, or 0 for a revocation
 * @param revocation what was revoked and why, null for an acknowledgement
 */
public record Unsubscribed(long request, @Nullable Revocation revocation) implements Message {

  @Override
  public MessageType type() {
    return MessageType.UNSUBSCRIBED;
  }

  /** An acknowledgement. */
  public Unsubscribed(long request) {
    this(request, null);
  }
}
