package io.starling.gateway.oauth;

import io.starling.administration.AdminProcedure;
import io.starling.security.authentication.Roles;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.User;
import io.starling.security.oauth.AccessTokens;
import io.starling.security.oauth.ClientRevocations;
import io.starling.security.oauth.RevokedTokens;
import io.starling.security.token.CredentialResets;
import io.starling.security.token.RealmKeys;
import io.starling.security.token.SecretStore;
import io.starling.security.token.Token;
import io.starling.security.token.TokenException;
import io.starling.security.token.TokenSource;
import io.starling.security.token.TokenVerifier;
import io.starling.security.token.VerifyingKey;
import io.starling.wamp.uri.Uri;
import java.time.Clock;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Issues, renews and revokes the tokens of realms. An access token is a JWT that is signed with the
 * realm's key (RFC 9068). It also works for the WAMP login method {@code oauth2}.
 *
 * <p>Threads: safe for all; waits for the store.
 */
public final class TokenIssuer {

  /** The group of OAuth clients. */
  public static final String CLIENTS = AccessTokens.CLIENTS;

  /** The group of users for whom clients can request tokens. */
  public static final String OWNERS = "resource_owners";

  /**
   * Scopes that ask for no limit: an empty one, Bondy's, and the standard ones of OpenID Connect.
   */
  private static final Set<String> UNLIMITED =
      Set.of("", "*", "all", "openid", "profile", "email", "address", "phone", "offline_access");

  private final SecurityDirectory directory;
  private final RealmKeys keys;
  private final TokenVerifier verifier;
  private final RevokedTokens revoked;
  private final CredentialResets resets;
  private final ClientRevocations clients;
  private final RefreshTokens refreshTokens;
  private final OAuthTokenSettings settings;
  private final Clock clock;

  /** Loads the stored refresh tokens. */
  public TokenIssuer(
      SecurityDirectory directory,
      RealmKeys keys,
      TokenVerifier verifier,
      RevokedTokens revoked,
      SecretStore secrets,
      OAuthTokenSettings settings,
      Clock clock) {
    this.directory = directory;
    this.keys = keys;
    this.verifier = verifier;
    this.revoked = revoked;
    this.resets = new CredentialResets(secrets);
    this.clients = new ClientRevocations(secrets);
    clients.follow(directory, revoked, clock);
    this.settings = settings;
    this.clock = clock;
    this.refreshTokens =
        new RefreshTokens(directory, secrets, revoked, settings, clock, Thread::startVirtualThread);
  }

  /** Returns the procedures with which administrators revoke tokens. */
  public List<AdminProcedure> procedures() {
    return new BondyTokenProcedures(refreshTokens).all();
  }

  /** Returns whether a user may log in and is in a group. */
  public boolean isIn(Uri realm, String username, String group) {
    Realm found = directory.realm(realm);
    return found != null && AccessTokens.isIn(found, username, group);
  }

  private @Nullable User user(Uri realm, String username) {
    Realm found = directory.realm(realm);
    return found == null ? null : found.user(username);
  }

  /** Issues an access token for the client credentials grant. */
  public Map<String, Object> forClient(Uri realm, String client, Set<String> asked) {
    Set<String> scope = narrowed(realm, client, Set.of(), asked);
    return accessToken(refreshTokens.ofClientItself(realm, client), scope);
  }

  /** Issues tokens for the password grant. */
  public Map<String, Object> forUser(Uri realm, String username, String client, Set<String> asked) {
    Set<String> scope = narrowed(realm, username, Set.of(), asked);
    return with(refreshTokens.issue(realm, username, client, scope), scope);
  }

  /**
   * Exchanges a refresh token for new tokens. A narrower scope applies only to the access token.
   *
   * @throws OAuthException if the token is invalid
   */
  public Map<String, Object> renewed(Uri realm, String token, String client, Set<String> asked) {
    RefreshTokens.Family login = refreshTokens.find(realm, token, client);
    // A refused scope must not use up the token.
    Set<String> scope =
        login == null ? Set.of() : narrowed(realm, login.username(), login.scope(), asked);
    RefreshTokens.Issued issued =
        refreshTokens.use(realm, token, client, family -> isIn(realm, family.username(), OWNERS));
    return with(issued, scope.isEmpty() ? issued.family().scope() : scope);
  }

  /**
   * Returns the groups that a token is limited to, or none for all of its user's. If the scope
   * names a group, its other names are ignored (RFC 6749, section 3.3).
   *
   * @param limit the scope of the login; empty for no limit
   */
  private Set<String> narrowed(Uri realm, String username, Set<String> limit, Set<String> asked) {
    Realm found = directory.realm(realm);
    if (found == null) {
      return limit;
    }
    // Bondy separates the names with commas.
    List<String> names =
        asked.stream()
            .flatMap(
                name ->
                    found.effectiveGroup(name) == null
                        ? Stream.of(name.split(",", -1))
                        : Stream.of(name))
            .toList();
    if (names.stream()
        .allMatch(name -> UNLIMITED.contains(name) && found.effectiveGroup(name) == null)) {
      return limit;
    }
    Set<String> granted = new HashSet<>(Roles.groupsWithin(found, username, limit));
    granted.retainAll(Set.copyOf(names));
    if (granted.isEmpty()) {
      throw new OAuthException("invalid_scope", "the scope names no group that this login has");
    }
    return granted;
  }

  private Map<String, Object> with(RefreshTokens.Issued issued, Set<String> scope) {
    Map<String, Object> answer = accessToken(issued.family(), scope);
    answer.put("refresh_token", issued.token());
    return answer;
  }

  private Map<String, Object> accessToken(RefreshTokens.Family family, Set<String> limit) {
    Uri realm = family.realm();
    User user = user(realm, family.username());
    Set<String> groups = new TreeSet<>(limit.isEmpty() && user != null ? user.groups() : limit);
    String scope = String.join(" ", groups);
    Instant now = clock.instant();
    Map<String, Object> claims = new LinkedHashMap<>();
    claims.put("iss", realm.text());
    claims.put("sub", family.username());
    claims.put("aud", List.of(realm.text()));
    claims.put("iat", now.getEpochSecond());
    claims.put("exp", now.plus(settings.accessToken()).getEpochSecond());
    claims.put(
        "jti",
        family.id()
            + "."
            + UUID.randomUUID()
            + clients.mark(realm, family.client())
            + resets.mark(realm, family.username()));
    claims.put("client_id", family.client());
    claims.put("scope", scope);
    if (!limit.isEmpty()) {
      claims.put(AccessTokens.ROLES, List.copyOf(groups));
    }
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put("access_token", keys.sign(realm, AccessTokens.TYPE, claims));
    answer.put("token_type", "bearer");
    answer.put("expires_in", settings.accessToken().toSeconds());
    answer.put("scope", scope);
    return answer;
  }

  /** Returns the keys that verify a realm's tokens (RFC 7517). */
  public Map<String, Object> keys(Uri realm) {
    return keys.publicKeys(realm);
  }

  // ---------------------------------------------------------------------------- revocation

  /**
   * Revokes an access or refresh token that was issued to this client (RFC 7009). A refresh token
   * takes all tokens of its login with it.
   *
   * @return the token's user; null if the token was not valid
   */
  public @Nullable String revoke(Uri realm, String token, String client) {
    RefreshTokens.Family family = refreshTokens.find(realm, token, client);
    if (family != null) {
      refreshTokens.end(family);
      return family.username();
    }
    try {
      Token verified = verifier.verify(token, new OwnTokens(realm));
      if (verified.id() != null && client.equals(verified.text("client_id"))) {
        revoked.revoke(realm, verified.id(), verified.expires());
        return verified.subject();
      }
    } catch (TokenException notGood) {
      refreshTokens.revokeIfUnknown(realm, token); // It is not an error: RFC 7009, section 2.2.
    }
    return null;
  }

  /** Tokens that a realm has signed itself. */
  private final class OwnTokens implements TokenSource {

    private final Uri realm;

    OwnTokens(Uri realm) {
      this.realm = realm;
    }

    @Override
    public boolean acceptsType(@Nullable String type) {
      return AccessTokens.TYPE.equals(type);
    }

    @Override
    public boolean accepts(String issuer, List<String> audiences) {
      return issuer.equals(realm.text());
    }

    @Override
    public @Nullable VerifyingKey key(String issuer, @Nullable String keyId, String algorithm) {
      return keyId == null ? null : keys.verifying(realm, keyId);
    }
  }
}
