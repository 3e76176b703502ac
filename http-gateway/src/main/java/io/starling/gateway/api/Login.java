package io.starling.gateway.api;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.starling.gateway.endpoint.Endpoint;
import io.starling.gateway.endpoint.Endpoint.Security;
import io.starling.gateway.endpoint.SignatureCheck;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.session.ActingSession;
import io.starling.kit.session.Credential;
import io.starling.router.port.Origin;
import io.starling.transport.http.HttpExchange;
import io.starling.wamp.uri.Uri;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How a request logs in to the realm.
 *
 * @param endpoint that it wants
 */
record Login(Credential credential, Origin origin, Endpoint endpoint) {

  /**
   * Reads what a request says of who makes it.
   *
   * @throws ApiError when it does not say it in the way that the endpoint wants
   */
  static Login of(Endpoint endpoint, HttpExchange exchange) {
    Uri realm = endpoint.realm();
    String authorization = exchange.headers().get(HttpHeaderNames.AUTHORIZATION);
    try {
      Credential credential =
          switch (endpoint.security()) {
            case Security.Open _ -> Credential.anonymous(realm);
            case Security.OAuth2 _ -> Credential.of(realm, having("Bearer", authorization));
            case Security.Basic _ -> Credential.of(realm, having("Basic", authorization));
            case Security.ApiKey key ->
                Credential.ticket(realm, exchange.headers().get(key.header()));
            case Security.Signed(SignatureCheck check) -> check.credential(realm);
            case Security.Oidc _ -> Credential.cookie(realm, exchange.origin());
          };
      return new Login(credential.sentBy(exchange), exchange.origin(), endpoint);
    } catch (ApiError refusal) {
      throw challenged(refusal, endpoint);
    }
  }

  /** Returns the header {@code Authorization} of a scheme; another scheme is none. */
  static @Nullable String having(String scheme, @Nullable String authorization) {
    return authorization != null
            && authorization.regionMatches(true, 0, scheme + " ", 0, scheme.length() + 1)
        ? authorization
        : null;
  }

  /** Returns whether a session has logged in at the OpenID provider that the endpoint requires. */
  boolean accepts(ActingSession session) {
    return !(endpoint.security() instanceof Security.Oidc oidc)
        || (session.welcome().get("authextra") instanceof Map<?, ?> extra
            && extra.get("provider") instanceof String provider
            && (oidc.provider().isEmpty() || oidc.provider().equals(provider)));
  }

  /** Returns an error that tells a client that has to log in how. */
  ApiError challenged(ApiError error) {
    return challenged(error, endpoint);
  }

  private static ApiError challenged(ApiError error, Endpoint endpoint) {
    String name = Credential.quotable(endpoint.realm());
    return error.challenged(
        switch (endpoint.security()) {
          case Security.Basic _ -> "Basic realm=\"" + name + "\", charset=\"UTF-8\"";
          case Security.ApiKey key ->
              "ApiKey realm=\"" + name + "\", header=\"" + key.header() + "\"";
          case Security.Signed _ -> "Signature realm=\"" + name + "\"";
          case Security.Oidc _ -> "Cookie realm=\"" + name + "\"";
          case Security.Open _, Security.OAuth2 _ -> "Bearer realm=\"" + name + "\"";
        });
  }
}
