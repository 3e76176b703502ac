package io.starling.openid.provider;

import io.starling.settings.Secret;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes the requests of OpenID Connect, without any I/O. The implementation is loaded from {@code
 * lib/oauth2}. Each {@code extra} has parameters to add to the standard ones.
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
   * The fields of a provider's discovery document.
   *
   * @param sendsIssuer whether callbacks have the parameter {@code iss} (RFC 9207)
   * @param acceptsBasic false if the client's secret must be in a request's body
   */
  record Metadata(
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

  /**
   * Returns the address at which a browser logs in.
   *
   * @param maxAge how long ago the user may have authenticated at the provider; null for any time
   */
  URI loginUrl(
      Metadata provider,
      Client client,
      Binding binding,
      @Nullable Duration maxAge,
      Map<String, String> extra);

  /**
   * Returns the address at which a browser logs out, or null if the provider has none.
   *
   * @param idToken the {@code id_token_hint}, or null
   */
  @Nullable URI logoutUrl(
      Metadata provider, Client client, @Nullable Secret idToken, Map<String, String> extra)
      throws IOException;

  /** Returns the request that redeems an authorization code. */
  Post redeem(
      Metadata provider, Client client, String code, Binding binding, Map<String, Secret> extra);

  /** Returns the request that redeems a refresh token. */
  Post refresh(Metadata provider, Client client, Secret refreshToken, Map<String, Secret> extra);

  /** Returns the request that revokes a refresh token, or null if the provider has none. */
  @Nullable Post revoke(Metadata provider, Client client, Secret refreshToken);
}
