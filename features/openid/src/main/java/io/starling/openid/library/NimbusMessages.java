package io.starling.openid.library;

import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTParser;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.RefreshTokenGrant;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenErrorResponse;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenRevocationRequest;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.token.RefreshToken;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.LogoutRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.Prompt;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import io.starling.openid.Messages;
import io.starling.settings.Secret;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Implements the messages with the Nimbus OAuth 2.0 SDK. */
public final class NimbusMessages implements Messages {

  /** Called by {@link java.util.ServiceLoader}. */
  public NimbusMessages() {}

  @Override
  public Metadata metadata(String json) throws IOException {
    OIDCProviderMetadata parsed;
    try {
      parsed = OIDCProviderMetadata.parse(json);
    } catch (ParseException | IllegalArgumentException malformed) {
      throw new IOException("its discovery document is not valid OpenID metadata");
    }
    if (parsed.getAuthorizationEndpointURI() == null || parsed.getTokenEndpointURI() == null) {
      throw new IOException("its discovery document lacks an authorization or a token endpoint");
    }
    List<ClientAuthenticationMethod> methods = parsed.getTokenEndpointAuthMethods();
    return new Metadata(
        parsed.getIssuer().getValue(),
        parsed.getAuthorizationEndpointURI(),
        parsed.getTokenEndpointURI(),
        parsed.getUserInfoEndpointURI(),
        parsed.getEndSessionEndpointURI(),
        parsed.getRevocationEndpointURI(),
        parsed.supportsAuthorizationResponseIssuerParam(),
        methods == null || methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC));
  }

  @Override
  public URI loginUrl(
      Metadata provider, Client client, Binding binding, @Nullable Duration maxAge) {
    String prompt = client.prompt();
    return new AuthenticationRequest.Builder(
            ResponseType.CODE,
            new Scope(client.scopes().toArray(String[]::new)),
            new ClientID(client.id()),
            client.redirectUri())
        .endpointURI(provider.authorization())
        .state(new State(binding.state()))
        .nonce(new Nonce(binding.nonce()))
        .codeChallenge(verifier(binding), CodeChallengeMethod.S256)
        .maxAge(maxAge == null ? -1 : Math.toIntExact(maxAge.toSeconds()))
        .prompt(prompt == null ? null : new Prompt(prompt))
        .build()
        .toURI();
  }

  @Override
  public @Nullable URI logoutUrl(
      Metadata provider, Client client, URI returnUrl, @Nullable Secret idToken)
      throws IOException {
    URI endpoint = provider.endSession();
    if (endpoint == null) {
      return null;
    }
    try {
      JWT hint = idToken == null ? null : JWTParser.parse(idToken.reveal());
      return new LogoutRequest(
              endpoint, hint, null, new ClientID(client.id()), returnUrl, null, null)
          .toURI();
    } catch (java.text.ParseException _) {
      throw new IOException("its ID token is malformed");
    }
  }

  @Override
  public Post redeem(Metadata provider, Client client, String code, Binding binding) {
    return tokenRequest(
        provider,
        client,
        new AuthorizationCodeGrant(
            new AuthorizationCode(code), client.redirectUri(), verifier(binding)));
  }

  @Override
  public Post refresh(Metadata provider, Client client, Secret refreshToken) {
    return tokenRequest(
        provider, client, new RefreshTokenGrant(new RefreshToken(refreshToken.reveal())));
  }

  @Override
  public @Nullable Post revoke(Metadata provider, Client client, Secret refreshToken) {
    URI endpoint = provider.revocation();
    if (endpoint == null) {
      return null;
    }
    RefreshToken token = new RefreshToken(refreshToken.reveal());
    ClientAuthentication login = login(provider, client);
    TokenRevocationRequest request =
        login == null
            ? new TokenRevocationRequest(endpoint, new ClientID(client.id()), token)
            : new TokenRevocationRequest(endpoint, login, token);
    return post(endpoint, request.toHTTPRequest());
  }

  @Override
  public TokenResult tokens(int status, String body) throws IOException {
    try {
      HTTPResponse response = new HTTPResponse(status);
      response.setContentType("application/json");
      response.setBody(body);
      if (status != HTTPResponse.SC_OK) {
        return new TokenError(
            Objects.requireNonNullElse(
                TokenErrorResponse.parse(response).getErrorObject().getCode(), ""));
      }
      OIDCTokens tokens = OIDCTokenResponse.parse(response).getOIDCTokens();
      long seconds = tokens.getAccessToken().getLifetime();
      return new Tokens(
          Secret.of(tokens.getAccessToken().getValue()),
          tokens.getRefreshToken() == null ? null : Secret.of(tokens.getRefreshToken().getValue()),
          tokens.getIDTokenString() == null ? null : Secret.of(tokens.getIDTokenString()),
          seconds > 0 ? Duration.ofSeconds(Math.min(seconds, Integer.MAX_VALUE)) : null);
    } catch (ParseException | IllegalArgumentException malformed) {
      throw new IOException("its token endpoint sent a malformed response with status " + status);
    }
  }

  private static CodeVerifier verifier(Binding binding) {
    return new CodeVerifier(binding.codeVerifier().reveal());
  }

  private static Post tokenRequest(Metadata provider, Client client, AuthorizationGrant grant) {
    ClientAuthentication login = login(provider, client);
    TokenRequest.Builder request =
        login == null
            ? new TokenRequest.Builder(provider.token(), new ClientID(client.id()), grant)
            : new TokenRequest.Builder(provider.token(), login, grant);
    return post(provider.token(), request.build().toHTTPRequest());
  }

  private static @Nullable ClientAuthentication login(Metadata provider, Client client) {
    Secret secret = client.secret();
    if (secret == null) {
      return null;
    }
    ClientID id = new ClientID(client.id());
    var value = new com.nimbusds.oauth2.sdk.auth.Secret(secret.reveal());
    return provider.acceptsBasic()
        ? new ClientSecretBasic(id, value)
        : new ClientSecretPost(id, value);
  }

  private static Post post(URI url, HTTPRequest request) {
    return new Post(url, request.getHeaderMap(), Secret.of(request.getBody()));
  }
}
