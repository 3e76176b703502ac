package io.starling.connectors.library;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.util.X509CertUtils;
import com.nimbusds.oauth2.sdk.ClientCredentialsGrant;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.JWTAuthenticationClaimsSet;
import com.nimbusds.oauth2.sdk.auth.PrivateKeyJWT;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.id.Audience;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.JWTID;
import io.starling.connectors.oauth.OAuthClient;
import io.starling.connectors.oauth.TokenMessages;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;

/** Token requests from the Nimbus OAuth 2.0 SDK, whose own HTTP client is never used. */
public final class NimbusMessages implements TokenMessages {

  /** Called by {@link java.util.ServiceLoader}. */
  public NimbusMessages() {}

  @Override
  public Request request(OAuthClient client) {
    TokenRequest.Builder builder =
        new TokenRequest.Builder(
            client.tokenUrl(), authentication(client), new ClientCredentialsGrant());
    String scope = client.scope();
    if (scope != null && !scope.isBlank()) {
      builder.scope(new Scope(scope.strip().split(" +"))); // Scope.parse would split at commas too.
    }
    client
        .parameters()
        .forEach((name, values) -> builder.customParameter(name, values.toArray(String[]::new)));
    HTTPRequest request = builder.build().toHTTPRequest();
    return new Request(request.getHeaderMap(), request.getBody());
  }

  private static ClientAuthentication authentication(OAuthClient client) {
    ClientID id = new ClientID(client.id());
    return switch (client.proof()) {
      case OAuthClient.SecretInHeader proof ->
          new ClientSecretBasic(id, new Secret(proof.secret().reveal()));
      case OAuthClient.SecretInBody proof ->
          new ClientSecretPost(id, new Secret(proof.secret().reveal()));
      case OAuthClient.SignedJwt proof -> signed(id, proof);
    };
  }

  private static PrivateKeyJWT signed(ClientID id, OAuthClient.SignedJwt proof) {
    Instant now = Instant.now();
    X509Certificate certificate = proof.certificate();
    try {
      return new PrivateKeyJWT(
          new JWTAuthenticationClaimsSet(
              id,
              List.of(new Audience(proof.audience())),
              Date.from(now.plus(Duration.ofMinutes(2))),
              null,
              Date.from(now),
              new JWTID()),
          JWSAlgorithm.parse(proof.algorithm()),
          proof.key(),
          proof.keyId(),
          null,
          certificate == null ? null : X509CertUtils.computeSHA256Thumbprint(certificate),
          null);
    } catch (JOSEException | ClassCastException unfit) {
      throw new IllegalArgumentException(
          "this key cannot sign with " + proof.algorithm() + ": " + unfit.getMessage(), unfit);
    }
  }
}
