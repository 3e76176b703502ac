package io.starling.security.authentication;

import io.starling.router.port.Authenticator.Step;
import java.util.function.Consumer;

/**
 * One method of authentication.
 *
 * <p>Threads: called on event loops, which it must not block.
 */
interface Method {

  /**
   * Returns whether HELLO has what the method needs. If not, the client's next method is tried. The
   * result must not depend on the user or its credentials: see {@link RealmAuthenticator}.
   */
  default boolean fits(Claim claim) {
    return true;
  }

  /**
   * Starts to verify a claim.
   *
   * @param next is called once, immediately or later
   */
  void begin(Claim claim, Consumer<Step> next);
}
