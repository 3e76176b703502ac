package io.starling.security.oauth;

import io.starling.security.directory.Realm;
import io.starling.security.model.OAuthIssuer;
import io.starling.security.model.User;
import io.starling.security.token.CredentialResets;
import io.starling.security.token.RealmKeys;
import io.starling.security.token.Token;
import io.starling.security.token.TokenException;
import io.starling.security.token.TokenSource;
import io.starling.security.token.TokenVerifier;
import io.starling.security.token.VerifyingKey;
import io.starling.wamp.message.Copies;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Verifies OAuth 2 login tokens from a realm itself and from its trusted issuers.
 *
 * <p>Threads: safe for all; may block, so not on event loops.
 */
public final class AccessTokens {

  /** The {@code typ} of a realm's own tokens (RFC 9068). */
  public static final String TYPE = "at+jwt";

  /** The group of the OAuth clients that may request tokens. */
  public static final String CLIENTS = "api_clients";

  /** The claim with the only groups that a realm's own token has. Without it, it has them all. */
  public static final String ROLES = "roles";

  private final TokenVerifier verifier;
  private final RealmKeys keys;
  private final Issuers issuers;
  private final RevokedTokens revoked;
  private final CredentialResets resets;
  private final ClientRevocations clients;

  /**
   * Creates a verifier.
   *
   * @param keys the realms' signing keys
   * @param revoked the revocations of the realms' own tokens
   */
  public AccessTokens(
      TokenVerifier verifier,
      RealmKeys keys,
      Issuers issuers,
      RevokedTokens revoked,
      CredentialResets resets) {
    this.resets = resets;
    this.clients = new ClientRevocations(resets.secrets());
    this.revoked = revoked;
    this.verifier = verifier;
    this.keys = keys;
    this.issuers = issuers;
  }

  /**
   * The identity in a verified token.
   *
   * @param authid the name of the user
   * @param groups groups of the realm that an issuer puts the user in, or the {@link #ROLES} of a
   *     realm's own token
   * @param credential identifies the token
   * @param expires when a session with this token expires
   * @param own identifies a realm's own token; null for an external issuer's
   * @param hasGroupOverage see {@link ClaimRules#hasGroupOverage}
   */
  public record Bearer(
      String authid,
      Set<String> groups,
      String credential,
      Instant expires,
      @Nullable OwnToken own,
      boolean hasGroupOverage) {}

  /**
   * Verifies a token for a realm.
   *
   * @throws TokenException with the reason if it is not valid there
   */
  public Bearer verify(Realm realm, String text) throws TokenException {
    return verify(new Source(realm, true), text);
  }

  /** Verifies a token without waiting; null when keys of its issuer have to be fetched first. */
  public @Nullable Bearer verifyAtOnce(Realm realm, String text) throws TokenException {
    Source source = new Source(realm, false);
    try {
      return verify(source, text);
    } catch (TokenException refusal) {
      if (source.lacksKeys) {
        return null;
      }
      throw refusal;
    }
  }

  /**
   * Runs a task unless a token was revoked after its verification. A concurrent revocation waits
   * for the task.
   *
   * @return whether it ran
   */
  public boolean whileGood(Uri realm, Bearer bearer, Runnable work) {
    OwnToken own = bearer.own();
    return revoked.whileUnchanged(
        () ->
            own == null
                || (!isRevoked(realm, bearer.authid(), own.id())
                    && keys.verifying(realm, own.keyId()) != null),
        work);
  }

  private boolean isRevoked(Uri realm, String authid, String id) {
    return revoked.contains(realm, id) || resets.hasEnded(realm, authid, id);
  }

  private Bearer verify(Source source, String text) throws TokenException {
    Token token = verifier.verify(text, source);
    OAuthIssuer issuer = source.find(token.issuer());
    String id = token.id() == null ? token.issuer() + " " + token.expires() : token.id();
    if (issuer == null && isRevoked(source.realm.uri(), name(token, "sub"), id)) {
      throw TokenException.outdated("it was revoked");
    }
    if (issuer == null) {
      String client = token.text("client_id");
      if (client != null
          && (!isIn(source.realm, client, CLIENTS)
              || clients.covers(source.realm.uri(), client, id))) {
        throw TokenException.outdated("its client may no longer use tokens");
      }
      OwnToken own = new OwnToken(token.keyId(), id);
      return new Bearer(
          name(token, "sub"),
          Copies.ofSet(token.texts(ROLES)),
          own.credential(),
          token.expires(),
          own,
          false);
    }
    ClaimRules.checkRequired(issuer, token);
    Set<String> groups = ClaimRules.groups(issuer, ClaimRules.mappedValues(issuer, token));
    return new Bearer(
        name(token, issuer.authidClaim()),
        groups,
        id,
        verifier.sessionEnd(token),
        null,
        ClaimRules.hasGroupOverage(issuer, token));
  }

  /** Returns whether a user may log in and is in a group. */
  public static boolean isIn(Realm realm, String username, String group) {
    User user = realm.user(username);
    return user != null && realm.isEnabled(user) && user.groups().contains(group);
  }

  private static String name(Token token, String claim) throws TokenException {
    String name = token.text(claim);
    if (name == null || name.isEmpty()) {
      throw new TokenException("it has no name in the claim " + claim);
    }
    return name;
  }

  /** The realm itself, and the issuers that it trusts. */
  private final class Source implements TokenSource {

    private final Realm realm;
    private final boolean mayWait;
    private boolean lacksKeys;

    /** The issuer whose key was not found, or null. */
    private @Nullable OAuthIssuer keyless;

    Source(Realm realm, boolean mayWait) {
      this.realm = realm;
      this.mayWait = mayWait;
    }

    @Nullable OAuthIssuer find(String name) {
      for (OAuthIssuer issuer : realm.effectiveOAuth().issuers()) {
        if (issuer.name().equals(name)) {
          return issuer;
        }
      }
      return null;
    }

    @Override
    public boolean acceptsType(@Nullable String type) {
      // Other explicit types mark other kinds of token: RFC 8725, section 3.11.
      return type == null || Set.of("jwt", TYPE).contains(type.toLowerCase(Locale.ROOT));
    }

    @Override
    public boolean accepts(String name, List<String> audiences) {
      OAuthIssuer issuer = find(name);
      return issuer == null
          ? name.equals(realm.uri().text()) && audiences.contains(name)
          : audiences.stream().anyMatch(issuer.audiences()::contains);
    }

    @Override
    public String audienceClaim(String name) {
      OAuthIssuer issuer = find(name);
      return issuer == null ? OAuthIssuer.AUDIENCE : issuer.audienceClaim();
    }

    @Override
    public boolean hasOurClock(String name) {
      return find(name) == null;
    }

    @Override
    public @Nullable VerifyingKey key(String name, @Nullable String keyId, String algorithm) {
      OAuthIssuer issuer = find(name);
      if (issuer == null) {
        return keyId == null ? null : keys.verifying(realm.uri(), keyId);
      }
      if (!issuer.algorithms().contains(algorithm)) {
        return null;
      }
      lacksKeys = !mayWait && !issuers.isAtHand(issuer, keyId, algorithm);
      VerifyingKey key = lacksKeys ? null : issuers.find(issuer, keyId, algorithm);
      keyless = key == null ? issuer : null;
      return key;
    }

    @Override
    public boolean mayKnowKeyLater(@Nullable Duration age) {
      OAuthIssuer asked = keyless;
      return asked != null && issuers.mayHaveNewerKeys(asked, age);
    }
  }
}
