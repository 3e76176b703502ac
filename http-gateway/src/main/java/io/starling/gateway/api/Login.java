package io.starling.gateway.api;

import io.netty.handler.codec.http.HttpMethod;
import io.starling.documents.expression.Expression;
import io.starling.gateway.endpoint.Endpoint;
import io.starling.gateway.endpoint.Endpoint.Action;
import io.starling.gateway.endpoint.Endpoint.Operation;
import io.starling.gateway.endpoint.Endpoint.Security;
import io.starling.gateway.endpoint.SignatureCheck;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.session.ActingSession;
import io.starling.kit.session.Credential;
import io.starling.router.port.Origin;
import io.starling.transport.http.HttpExchange;
import io.starling.wamp.uri.Uri;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How a request logs in to the realm.
 *
 * @param endpoint the requested endpoint
 * @param loginUrl where a browser is redirected instead of getting 401; null for other requests
 */
record Login(Credential credential, Origin origin, Endpoint endpoint, @Nullable URI loginUrl) {

  private static final Expression OWN_METHOD = new Expression.Path(List.of("request", "method"));

  /**
   * Reads a request's credentials.
   *
   * @throws ApiError if they are not of the kind that the endpoint requires
   */
  static Login of(Endpoint endpoint, HttpExchange exchange) {
    Uri realm = endpoint.realm();
    String authorization = exchange.authorization();
    Origin origin = exchange.origin();
    URI loginUrl = null;
    if (endpoint.security() instanceof Security.Oidc oidc && opensPage(exchange, endpoint)) {
      origin = exchange.originForReading();
      loginUrl = exchange.loginUrl(realm, oidc.provider());
    }
    try {
      Credential credential =
          switch (endpoint.security()) {
            case Security.Open _ -> Credential.anonymous(realm);
            case Security.OAuth2 _ -> Credential.of(realm, having("Bearer", authorization));
            case Security.Basic _ -> Credential.of(realm, having("Basic", authorization));
            case Security.ApiKey key ->
                Credential.ticket(realm, exchange.headers().get(key.header()));
            case Security.Signed(SignatureCheck check) -> check.credential(realm);
            case Security.Oidc _ -> Credential.cookie(realm, origin);
          };
      return new Login(credential.sentBy(exchange), origin, endpoint, loginUrl);
    } catch (ApiError refusal) {
      throw challenged(refusal, endpoint, loginUrl);
    }
  }

  /**
   * Returns whether a user opens a path with {@code oidc} security, whose action changes nothing.
   */
  static boolean opensPage(HttpExchange exchange, Endpoint endpoint) {
    Operation get = endpoint.operations().get(HttpMethod.GET.name());
    return endpoint.security() instanceof Security.Oidc
        && exchange.isLink()
        && exchange.method().equals(HttpMethod.GET)
        && get != null
        && (get.action() instanceof Action.Fixed
            || (get.action() instanceof Action.Forward forward && onlyReads(forward.method())));
  }

  /**
   * Returns whether the {@code http_method} of a {@code forward} is always GET or HEAD for a GET.
   */
  private static boolean onlyReads(@Nullable Expression method) {
    return method == null
        || method.equals(OWN_METHOD)
        || (method instanceof Expression.Constant(String name)
            && (name.equalsIgnoreCase("GET") || name.equalsIgnoreCase("HEAD")));
  }

  /** Returns the {@code Authorization} header if it uses this scheme, and otherwise null. */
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

  /** Adds {@code WWW-Authenticate} to a 401 error, or redirects a browser to its login. */
  ApiError challenged(ApiError error) {
    return challenged(error, endpoint, loginUrl);
  }

  private static ApiError challenged(ApiError error, Endpoint endpoint, @Nullable URI loginUrl) {
    if (loginUrl != null && error.status() == 401) {
      return new ApiError(
          303, error.code(), "log in first", Map.of("Location", List.of(loginUrl.toString())));
    }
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
