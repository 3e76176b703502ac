package io.starling.openid;

import io.starling.documents.json.Json;
import io.starling.kit.http.Upstreams;
import io.starling.kit.secret.SecretMask;
import io.starling.openid.Messages.Binding;
import io.starling.openid.Messages.Metadata;
import io.starling.openid.Messages.Tokens;
import io.starling.security.model.OAuthIssuer;
import io.starling.security.oauth.ClaimRules;
import io.starling.security.token.Token;
import io.starling.security.token.TokenException;
import io.starling.security.token.TokenVerifier;
import io.starling.settings.Secret;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Talks to one provider. An {@link IOException} is a failure that may pass, or that an operator can
 * repair. A {@link LoginRefused} is the provider's decision about one user.
 *
 * <p>Threads: safe for all, except event loops.
 */
final class ProviderClient {

  /** The lifetime of an access token whose provider states none. */
  private static final Duration DEFAULT_LIFETIME = Duration.ofMinutes(5);

  private static final Duration METADATA_LIFETIME = Duration.ofMinutes(15);
  private static final List<String> NAME_CLAIMS = List.of("preferred_username", "email", "name");
  private static final int NAME_MAX = 256;

  /** What all clients of a node share. */
  record Shared(
      Messages messages, ProviderHttp http, TokenVerifier verifier, InstantSource clock) {}

  /** A user who has just logged in. */
  record User(
      String subject,
      @Nullable String sessionId,
      String name,
      @Nullable Instant authenticated,
      Grant grant) {}

  private final ProviderSettings provider;
  private final Messages messages;
  private final ProviderHttp http;
  private final ProviderTokens signed;
  private final InstantSource clock;
  private volatile @Nullable Metadata metadata;
  private volatile Instant metadataDue = Instant.MIN;

  ProviderClient(ProviderSettings provider, Shared shared) {
    this.provider = provider;
    this.messages = shared.messages;
    this.http = shared.http;
    this.signed = new ProviderTokens(provider, http.keys(), shared.verifier);
    this.clock = shared.clock;
  }

  URI loginUrl(Binding binding, @Nullable Duration maxAge) throws IOException {
    return messages.loginUrl(metadata(), provider.client(), binding, maxAge);
  }

  @Nullable URI logoutUrl(URI returnUrl, @Nullable Secret idToken) throws IOException {
    return messages.logoutUrl(metadata(), provider.client(), returnUrl, idToken);
  }

  /** Returns whether a callback's parameter {@code iss} is as it must be (RFC 9207). */
  boolean isOwnCallback(@Nullable String issuer) throws IOException {
    return issuer == null ? !metadata().sendsIssuer() : issuer.equals(provider.issuer().name());
  }

  /** Redeems an authorization code. */
  User logIn(String code, Binding binding) throws IOException, LoginRefused {
    Tokens tokens = request(messages.redeem(metadata(), provider.client(), code, binding));
    Secret idToken = tokens.id();
    if (idToken == null) {
      throw new IOException("its token endpoint sent no ID token");
    }
    Token id = verify(idToken);
    if (!binding.nonce().equals(id.claim("nonce"))) {
      throw new LoginRefused("the ID token belongs to another login attempt");
    }
    String subject = Objects.requireNonNull(id.subject());
    Token claims =
        claims(tokens, subject, id.claims(), known -> hasRules(known) && name(known) != null);
    return new User(
        subject,
        id.text("sid"),
        Objects.requireNonNullElse(name(claims), subject),
        authenticated(id),
        Grant.of(
            tokens.refresh(),
            hint(idToken),
            claimValues(claims),
            clock.instant(),
            lifetime(tokens)));
  }

  /** Redeems a refresh token. The provider may refuse that token from then on. */
  Tokens refresh(Secret refreshToken) throws IOException, LoginRefused {
    return request(messages.refresh(metadata(), provider.client(), refreshToken));
  }

  /** Returns the grant that follows from the response to a refresh. */
  Grant renew(Grant before, Tokens tokens, String subject) throws IOException, LoginRefused {
    Secret idToken = tokens.id();
    Token id = idToken == null ? null : verify(idToken);
    if (id != null && !subject.equals(id.subject())) {
      throw new LoginRefused("the new ID token belongs to another user");
    }
    Token claims = claims(tokens, subject, id == null ? Map.of() : id.claims(), this::hasRules);
    // Without an ID token or user info, a missing claim does not mean that the user has lost it.
    boolean isComplete = id != null || metadata().userInfo() != null || hasRules(claims);
    return Grant.of(
        tokens.refresh() == null ? before.refreshToken() : tokens.refresh(),
        hint(idToken == null ? before.idToken() : idToken),
        isComplete ? claimValues(claims) : before.claimValues(),
        clock.instant(),
        lifetime(tokens));
  }

  /** An ID token is stored only if a logout will need it. */
  private @Nullable Secret hint(@Nullable Secret idToken) {
    return provider.logout() == ProviderSettings.Logout.WITH_ID_TOKEN ? idToken : null;
  }

  void revoke(Secret refreshToken) throws IOException {
    Messages.Post request = messages.revoke(metadata(), provider.client(), refreshToken);
    if (request != null) {
      Upstreams.Response _ = http.post(request);
    }
  }

  Token verifyLogout(String token) throws TokenException {
    return signed.logout(token);
  }

  /** Returns the discovery document. A cached one is used while the provider is unreachable. */
  private Metadata metadata() throws IOException {
    Metadata cached = metadata;
    if (cached != null && clock.instant().isBefore(metadataDue)) {
      return cached;
    }
    metadataDue = clock.instant().plus(METADATA_LIFETIME);
    try {
      Metadata fetched = discover();
      metadata = fetched;
      return fetched;
    } catch (IOException failure) {
      if (cached == null) {
        throw failure;
      }
      return cached;
    }
  }

  private Metadata discover() throws IOException {
    String issuer = provider.issuer().name();
    Metadata found =
        messages.metadata(
            http.fetch(
                URI.create(issuer.replaceFirst("/$", "") + "/.well-known/openid-configuration")));
    if (!found.issuer().equals(issuer)) {
      throw new IOException(
          "its discovery document names a different issuer; set issuer to exactly that value,"
              + " including any trailing slash");
    }
    URI _ = http.checked(found.authorization());
    URI _ = http.checked(found.token());
    URI endSession = found.endSession();
    URI _ = endSession == null ? null : http.checked(endSession);
    return found;
  }

  private Tokens request(Messages.Post request) throws IOException, LoginRefused {
    Upstreams.Response response = http.post(request);
    return switch (messages.tokens(response.status(), text(response))) {
      case Tokens tokens -> tokens;
      case Messages.TokenError(String code)
          when code.equals("invalid_grant") && response.status() < 500 ->
          throw new LoginRefused("the provider does not accept the login any longer");
      case Messages.TokenError(String code) ->
          // Only a standard form of code is quoted, because an error can echo a secret.
          throw new IOException(
              "its token endpoint responded with status "
                  + response.status()
                  + (code.matches("(invalid|unauthorized|unsupported)_[a-z_]{1,12}")
                      ? " and " + code
                      : ""));
    };
  }

  /** An invalid ID token is a fault of the provider or of the configuration, not of the user. */
  private Token verify(Secret idToken) throws IOException {
    try {
      return signed.id(idToken);
    } catch (TokenException refusal) {
      throw new IOException("its ID token is refused: " + hideSecret(refusal.why()), refusal);
    }
  }

  private String hideSecret(String text) {
    Secret secret = provider.client().secret();
    return secret == null ? text : SecretMask.of(List.of(secret)).hide(text);
  }

  /** Collects claims from the ID token, the access token and the user info, until they suffice. */
  private Token claims(
      Tokens tokens, String subject, Map<String, Object> ofIdToken, Predicate<Token> suffice)
      throws IOException {
    Map<String, Object> all = new HashMap<>(ofIdToken);
    Token claims = new Token(provider.issuer().name(), subject, null, "", clock.instant(), all);
    try {
      if (!suffice.test(claims)) {
        signed.accessClaims(tokens.access(), subject).forEach(all::putIfAbsent);
      }
    } catch (TokenException undecided) {
      throw new IOException("its keys cannot be fetched", undecided);
    }
    URI userInfo = metadata().userInfo();
    if (userInfo != null && !suffice.test(claims)) {
      userInfo(userInfo, tokens.access(), subject)
          .forEach((name, value) -> all.putIfAbsent(String.valueOf(name), value));
    }
    return claims;
  }

  private Map<?, ?> userInfo(URI url, Secret accessToken, String subject) throws IOException {
    Upstreams.Response response = http.get(url, accessToken);
    if (response.status() == 401 || response.status() == 403) {
      return Map.of(); // The access token is meant for another API.
    }
    try {
      if (response.status() == 200
          && Json.read(text(response)) instanceof Map<?, ?> claims
          && subject.equals(claims.get("sub"))) {
        return claims;
      }
    } catch (IllegalArgumentException malformed) {
      // Reported like any other unusable response.
    }
    throw new IOException(
        "its UserInfo endpoint returned no valid claims for the user, with status "
            + response.status());
  }

  /** Returns whether all claims are present that decide about access. */
  private boolean hasRules(Token claims) {
    OAuthIssuer issuer = provider.issuer();
    return Stream.concat(
            Stream.ofNullable(issuer.groupsClaim()), issuer.requiredClaims().keySet().stream())
        .allMatch(name -> claims.claim(name) != null);
  }

  private List<String> claimValues(Token claims) throws LoginRefused {
    try {
      ClaimRules.checkRequired(provider.issuer(), claims);
    } catch (TokenException refusal) {
      throw new LoginRefused("the account is not allowed here: " + refusal.why());
    }
    return ClaimRules.mappedValues(provider.issuer(), claims);
  }

  private @Nullable String name(Token claims) {
    String chosen = provider.nameClaim();
    return (chosen == null ? NAME_CLAIMS : List.of(chosen))
        .stream()
            .map(claims::text)
            .filter(name -> name != null && !name.isBlank() && name.length() <= NAME_MAX)
            .findFirst()
            .orElse(null);
  }

  /** A time in the future counts as now, so that it cannot keep a login recent. */
  private @Nullable Instant authenticated(Token id) {
    return id.claim("auth_time") instanceof Number seconds
        ? Instant.ofEpochSecond(
            Math.clamp(seconds.longValue(), 0, clock.instant().getEpochSecond()))
        : null;
  }

  private static Duration lifetime(Tokens tokens) {
    return Objects.requireNonNullElse(tokens.lifetime(), DEFAULT_LIFETIME);
  }

  private static String text(Upstreams.Response response) {
    return new String(response.body(), StandardCharsets.UTF_8);
  }
}
