package io.starling.openid;

import io.starling.settings.Secret;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes and parses the messages of OpenID Connect, without any I/O. The implementation is loaded
 * from {@code lib/oauth2}. Its exceptions never quote a response, which can contain tokens.
 */
public interface Messages {

  /**
   * The router's registration at a provider.
   *
   * @param secret null for a public client
   * @param prompt what the provider must ask the user at each login, or null
   */
  record Client(
      String id,
      @Nullable Secret secret,
      URI redirectUri,
      List<String> scopes,
      @Nullable String prompt) {}

  /**
   * What a provider's discovery document says.
   *
   * @param sendsIssuer whether callbacks have the parameter {@code iss} (RFC 9207)
   * @param acceptsBasic false if the client's secret must be in a request's body
   */
  record Metadata(
      String issuer,
      URI authorization,
      URI token,
      @Nullable URI userInfo,
      @Nullable URI endSession,
      @Nullable URI revocation,
      boolean sendsIssuer,
      boolean acceptsBasic) {}

  /** The values that bind a callback and its tokens to one login attempt. */
  record Binding(String state, String nonce, Secret codeVerifier) {}

  /** A POST request with a form. */
  record Post(URI url, Map<String, List<String>> headers, Secret body) {}

  /** The response of a token endpoint. */
  sealed interface TokenResult {}

  /** A successful response. The lifetime is the access token's, and null if it is not stated. */
  record Tokens(
      Secret access, @Nullable Secret refresh, @Nullable Secret id, @Nullable Duration lifetime)
      implements TokenResult {}

  /** An error response. The code, such as {@code invalid_grant}, is empty if there is none. */
  record TokenError(String code) implements TokenResult {}

  /** Parses a discovery document. */
  Metadata metadata(String json) throws IOException;

  /**
   * Returns the address at which a browser logs in.
   *
   * @param maxAge how long ago the user may have authenticated at the provider; null for any time
   */
  URI loginUrl(Metadata provider, Client client, Binding binding, @Nullable Duration maxAge);

  /**
   * Returns the address at which a browser logs out, or null if the provider has none.
   *
   * @param idToken the {@code id_token_hint}, or null
   */
  @Nullable URI logoutUrl(Metadata provider, Client client, URI returnUrl, @Nullable Secret idToken)
      throws IOException;

  /** Returns the request that redeems an authorization code. */
  Post redeem(Metadata provider, Client client, String code, Binding binding);

  /** Returns the request that redeems a refresh token. */
  Post refresh(Metadata provider, Client client, Secret refreshToken);

  /** Returns the request that revokes a refresh token, or null if the provider has none. */
  @Nullable Post revoke(Metadata provider, Client client, Secret refreshToken);

  /** Parses the response of a token endpoint. */
  TokenResult tokens(int status, String body) throws IOException;
}
