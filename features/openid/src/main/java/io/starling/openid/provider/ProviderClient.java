package io.starling.openid.provider;

import io.netty.handler.codec.TooLongFrameException;
import io.starling.documents.json.Json;
import io.starling.kit.http.TokenSource;
import io.starling.kit.http.Upstreams;
import io.starling.kit.secret.SecretMask;
import io.starling.openid.provider.Messages.Binding;
import io.starling.openid.provider.Messages.Metadata;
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
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Talks to one provider. An {@link IOException} is a failure that may pass, or that an operator can
 * repair. A {@link LoginRefused} is the provider's decision about one user.
 *
 * <p>Threads: safe for all, except event loops.
 */
public final class ProviderClient {

  private static final Duration METADATA_LIFETIME = Duration.ofMinutes(15);
  private static final Pattern SIGNED = Pattern.compile("[\\w-]++\\.([\\w-]++)\\.[\\w-]++");

  /** Browsers and providers refuse a logout URL with a longer ID token. */
  private static final int HINT_MAX = 16 << 10;

  /** The services that a node's clients share. */
  record Shared(
      Messages messages, ProviderHttp http, TokenVerifier verifier, InstantSource clock) {}

  /** A user who has just logged in. */
  public record User(
      @Nullable String tenant,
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

  public URI loginUrl(Binding binding, @Nullable Duration maxAge) throws IOException {
    return messages.loginUrl(
        metadata(), provider.client(), binding, maxAge, provider.parameters().authorization());
  }

  public @Nullable URI logoutUrl(URI returnUrl, @Nullable Secret idToken) throws IOException {
    return messages.logoutUrl(
        metadata(), provider.client(), idToken, provider.parameters().logoutTo(returnUrl));
  }

  /** Returns whether a callback's parameter {@code iss} is valid (RFC 9207). */
  public boolean isOwnCallback(@Nullable String issuer) throws IOException {
    return issuer == null
        ? !metadata().sendsIssuer()
        : issuer.equals(provider.issuer().name()) || provider.tenants().tenantOf(issuer) != null;
  }

  /** Returns a mask for the document's secrets and the secrets of one request. */
  public SecretMask mask(Secret... sent) {
    List<Secret> secrets = new ArrayList<>(List.of(sent));
    secrets.addAll(provider.parameters().token().values());
    secrets.removeIf(secret -> secret.reveal().length() < 8); // It would match ordinary words.
    Stream.ofNullable(provider.client().secret()).forEach(secrets::add);
    List.copyOf(secrets)
        .forEach(it -> secrets.add(Secret.of(it.reveal().toLowerCase(Locale.ROOT))));
    return SecretMask.of(secrets);
  }

  /** Redeems an authorization code. */
  public User logIn(String code, Binding binding) throws IOException, LoginRefused {
    Tokens tokens =
        request(
            messages.redeem(
                metadata(), provider.client(), code, binding, provider.parameters().token()),
            http.timeout(),
            ProviderError::refusesUser,
            Secret.of(code),
            binding.codeVerifier());
    Secret idToken = tokens.id();
    if (idToken == null) {
      throw new IOException("its token endpoint sent no ID token");
    }
    Token id = verify(idToken);
    if (!binding.nonce().equals(id.claim("nonce"))) {
      throw new LoginRefused("the ID token belongs to another login attempt");
    }
    String subject = Objects.requireNonNull(id.subject());
    UserClaims claims = new UserClaims(provider, id.claims());
    collect(claims, tokens, id.issuer(), subject, true);
    return new User(
        provider.tenants().tenantOf(id.issuer()),
        subject,
        id.text("sid"),
        Objects.requireNonNullElse(claims.name(), subject),
        authenticated(id),
        grant(tokens.refresh(), idToken, claims, tokens.lifetime()));
  }

  /** Redeems a refresh token. The provider may refuse that token from then on. */
  public Tokens refresh(Secret refreshToken) throws IOException, LoginRefused {
    Map<String, Secret> extra = provider.parameters().refresh(provider.client().scopes());
    return request(
        messages.refresh(metadata(), provider.client(), refreshToken, extra),
        http.refreshTimeout(),
        ProviderError::refusesRefresh,
        refreshToken);
  }

  /** Returns the grant that follows from the response to a refresh. */
  public Grant renew(Grant before, Tokens tokens, @Nullable String tenant, String subject)
      throws IOException, LoginRefused {
    String issuer = provider.tenants().issuerOf(tenant);
    Secret idToken = tokens.id();
    Token id = idToken == null ? null : verify(idToken);
    if (id != null && !(subject.equals(id.subject()) && issuer.equals(id.issuer()))) {
      throw new LoginRefused("the new ID token belongs to another user");
    }
    UserClaims claims = new UserClaims(provider, id == null ? Map.of() : id.claims());
    if (id == null) {
      claims.inherit(before, metadata().userInfo() != null);
    }
    collect(claims, tokens, issuer, subject, false);
    return grant(
        tokens.refresh() == null ? before.refreshToken() : tokens.refresh(),
        idToken == null ? before.idToken() : idToken,
        claims,
        tokens.lifetime());
  }

  /** An ID token is stored only if a logout will send it. */
  private Grant grant(
      @Nullable Secret refreshToken, @Nullable Secret idToken, UserClaims claims, Duration lifetime)
      throws LoginRefused {
    boolean isHint =
        provider.logout() == ProviderSettings.Logout.WITH_ID_TOKEN
            && idToken != null
            && idToken.reveal().length() <= HINT_MAX;
    return Grant.of(
        refreshToken,
        isHint ? idToken : null,
        claims.mappedValues(),
        claims.idTokenRules(),
        clock.instant(),
        lifetime);
  }

  public void revoke(Secret refreshToken) throws IOException {
    Messages.Post request = messages.revoke(metadata(), provider.client(), refreshToken);
    if (request != null) {
      Upstreams.Response _ = http.post(request, http.timeout());
    }
  }

  public Token verifyLogout(String token) throws TokenException {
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
    Endpoints endpoints = provider.endpoints();
    Metadata found = endpoints.applyTo(endpoints.needDiscovery() ? discoveryDocument() : Map.of());
    URI _ = http.checked(found.authorization());
    URI _ = http.checked(found.token());
    URI endSession = found.endSession();
    URI _ = endSession == null ? null : http.checked(endSession);
    return found;
  }

  private Map<?, ?> discoveryDocument() throws IOException {
    String base = provider.tenants().authority().replaceFirst("/$", "");
    Map<?, ?> document = object(http.fetch(URI.create(base + "/.well-known/openid-configuration")));
    if (!(document.get("issuer") instanceof String issuer)) {
      throw new IOException("its discovery document is not valid OpenID metadata");
    }
    if (!issuer.equals(provider.issuer().name())) {
      throw new IOException(
          "its discovery document names a different issuer; set issuer to exactly "
              + ProviderError.quote(issuer, mask())
              + (issuer.contains(Tenants.PLACEHOLDER) ? ", and set allowed_tenants" : ""));
    }
    return document;
  }

  private Tokens request(
      Messages.Post request,
      Duration timeout,
      BiPredicate<ProviderError, Integer> isRefusal,
      Secret... sent)
      throws IOException, LoginRefused {
    Upstreams.Response response;
    try {
      response = http.post(request, timeout);
    } catch (IOException failure) {
      refuseIfTooLarge(failure);
      throw failure;
    }
    Tokens tokens = Tokens.in(response);
    if (tokens != null) {
      return tokens;
    }
    ProviderError error = ProviderError.of(TokenSource.fieldsOf(response), mask(sent));
    if (isRefusal.test(error, response.status())) {
      throw new LoginRefused("the provider does not accept the login any longer", error.suffix());
    }
    throw new IOException(
        "its token endpoint sent no token, with status " + response.status() + error.suffix());
  }

  /** The size of a response depends on the user's groups, so it says nothing about other users. */
  private static void refuseIfTooLarge(IOException failure) throws LoginRefused {
    if (failure.getCause() instanceof TooLongFrameException) {
      throw new LoginRefused(
          "the provider's response for this user is larger than "
              + (ProviderHttp.RESPONSE_MAX >> 10)
              + " KiB; let it send fewer groups");
    }
  }

  /** An invalid ID token is a fault of the provider or of the configuration, not of the user. */
  private Token verify(Secret idToken) throws IOException, LoginRefused {
    try {
      return signed.id(idToken);
    } catch (TokenException refusal) {
      throw new IOException(
          "its ID token is refused: " + ProviderError.quote(refusal.why(), mask()), refusal);
    }
  }

  /**
   * Adds the claims of the access token, and the user info if a claim is still missing. A login
   * also finds out whether the user info repeats the ID token's claims, so that a refresh without
   * an ID token notices their loss.
   */
  private void collect(
      UserClaims claims, Tokens tokens, String issuer, String subject, boolean isLogin)
      throws IOException, LoginRefused {
    try {
      claims.add(signed.accessClaims(tokens.access(), issuer, subject));
    } catch (TokenException undecided) {
      if (!claims.decideAccess()) {
        throw new IOException("its keys cannot be fetched", undecided);
      }
    }
    URI url = metadata().userInfo();
    boolean wantsMore =
        isLogin
            && (claims.name() == null
                || (tokens.refresh() != null && !claims.idTokenRules().isEmpty()));
    try {
      if (url != null && (!claims.decideAccess() || wantsMore)) {
        claims.add(userInfo(url, tokens.access(), subject));
      }
    } catch (IOException failure) {
      if (!claims.decideAccess()) {
        refuseIfTooLarge(failure);
        throw failure;
      }
    }
  }

  private Map<?, ?> userInfo(URI url, Secret accessToken, String subject) throws IOException {
    Upstreams.Response response = http.get(url, accessToken);
    if (response.status() == 401 || response.status() == 403) {
      return Map.of(); // The access token is meant for another API.
    }
    Map<?, ?> claims = object(new String(response.body(), StandardCharsets.UTF_8));
    if (response.status() == 200 && subject.equals(claims.get("sub"))) {
      return claims;
    }
    throw new IOException(
        "its UserInfo endpoint returned no valid claims for the user, with status "
            + response.status());
  }

  /**
   * Returns a response's JSON object, or an empty one. If the object is signed, the signature is
   * ignored: the connection authenticates the provider, as it does for an unsigned object.
   */
  private static Map<?, ?> object(String body) {
    try {
      Matcher jwt = SIGNED.matcher(body.strip());
      String json =
          jwt.matches()
              ? new String(Base64.getUrlDecoder().decode(jwt.group(1)), StandardCharsets.UTF_8)
              : body;
      return Json.read(json) instanceof Map<?, ?> object ? object : Map.of();
    } catch (IllegalArgumentException malformed) {
      return Map.of();
    }
  }

  /** A time in the future counts as now, so that it cannot keep a login recent. */
  private @Nullable Instant authenticated(Token id) {
    return id.claim("auth_time") instanceof Number seconds
        ? Instant.ofEpochSecond(
            Math.clamp(seconds.longValue(), 0, clock.instant().getEpochSecond()))
        : null;
  }
}
