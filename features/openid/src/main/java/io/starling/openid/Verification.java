package io.starling.openid;

import io.starling.kit.endpoint.Answer;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.session.Credential;
import io.starling.kit.session.SessionPool;
import io.starling.openid.provider.RunningProvider;
import io.starling.router.port.LoginCookies;
import io.starling.router.port.Origin;
import io.starling.security.authentication.CookieLogins;
import io.starling.wamp.uri.Uri;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The path {@code verify}, which tells a page or a proxy who has made a request. It opens a pooled
 * session, so the realm's methods, sources and limits decide as they do for any other request.
 */
record Verification(BrowserLogins logins, SessionPool sessions, LoginValidity validity) {

  /**
   * Returns 200 with the user, or an {@link ApiError}.
   *
   * @param headerPrefix starts the names of the headers that describe the user
   */
  CompletableFuture<Answer> verify(BrowserRequest request, String headerPrefix) {
    return login(request, request.maxAge())
        .thenApply(login -> describe(request, login, headerPrefix));
  }

  /**
   * Returns the request's login, or an {@link ApiError}.
   *
   * @param maxAge how long ago the user may have authenticated; null for any time
   */
  CompletableFuture<BrowserLogin> login(BrowserRequest request, @Nullable Duration maxAge) {
    // A proxy asks about every page that the user opens, including from links on other sites.
    Origin origin = request.exchange().originForReading();
    return sessions
        .session(Credential.cookie(request.provider().realm(), origin), origin)
        .thenApply(_ -> presented(request.provider(), origin.cookies(), maxAge));
  }

  private BrowserLogin presented(
      RunningProvider provider, LoginCookies cookies, @Nullable Duration maxAge) {
    BrowserLogin login = logins.presented(provider.realm(), provider.settings(), cookies);
    if (login == null
        || logins.find(provider.realm(), login.id()) == null
        || !provider.settings().allowsPage(cookies.page())) {
      throw notLoggedIn();
    }
    if (maxAge != null && !login.isAuthenticatedSince(validity.clock().instant().minus(maxAge))) {
      throw new ApiError(
          401,
          "recent_login_required",
          "this request needs a more recent login; log in again with login?max_age=0");
    }
    return login;
  }

  private static ApiError notLoggedIn() {
    return new ApiError(401, "authentication_required", "log in first");
  }

  private Answer describe(BrowserRequest request, BrowserLogin stored, String headerPrefix) {
    Uri realm = request.provider().realm();
    CookieLogins.Login login = logins.find(realm, stored.id());
    if (login == null) {
      throw notLoggedIn();
    }
    String group = request.query().get("group");
    if (group != null && !login.roles().contains(group)) {
      throw new ApiError(403, "not_authorized", "the user is not in the group " + group);
    }
    String name = String.valueOf(login.authextra().get("name"));
    long expires = validity.endOf(stored).getEpochSecond();
    Map<String, @Nullable Object> user =
        Answer.object(
            "active",
            true,
            "realm",
            realm.text(),
            "authid",
            login.authid(),
            "authroles",
            List.copyOf(login.roles()),
            "name",
            name,
            "expires_at",
            expires);
    return new Answer(200, user, Map.of())
        .with(headerPrefix + "realm", escape(realm.text()))
        .with(headerPrefix + "authid", escape(login.authid()))
        .with(
            headerPrefix + "authroles",
            login.roles().stream().map(Verification::escape).collect(Collectors.joining(",")))
        .with(headerPrefix + "name", escape(name))
        .with(headerPrefix + "expires-at", Long.toString(expires));
  }

  /** Percent-encodes a value, so that a name cannot add a header or a group. */
  private static String escape(String value) {
    return URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20").replace("%40", "@");
  }
}
