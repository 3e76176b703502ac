package io.starling.security.token;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The token types, issuers, audiences and keys that a verification accepts.
 *
 * <p>Threads: safe for all.
 */
public interface TokenSource {

  /** Returns whether a token's {@code typ} is acceptable; null if the token has none. */
  boolean acceptsType(@Nullable String type);

  /** Returns whether an issuer's tokens for one of these audiences are accepted. */
  boolean accepts(String issuer, List<String> audiences);

  /** Returns the claim in which an issuer's tokens have their audience. */
  default String audienceClaim(String issuer) {
    return "aud";
  }

  /** Returns the length of the longest token, in characters. */
  default int lengthMax() {
    return TokenVerifier.LENGTH_MAX;
  }

  /**
   * Returns whether an issuer uses this router's clock. Its tokens then expire without leeway, and
   * stay valid if the clock is set back to before their issue time.
   */
  default boolean hasOurClock(String issuer) {
    return false;
  }

  /**
   * Returns an issuer's public key, or null. May block.
   *
   * @param keyId null if the token names none
   * @param algorithm from the token's header
   */
  @Nullable VerifyingKey key(String issuer, @Nullable String keyId, String algorithm);

  /**
   * Returns whether a later fetch may find the key that {@link #key} did not.
   *
   * @param age the time since the token was issued; null if unknown
   */
  default boolean mayKnowKeyLater(@Nullable Duration age) {
    return false;
  }
}
