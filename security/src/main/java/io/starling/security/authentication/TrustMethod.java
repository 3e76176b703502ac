package io.starling.security.authentication;

import io.starling.router.port.Authenticator.Step;
import java.util.Map;
import java.util.function.Consumer;

/**
 * {@code trust}: clients that match a source need no proof. Success reveals that the user exists
 * anyway, so a client that is not admitted falls through to its next method.
 */
final class TrustMethod implements Method {

  @Override
  public boolean fits(Claim claim) {
    return claim.needsNoProof();
  }

  @Override
  public void begin(Claim claim, Consumer<Step> next) {
    next.accept(claim.proven(Map.of()));
  }
}
