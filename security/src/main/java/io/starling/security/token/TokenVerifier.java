package io.starling.security.token;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.starling.wamp.auth.Hashes;
import java.text.ParseException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Verifies signed tokens from any issuer (RFC 7519, RFC 8725). It accepts only public-key
 * signatures, with an algorithm that fits the key, and ignores keys or key URLs inside a token. A
 * valid signature is cached while its key stays the same. Claims are checked every time.
 *
 * <p>Threads: safe for all. Verifying takes about a millisecond, and may wait for a key.
 */
public final class TokenVerifier {

  /** The longest token from a client, in characters. */
  public static final int LENGTH_MAX = 16_384;

  private static final int REMEMBERED_MAX = 10_000;

  private final Clock clock;
  private final Duration leeway;

  private static final String MEDIA_TYPE = "application/";

  /** Digests of tokens, and the keys that have signed them. It keeps no replaced key alive. */
  private final Cache<String, VerifyingKey> known =
      Caffeine.newBuilder().maximumSize(REMEMBERED_MAX).weakValues().build();

  /**
   * Creates a verifier.
   *
   * @param leeway the allowed clock skew
   */
  public TokenVerifier(Clock clock, Duration leeway) {
    this.clock = clock;
    this.leeway = leeway;
  }

  /** Returns whether a string looks like a token of a type, without verifying it. */
  public static boolean isOfType(String text, String type) {
    if (text.length() > LENGTH_MAX || text.chars().filter(one -> one == '.').count() != 2) {
      return false;
    }
    try {
      JWSHeader header = SignedJWT.parse(text).getHeader();
      return type.equalsIgnoreCase(type(header));
    } catch (ParseException | IllegalArgumentException _) {
      return false;
    }
  }

  /** Returns a token's type without the optional media type prefix (RFC 7515, 4.1.9). */
  private static @Nullable String type(JWSHeader header) {
    if (header.getType() == null) {
      return null;
    }
    String type = header.getType().getType();
    return type.regionMatches(true, 0, MEDIA_TYPE, 0, MEDIA_TYPE.length())
        ? type.substring(MEDIA_TYPE.length())
        : type;
  }

  /**
   * Verifies a token.
   *
   * @param source decides which tokens are accepted
   * @throws TokenException with the reason for a refusal
   */
  public Token verify(String text, TokenSource source) throws TokenException {
    SignedJWT parsed = parse(text, source.lengthMax());
    JWSHeader header = parsed.getHeader();
    String algorithm = VerifyingKey.algorithm(header.getAlgorithm().getName());
    require(
        VerifyingKey.ALGORITHMS.contains(algorithm), "the algorithm " + algorithm + " is refused");
    require(
        header.getCriticalParams() == null || header.getCriticalParams().isEmpty(),
        "it has unsupported critical parameters");
    String type = type(header);
    require(
        source.acceptsType(type),
        "tokens of the type " + type + " are not accepted for this purpose");
    JWTClaimsSet claims = claims(parsed);
    String issuer = claims.getIssuer();
    require(issuer != null, "it names no issuer");
    List<String> audiences = Token.textsOf(claims.getClaim(source.audienceClaim(issuer)));
    require(
        source.accepts(issuer, audiences),
        "tokens from the issuer "
            + issuer
            + " for the audience "
            + audiences
            + " are not accepted here");
    VerifyingKey key = source.key(issuer, header.getKeyID(), algorithm);
    if (key == null && source.mayKnowKeyLater(age(claims))) {
      throw TokenException.undecided("the keys of " + issuer + " cannot be fetched at the moment");
    }
    require(
        key != null && key.fits(algorithm),
        "the issuer "
            + issuer
            + " has no key "
            + header.getKeyID()
            + " for the algorithm "
            + algorithm);
    judgeSignature(text, parsed, Objects.requireNonNull(key));
    Instant expires = judgeTimes(claims, source.hasOurClock(issuer));
    return new Token(
        issuer,
        claims.getSubject(),
        claims.getJWTID(),
        String.valueOf(key.id()),
        expires,
        claims.getClaims());
  }

  /**
   * Returns a token's minimum age, or null if it has no issue time. That time is in whole seconds,
   * so the token can be up to a second younger than it seems.
   */
  private @Nullable Duration age(JWTClaimsSet claims) {
    Date issued = claims.getIssueTime();
    return issued == null
        ? null
        : Duration.between(issued.toInstant().plusSeconds(1), clock.instant());
  }

  private static SignedJWT parse(String text, int lengthMax) throws TokenException {
    require(text.length() <= lengthMax, "it is longer than " + lengthMax + " characters");
    try {
      return SignedJWT.parse(text);
    } catch (ParseException | IllegalArgumentException _) {
      throw new TokenException("it is not a signed token");
    }
  }

  private static JWTClaimsSet claims(SignedJWT token) throws TokenException {
    try {
      JWTClaimsSet claims = token.getJWTClaimsSet();
      if (claims != null) {
        return claims;
      }
    } catch (ParseException | IllegalArgumentException _) {
      // Refused below, like missing claims.
    }
    throw new TokenException("its claims are malformed");
  }

  /** The signature is valid, so a wrong time counts as outdated and not as a guess. */
  private Instant judgeTimes(JWTClaimsSet claims, boolean isByOurClock) throws TokenException {
    Instant now = clock.instant();
    Date exp = claims.getExpirationTime();
    require(exp != null, "it has no expiry time");
    Instant expires = Objects.requireNonNull(exp).toInstant();
    if (!isPast(claims.getNotBeforeTime(), now)) {
      throw TokenException.outdated("it is not valid yet");
    }
    // Our own clock may have been set back since.
    if (!isByOurClock && !isPast(claims.getIssueTime(), now)) {
      throw TokenException.outdated("it was issued in the future");
    }
    if (!now.isBefore(isByOurClock ? expires : expires.plus(leeway))) {
      throw TokenException.outdated("it has expired");
    }
    return expires;
  }

  /**
   * Returns when a session with an external issuer's token expires. The session gets at least one
   * second, as far as the leeway allows.
   */
  public Instant sessionEnd(Token token) {
    long expires = token.expires().toEpochMilli();
    return token
        .expires()
        .plusMillis(Math.clamp(clock.millis() + 1000 - expires, 0, leeway.toMillis()));
  }

  private boolean isPast(@Nullable Date time, Instant now) {
    return time == null || !time.toInstant().isAfter(now.plus(leeway));
  }

  private void judgeSignature(String text, SignedJWT token, VerifyingKey key)
      throws TokenException {
    String digest = Hashes.sha256Hex(text);
    if (!isSame(known.getIfPresent(digest), key)) {
      require(key.hasSigned(token), "the signature is wrong");
      known.put(digest, key);
    }
  }

  @SuppressWarnings("ReferenceEquality") // A reloaded key must verify the signature again.
  private static boolean isSame(@Nullable VerifyingKey one, VerifyingKey other) {
    return one == other;
  }

  private static void require(boolean holds, String otherwise) throws TokenException {
    if (!holds) {
      throw new TokenException(otherwise);
    }
  }
}
