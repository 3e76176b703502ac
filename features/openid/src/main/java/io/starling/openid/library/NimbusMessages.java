package io.starling.openid.library;

import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTParser;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.RefreshTokenGrant;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenRevocationRequest;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.token.RefreshToken;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.LogoutRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.Prompt;
import io.starling.openid.provider.Messages;
import io.starling.settings.Secret;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Implements the messages with the Nimbus OAuth 2.0 SDK. */
public final class NimbusMessages implements Messages {

  /** Called by {@link java.util.ServiceLoader}. */
  public NimbusMessages() {}

  @Override
  public URI loginUrl(
      Metadata provider,
      Client client,
      Binding binding,
      @Nullable Duration maxAge,
      Map<String, String> extra) {
    String prompt = client.prompt();
    AuthenticationRequest.Builder request =
        new AuthenticationRequest.Builder(
                ResponseType.CODE,
                new Scope(client.scopes().toArray(String[]::new)),
                new ClientID(client.id()),
                client.redirectUri())
            .endpointURI(provider.authorization())
            .state(new State(binding.state()))
            .nonce(new Nonce(binding.nonce()))
            .codeChallenge(verifier(binding), CodeChallengeMethod.S256)
            .maxAge(maxAge == null ? -1 : Math.toIntExact(maxAge.toSeconds()))
            .prompt(prompt == null ? null : new Prompt(prompt));
    extra.forEach(request::customParameter);
    return request.build().toURI();
  }

  @Override
  public @Nullable URI logoutUrl(
      Metadata provider, Client client, @Nullable Secret idToken, Map<String, String> extra)
      throws IOException {
    URI endpoint = provider.endSession();
    if (endpoint == null) {
      return null;
    }
    try {
      JWT hint = idToken == null ? null : JWTParser.parse(idToken.reveal());
      URI standard =
          new LogoutRequest(endpoint, hint, null, new ClientID(client.id()), null, null, null)
              .toURI();
      Map<String, List<String>> query = new LinkedHashMap<>();
      extra.forEach((name, value) -> query.put(name, List.of(value)));
      return URI.create(standard + "&" + URLUtils.serializeParameters(query));
    } catch (java.text.ParseException _) {
      throw new IOException("its ID token is malformed");
    }
  }

  @Override
  public Post redeem(
      Metadata provider, Client client, String code, Binding binding, Map<String, Secret> extra) {
    return tokenRequest(
        provider,
        client,
        new AuthorizationCodeGrant(
            new AuthorizationCode(code), client.redirectUri(), verifier(binding)),
        extra);
  }

  @Override
  public Post refresh(
      Metadata provider, Client client, Secret refreshToken, Map<String, Secret> extra) {
    return tokenRequest(
        provider, client, new RefreshTokenGrant(new RefreshToken(refreshToken.reveal())), extra);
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

  private static CodeVerifier verifier(Binding binding) {
    return new CodeVerifier(binding.codeVerifier().reveal());
  }

  private static Post tokenRequest(
      Metadata provider, Client client, AuthorizationGrant grant, Map<String, Secret> extra) {
    ClientAuthentication login = login(provider, client);
    TokenRequest.Builder request =
        login == null
            ? new TokenRequest.Builder(provider.token(), new ClientID(client.id()), grant)
            : new TokenRequest.Builder(provider.token(), login, grant);
    extra.forEach((name, value) -> request.customParameter(name, value.reveal()));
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
