package io.starling.wamp.message;

import org.jspecify.annotations.Nullable;

/**
 * UNREGISTERED: acknowledges an UNREGISTER, or reports a revocation by the router ({@code
 * registration_revocation}).
 *
 * @param request the request id, or 0 for a revocation
 * @param revocation what was revoked and why, null for an acknowledgement
 */
public record Unregistered(long request, @Nullable Revocation revocation) implements Message {

  @Override
  public MessageType type() {
    return MessageType.UNREGISTERED;
  }

  /** An acknowledgement. */
  public Unregistered(long request) {
    this(request, null);
  }
}
