package io.starling.kit.session;

import io.starling.documents.json.Json;
import io.starling.kit.endpoint.ApiError;
import io.starling.router.port.Origin;
import io.starling.security.ticket.Tickets;
import io.starling.transport.http.HttpExchange;
import io.starling.wamp.auth.Cra;
import io.starling.wamp.message.Challenge;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The credentials of an HTTP request (RFC 9110, section 11). {@code Basic} (RFC 7617) carries a
 * user and password. {@code Bearer} (RFC 6750) carries a ticket, or a token from an issuer that the
 * realm trusts.
 *
 * @param realm the user's realm
 * @param methods the WAMP authentication methods to offer
 * @param authid the claimed user; null if the secret identifies the user
 * @param secret password or token
 */
public record Credential(Uri realm, List<String> methods, @Nullable String authid, String secret) {

  private static final List<String> ANONYMOUS = List.of("anonymous");
  private static final List<String> PASSWORD = List.of("password", "wampcra");
  private static final List<String> COOKIE = List.of("cookie");
  private static final String BASIC = "basic ";
  private static final String BEARER = "bearer ";
  private static final Pattern BARE_PERCENT = Pattern.compile("%(?![0-9A-Fa-f]{2})");

  /**
   * Parses an {@code Authorization} header.
   *
   * @throws ApiError if it is missing, malformed or unsupported
   */
  public static Credential of(Uri realm, @Nullable String header) {
    if (header == null) {
      throw unauthorized(realm, "authentication_required", "authenticate with Basic or Bearer");
    }
    if (header.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
      return basic(realm, header.substring(BASIC.length()).strip());
    }
    if (header.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
      return bearer(realm, header.substring(BEARER.length()).strip());
    }
    throw unauthorized(realm, "authentication_required", "only Basic and Bearer are supported");
  }

  /** Returns a password credential. */
  public static Credential password(Uri realm, String authid, String password) {
    return new Credential(realm, PASSWORD, authid, password);
  }

  /**
   * Returns the possible decodings of OAuth 2 client credentials. A client must form-encode its id
   * and secret, with a plus sign for a space (RFC 6749, section 2.3.1), but many do not.
   */
  public List<Credential> ofClient() {
    return Stream.of(decoded("%2B"), decoded("%20")).distinct().toList();
  }

  private Credential decoded(String plus) {
    return new Credential(
        realm, methods, authid == null ? null : decoded(authid, plus), decoded(secret, plus));
  }

  private static String decoded(String text, String plus) {
    return URLDecoder.decode(
        BARE_PERCENT.matcher(text).replaceAll("%25").replace("+", plus), StandardCharsets.UTF_8);
  }

  /**
   * Returns this credential after a CSRF check. A browser adds a saved password to any page's
   * requests, so a password from an untrusted page proves nothing. A token is safe, because the
   * page's script adds it.
   *
   * @throws ApiError for a password from an untrusted page
   */
  public Credential sentBy(HttpExchange exchange) {
    if (methods.equals(PASSWORD) && !exchange.isPageTrusted()) {
      throw unauthorized(
          realm,
          "authentication_required",
          "a cross-origin web page must log in with a token, unless the listener's"
              + " origins include it");
    }
    return this;
  }

  /** Returns an anonymous credential. */
  public static Credential anonymous(Uri realm) {
    return new Credential(realm, ANONYMOUS, null, "");
  }

  /**
   * Returns the login cookie of a request. The router reads it from the session's {@link Origin}.
   * The secret only keeps other cookies out of a pooled session.
   *
   * @throws ApiError if the request has no login cookie for the realm
   */
  public static Credential cookie(Uri realm, Origin origin) {
    String own = origin.cookies().of(realm);
    if (own.isEmpty()) {
      throw noCookie(realm, "authentication_required", "log in first");
    }
    return new Credential(realm, COOKIE, null, own);
  }

  /** Returns the credential of a request that has no {@code Authorization} header. */
  public static Credential cookieOrAnonymous(Uri realm, Origin origin) {
    return origin.cookies().of(realm).isEmpty() ? anonymous(realm) : cookie(realm, origin);
  }

  /** A {@code Basic} challenge would make the browser ask for a password. */
  private static ApiError noCookie(Uri realm, String code, String text) {
    return new ApiError(401, code, text).challenged("Cookie realm=\"" + quotable(realm) + "\"");
  }

  /** An anonymous credential has no secret. */
  boolean isAnonymous() {
    return methods.equals(ANONYMOUS);
  }

  boolean isCookie() {
    return methods.equals(COOKIE);
  }

  /**
   * Returns a ticket credential.
   *
   * @throws ApiError if the string is not a ticket
   */
  public static Credential ticket(Uri realm, @Nullable String ticket) {
    if (ticket == null || !Tickets.isTicket(ticket)) {
      throw unauthorized(
          realm, "authentication_required", "this request needs a ticket; log in to get one");
    }
    return bearer(realm, ticket);
  }

  private static Credential basic(Uri realm, String encoded) {
    try {
      String pair = new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
      int colon = pair.indexOf(':');
      if (colon > 0) {
        return password(realm, pair.substring(0, colon), pair.substring(colon + 1));
      }
    } catch (IllegalArgumentException malformed) {
      // Reported below, like a missing colon.
    }
    throw ApiError.invalid("the Basic credentials are not user:password in base64");
  }

  private static Credential bearer(Uri realm, String token) {
    return Tickets.isTicket(token)
        ? new Credential(realm, List.of("ticket"), subject(token), token)
        : new Credential(realm, List.of("oauth2"), null, token);
  }

  /** Returns the ticket's unverified subject. The router verifies it. */
  private static String subject(String ticket) {
    if (claims(ticket).get("sub") instanceof String subject) {
      return subject;
    }
    throw ApiError.invalid("the ticket is malformed");
  }

  /** Returns a token's claims; empty if it is malformed. */
  private static Map<?, ?> claims(String token) {
    String[] parts = token.split("\\.", -1);
    try {
      byte[] claims = Base64.getUrlDecoder().decode(parts.length == 3 ? parts[1] : "");
      return Json.read(new String(claims, StandardCharsets.UTF_8)) instanceof Map<?, ?> said
          ? said
          : Map.of();
    } catch (IllegalArgumentException malformed) {
      return Map.of();
    }
  }

  /**
   * Returns how long a successful login stays valid, which for a token is until its expiry.
   *
   * @param longest the upper limit, and the result if there is no expiry
   */
  public Duration timeLeft(Duration longest) {
    boolean isToken = methods.contains("ticket") || methods.contains("oauth2");
    Instant now = Instant.now();
    Instant last = now.plus(longest);
    return isToken
            && claims(secret).get("exp") instanceof Number expires
            && expires.longValue() < last.getEpochSecond()
        ? Duration.between(now, Instant.ofEpochSecond(expires.longValue()))
        : longest;
  }

  /** Returns the token's {@code client_id} claim; empty if it has none. */
  String clientId() {
    return claims(secret).get("client_id") instanceof String client ? client : "";
  }

  /** Returns the 401 error for missing or wrong credentials. */
  private static ApiError unauthorized(Uri realm, String code, String text) {
    String name = quotable(realm);
    return new ApiError(401, code, text)
        .challenged(
            "Basic realm=\"" + name + "\", charset=\"UTF-8\"", "Bearer realm=\"" + name + "\"");
  }

  /** Returns a realm name that is safe in a quoted header value. */
  public static String quotable(Uri realm) {
    return realm.text().replaceAll("[^\\x21\\x23-\\x5B\\x5D-\\x7E]", "_");
  }

  /** Maps the router's refusal of a login to an HTTP error. */
  ApiError refused(Uri reason, String text) {
    ApiError error = ApiError.of(reason, text);
    if (reason.equals(WampUris.NO_MATCHING_AUTH_METHOD)) {
      return new ApiError(
          403,
          error.code(),
          "this realm does not allow this authentication scheme from this address");
    }
    if (reason.equals(WampUris.AUTHENTICATION_FAILED)) { // Too many failures or attempts.
      return new ApiError(429, error.code(), text);
    }
    if (reason.equals(WampUris.NO_SUCH_REALM)) {
      return unauthorized(realm, "authentication_denied", "the login was refused");
    }
    if (error.status() == 429 || error.status() == 503) {
      return error;
    }
    return isCookie()
        ? noCookie(realm, error.code(), text)
        : unauthorized(realm, error.code(), text);
  }

  /** Returns whether a challenge needs a slow key derivation. */
  public static boolean takesLong(Challenge challenge) {
    return challenge.authMethod().equals("wampcra") && challenge.extra().containsKey("salt");
  }

  /** Returns the signature of AUTHENTICATE. */
  public String answer(Challenge challenge) {
    return challenge.authMethod().equals("wampcra") ? signed(challenge.extra()) : secret;
  }

  private String signed(Map<String, Object> extra) {
    return Cra.signature(key(extra), String.valueOf(extra.get("challenge")));
  }

  private byte[] key(Map<String, Object> extra) {
    return extra.get("salt") instanceof String salt
            && extra.get("iterations") instanceof Number iterations
            && extra.get("keylen") instanceof Number length
        ? Cra.saltedKey(secret, salt, iterations.intValue(), length.intValue())
        : secret.getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public String toString() {
    return authid + " of " + realm + " by " + methods;
  }
}
