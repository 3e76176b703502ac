package io.starling.security.authentication;

import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The credential with which a client has proven its identity.
 *
 * @param authextra added to WELCOME
 * @param credential its id, if it can end before the session does
 * @param expires when the session has to end; null for never
 * @param roles the only groups that a stored user's session can have; empty for no limit
 */
record Proof(
    Map<String, Object> authextra,
    @Nullable String credential,
    @Nullable Instant expires,
    Set<String> roles) {

  /** A credential that never expires, such as a password. */
  static final Proof LASTING = new Proof(Map.of(), null, null, Set.of());

  static Proof with(Map<String, Object> authextra) {
    return new Proof(authextra, null, null, Set.of());
  }

  /** A named credential whose expiry does not end the session. */
  static Proof by(String credential) {
    return new Proof(Map.of(), credential, null, Set.of());
  }

  /** A named credential whose expiry ends the session. */
  static Proof by(String credential, Instant expires) {
    return new Proof(Map.of(), credential, expires, Set.of());
  }

  Proof limitedTo(Set<String> groups) {
    return new Proof(authextra, credential, expires, groups);
  }
}
