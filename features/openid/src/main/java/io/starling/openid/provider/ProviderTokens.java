package io.starling.openid.provider;

import io.starling.security.model.OAuthIssuer;
import io.starling.security.oauth.AccessTokens;
import io.starling.security.oauth.Issuers;
import io.starling.security.token.Token;
import io.starling.security.token.TokenException;
import io.starling.security.token.TokenSource;
import io.starling.security.token.TokenVerifier;
import io.starling.security.token.VerifyingKey;
import io.starling.settings.Secret;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the tokens that one provider has signed.
 *
 * <p>Threads: safe for all, except event loops, because it may fetch keys.
 */
record ProviderTokens(ProviderSettings provider, Issuers keys, TokenVerifier verifier) {

  private static final String LOGOUT_EVENT = "http://schemas.openid.net/event/backchannel-logout";
  private static final String LOGOUT_TYPE = "logout+jwt";
  private static final String UNTYPED = "";
  private static final int SUBJECT_MAX = 255;
  private static final int SESSION_ID_MAX = 4_096;

  /**
   * Verifies an ID token, except for its nonce (OpenID Connect Core with errata set 2, section
   * 3.1.3.7). Further audiences are trusted: the token comes only from the token endpoint, so none
   * of them can present it here.
   */
  Token id(Secret text) throws TokenException, LoginRefused {
    Expected expected = new Expected(Set.of(UNTYPED, "jwt"), this::isForThisClient);
    Token token;
    try {
      token = verifier.verify(text.reveal(), expected);
    } catch (TokenException refusal) {
      if (expected.tenant != null && !provider.tenants().allows(expected.tenant)) {
        throw new LoginRefused("the tenant " + expected.tenant + " is not in allowed_tenants");
      }
      throw refusal;
    }
    if (expected.tenant != null && !expected.tenant.equals(token.claim("tid"))) {
      throw new TokenException("its tid claim does not match its issuer");
    }
    Object party = token.claim("azp");
    if (party != null && !party.equals(provider.client().id())) {
      throw new TokenException("it was issued to another client");
    }
    String subject = token.subject();
    if (subject == null || subject.isEmpty() || subject.length() > SUBJECT_MAX) {
      throw new TokenException("it has no valid sub claim");
    }
    if (token.claim("sid") instanceof String session && session.length() > SESSION_ID_MAX) {
      throw new TokenException("its sid claim is longer than " + SESSION_ID_MAX + " characters");
    }
    return token;
  }

  /** Returns the claims of a signed access token; none for any other access token. */
  Map<String, Object> accessClaims(Secret text, String issuer, String subject)
      throws TokenException {
    try {
      Token token =
          verifier.verify(
              text.reveal(), new Expected(Set.of(UNTYPED, "jwt", AccessTokens.TYPE), _ -> true));
      return subject.equals(token.subject()) && issuer.equals(token.issuer())
          ? token.claims()
          : Map.of();
    } catch (TokenException unreadable) {
      if (unreadable.isUndecided()) {
        throw unreadable;
      }
      return Map.of();
    }
  }

  /** Verifies a logout token (OpenID Connect Back-Channel Logout, section 2.6). */
  Token logout(String text) throws TokenException {
    Set<String> types =
        provider.hasStrictLogoutTokens()
            ? Set.of(LOGOUT_TYPE)
            : Set.of(UNTYPED, "jwt", LOGOUT_TYPE);
    Token token = verifier.verify(text, new Expected(types, this::isForThisClient));
    if (!(token.claim("events") instanceof Map<?, ?> events
            && events.get(LOGOUT_EVENT) instanceof Map)
        || token.claim("nonce") != null) {
      throw new TokenException("it is not a logout token");
    }
    if (token.subject() == null && token.text("sid") == null) {
      throw new TokenException("it has neither a sub nor a sid claim");
    }
    return token;
  }

  private boolean isForThisClient(List<String> audiences) {
    return audiences.contains(provider.client().id());
  }

  /** The expectations for one token. */
  private final class Expected implements TokenSource {

    private final Set<String> types;
    private final Predicate<List<String>> audience;

    /** The tenant that the token claims to be from. */
    private @Nullable String tenant;

    Expected(Set<String> types, Predicate<List<String>> audience) {
      this.types = types;
      this.audience = audience;
    }

    @Override
    public boolean acceptsType(@Nullable String type) {
      return types.contains(type == null ? UNTYPED : type.toLowerCase(Locale.ROOT));
    }

    @Override
    public boolean accepts(String issuer, List<String> audiences) {
      tenant = provider.tenants().tenantOf(issuer);
      return provider.tenants().allowsIssuer(issuer) && audience.test(audiences);
    }

    @Override
    public int lengthMax() {
      return ProviderHttp.RESPONSE_MAX;
    }

    private OAuthIssuer signer() {
      return provider.issuer().withName(provider.tenants().issuerOf(tenant));
    }

    @Override
    public @Nullable VerifyingKey key(String issuer, @Nullable String keyId, String algorithm) {
      return provider.issuer().algorithms().contains(algorithm)
          ? keys.find(signer(), keyId, algorithm)
          : null;
    }

    @Override
    public boolean mayKnowKeyLater(@Nullable Duration age) {
      return keys.mayHaveNewerKeys(signer(), age);
    }
  }
}
