package io.starling.client.auth;

import io.starling.wamp.message.Authenticate;
import io.starling.wamp.message.Challenge;
import java.util.Map;

/**
 * One login attempt. Unlike an {@link Authentication}, it can keep state between its messages. It
 * is never called concurrently.
 */
public interface Login {

  /** Returns the method's entries for HELLO's {@code authextra}. Called once. */
  Map<String, Object> authExtra();

  /**
   * Answers a challenge of this method. It may block.
   *
   * @throws IllegalArgumentException if the challenge is invalid, which aborts the login
   */
  Authenticate answer(Challenge challenge);

  /**
   * Verifies the router's proof of identity. It must not block.
   *
   * @param authExtra the extra authentication data of WELCOME, or an empty map
   * @throws IllegalArgumentException if the proof is wrong, which aborts the session
   */
  default void welcomed(Map<String, Object> authExtra) {}
}
