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
 * What a request says of who makes it (RFC 9110, section 11): a user and a password by {@code
 * Basic} (RFC 7617), or by {@code Bearer} (RFC 6750) a ticket of a user or a token of an issuer
 * that the realm trusts.
 *
 * @param realm whose user it is
 * @param methods the WAMP methods that it can do
 * @param authid the user that is claimed; null when the secret tells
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
   * Reads the header {@code Authorization} of a request.
   *
   * @throws ApiError when there is none, or one that is not understood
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

  /** Of a user with a password. */
  public static Credential password(Uri realm, String authid, String password) {
    return new Credential(realm, PASSWORD, authid, password);
  }

  /**
   * Returns what a client of OAuth 2 may mean by this. It has to write its name and secret as in a
   * form, with a plus sign for a space (RFC 6749, section 2.3.1), but many send them as they are.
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
   * Returns the same, of a request. A browser adds a password that it remembers to the requests of
   * any web page, so that proves nothing when a stranger's page makes them; a token is added by its
   * script.
   *
   * @throws ApiError when it proves nothing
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

  /** Of somebody who does not say who they are. */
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

  /** Returns whether it says nothing, and so is no secret. */
  boolean isAnonymous() {
    return methods.equals(ANONYMOUS);
  }

  boolean isCookie() {
    return methods.equals(COOKIE);
  }

  /**
   * Of somebody who has a ticket.
   *
   * @throws ApiError when it is none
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
      // As one without a colon.
    }
    throw ApiError.invalid("the Basic credentials are not user:password in base64");
  }

  private static Credential bearer(Uri realm, String token) {
    return Tickets.isTicket(token)
        ? new Credential(realm, List.of("ticket"), subject(token), token)
        : new Credential(realm, List.of("oauth2"), null, token);
  }

  /** Returns whose ticket it claims to be; the router verifies it. */
  private static String subject(String ticket) {
    if (claims(ticket).get("sub") instanceof String subject) {
      return subject;
    }
    throw ApiError.invalid("the ticket is malformed");
  }

  /** Returns what a token says; nothing when it is malformed. */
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
   * Returns how long this is good, once it has been found good: a token until it expires.
   *
   * @param longest for what does not say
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

  /** Returns the client that a token was issued to; empty when it does not say. */
  String clientId() {
    return claims(secret).get("client_id") instanceof String client ? client : "";
  }

  /** Returns the answer to a request whose credentials are missing or wrong. */
  private static ApiError unauthorized(Uri realm, String code, String text) {
    String name = quotable(realm);
    return new ApiError(401, code, text)
        .challenged(
            "Basic realm=\"" + name + "\", charset=\"UTF-8\"", "Bearer realm=\"" + name + "\"");
  }

  /** Returns the name of a realm as it may stand between quotes in a header. */
  public static String quotable(Uri realm) {
    return realm.text().replaceAll("[^\\x21\\x23-\\x5B\\x5D-\\x7E]", "_");
  }

  /** Returns the answer to a request whose login the router has refused. */
  ApiError refused(Uri reason, String text) {
    ApiError error = ApiError.of(reason, text);
    if (reason.equals(WampUris.NO_MATCHING_AUTH_METHOD)) {
      return new ApiError(
          403,
          error.code(),
          "this realm does not allow this authentication scheme from this address");
    }
    if (reason.equals(WampUris.AUTHENTICATION_FAILED)) { // Too many have failed, or too many try.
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

  /** Returns whether the answer takes as long as deriving a key does. */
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
