package io.starling.gateway.specification;

import io.starling.documents.expression.Expression.Constant;
import io.starling.gateway.endpoint.Conditions;
import io.starling.gateway.endpoint.Endpoint;
import io.starling.gateway.endpoint.Endpoint.Action;
import io.starling.gateway.endpoint.Endpoint.Action.Token.Kind;
import io.starling.gateway.endpoint.Endpoint.Operation;
import io.starling.gateway.endpoint.Endpoint.Reply;
import io.starling.gateway.endpoint.Endpoint.Security;
import io.starling.gateway.endpoint.Passing;
import io.starling.gateway.endpoint.PathTable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The OAuth and OpenID paths that are added to an API version whose security needs them. */
final class TokenPaths {

  private static final long BODY_MAX = 64 << 10;
  private static final String KEYS = "/oauth/jwks";

  private TokenPaths() {}

  /** Returns the added endpoints, by their paths below the base path. */
  static Map<String, Endpoint> of(List<PathTable.Place> places) {
    Map<String, Endpoint> found = new LinkedHashMap<>();
    for (PathTable.Place place : places) {
      Endpoint served = place.endpoint();
      if (served.security() instanceof Security.OAuth2 oauth) {
        found.putIfAbsent(
            oauth.tokenPath(), endpoint(served, "POST", Kind.ISSUE, oauth.hasPasswords()));
        found.putIfAbsent(oauth.revokePath(), endpoint(served, "POST", Kind.REVOKE, false));
        found.putIfAbsent(KEYS, endpoint(served, "GET", Kind.KEYS, false));
      }
      if (served.security() instanceof Security.Oidc oidc && !oidc.provider().isEmpty()) {
        addOpenIdPaths(served, oidc, found);
      }
    }
    // An API that has such a path of its own keeps it.
    found
        .keySet()
        .removeIf(
            path ->
                path.startsWith("/oidc/")
                    && places.stream().anyMatch(place -> place.endpoint().path().endsWith(path)));
    return found;
  }

  /** Adds Bondy's paths as aliases of the provider's own. */
  private static void addOpenIdPaths(
      Endpoint served, Security.Oidc oidc, Map<String, Endpoint> found) {
    String provider = "/openid/" + served.realm().text() + "/" + oidc.provider() + "/";
    Map.of(
            "login",
            "/oidc/login",
            "logout",
            "/oidc/logout",
            "callback",
            "/oidc/" + oidc.provider() + "/callback",
            "bondy-verify",
            oidc.verifyPath())
        .forEach(
            (step, path) ->
                found.putIfAbsent(
                    path,
                    endpoint(served, path, new Action.Alias(provider + step), "GET", "POST")));
  }

  private static Endpoint endpoint(
      Endpoint served, String method, Kind kind, boolean hasPasswords) {
    String path = kind == Kind.KEYS ? KEYS : "/oauth/" + (kind == Kind.ISSUE ? "token" : "revoke");
    return endpoint(served, path, new Action.Token(kind, hasPasswords), method);
  }

  private static Endpoint endpoint(Endpoint served, String path, Action action, String... methods) {
    Constant nothing = new Constant("");
    Constant noHeaders = new Constant(Map.of());
    Operation operation =
        new Operation(
            action,
            new Reply(null, noHeaders, nothing, null),
            null,
            new Conditions(List.of(), null),
            nothing,
            BODY_MAX,
            Passing.NOTHING);
    return new Endpoint(
        served.specification(),
        served.realm(),
        path,
        new Security.Open(),
        served.schemes(),
        served.media(),
        served.languages(),
        served.statusCodes(),
        Stream.of(methods).collect(Collectors.toMap(method -> method, _ -> operation)));
  }
}
