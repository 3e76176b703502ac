package io.starling.openid;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.starling.openid.provider.CookieScope;
import io.starling.router.port.LoginCookies;
import io.starling.router.port.Principal;
import io.starling.security.authentication.Roles;
import io.starling.security.directory.Change;
import io.starling.security.directory.Realm;
import io.starling.security.model.User;
import io.starling.security.token.SecretStore;
import io.starling.transport.http.LoginCookieHeaders;
import io.starling.wamp.text.FailureText;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cookies that remember a WAMP login, as in Crossbar.io.
 *
 * <p>Only the WebSocket handshake can set a cookie, and it comes before the login. The handshake
 * therefore sets a new random cookie unless the browser has a valid one. A login is stored only
 * under the cookie that its own connection was given, so a cookie that someone has planted or seen
 * earlier never becomes valid.
 *
 * <p>Threads: safe for all.
 */
final class RememberedLogins implements LoginCookieHeaders.Issuer {

  private static final Logger LOG = LoggerFactory.getLogger(RememberedLogins.class);

  private final LoginValidity validity;
  private final LoginTable table;
  private final OpenIdSettings.Remember settings;

  RememberedLogins(LoginValidity validity) {
    this.validity = validity;
    this.table = validity.table();
    this.settings = validity.remember();
  }

  private static String cookieName(Uri realm) {
    return CookieScope.HOST.name("remember" + LoginCookies.suffix(realm));
  }

  @Override
  public Map<String, String> issue(String listener, LoginCookies request, HttpHeaders response) {
    if (!allowsPage(request)
        || !(settings.listeners().isEmpty() || settings.listeners().contains(listener))) {
      return Map.of();
    }
    Map<String, String> issued = new HashMap<>();
    for (Uri realm : settings.realms()) {
      if (presented(realm, request) == null) {
        String secret = RandomText.next();
        issued.put(cookieName(realm), secret);
        response.add(
            HttpHeaderNames.SET_COOKIE,
            CookieScope.HOST.set(cookieName(realm), secret, settings.lifetime()));
      }
    }
    return issued;
  }

  /** Returns the id of the valid remembered login that a request may use, or null. */
  @Nullable String presented(Uri realm, LoginCookies cookies) {
    String secret = cookies.presented().get(cookieName(realm));
    BrowserLogin login = secret == null ? null : table.find(realm, BrowserLogin.idOf(secret));
    return login != null
            && login.basis() instanceof BrowserLogin.Remembered
            && allowsPage(cookies)
            && validity.isValid(login)
        ? login.id()
        : null;
  }

  private boolean allowsPage(LoginCookies cookies) {
    return cookies.page() == null
        || cookies.isOwnPage()
        || settings.origins().contains(cookies.page());
  }

  /** Begins to store a login, and returns its id; null if it is not remembered. */
  @Nullable String remember(Realm realm, LoginCookies cookies, Principal principal) {
    String secret = cookies.issued().get(cookieName(realm.uri()));
    if (secret == null || table.find(realm.uri(), BrowserLogin.idOf(secret)) != null) {
      return null;
    }
    Principal.Rights rights = principal.rights();
    Instant now = validity.clock().instant();
    // A stored user's authextra belongs to one challenge, such as the server's SCRAM proof.
    BrowserLogin.Remembered basis =
        new BrowserLogin.Remembered(
            rights.isVouched(),
            rights.isVouched() ? rights.roles() : Roles.limitOf(rights),
            rights.isVouched() ? principal.authextra() : Map.of(),
            Instant.ofEpochMilli(principal.createdMillis()));
    BrowserLogin login =
        new BrowserLogin(
            realm.uri(),
            BrowserLogin.idOf(secret),
            principal.authid(),
            now,
            now.plus(settings.lifetime()),
            basis);
    Thread.startVirtualThread(() -> save(login, realm));
    return login.id();
  }

  private void save(BrowserLogin login, Realm atLogin) {
    try {
      table.change(
          writing -> {
            Realm now = validity.directory().realm(login.realm());
            if (now != null
                && validity.isValid(login)
                && hasSameCredentials(login.authid(), atLogin, now)) {
              table.add(writing, login, null);
            }
          });
    } catch (RuntimeException failure) {
      LOG.atWarn()
          .addKeyValue("realm", login.realm())
          .addKeyValue("error", FailureText.of(failure))
          .log("cannot save a login for openid.remember; the user will have to log in again");
    }
  }

  private static boolean hasSameCredentials(String authid, Realm before, Realm after) {
    return credentials(before, authid).equals(credentials(after, authid));
  }

  private static List<Object> credentials(Realm realm, String authid) {
    User user = realm.user(authid);
    User keeper = user == null ? null : realm.keeper(user);
    return keeper == null ? List.of() : List.of(keeper.passwords(), keeper.authorizedKeys());
  }

  /**
   * Ends a user's logins in the transaction that deletes or disables them, or changes a password.
   */
  void follow(Change change, SecretStore.Writing writing) {
    if (change instanceof Change.UserChanged user) {
      if (user.endsCredentials()) {
        // A disabled user's work only pauses.
        BiConsumer<SecretStore.Writing, BrowserLogin> end =
            user.locksOut() ? table::remove : table::revoke;
        Stream.concat(
                Stream.of(user.realm()),
                validity.directory().relyingOn(user.realm(), user.username()).stream()
                    .map(Realm::uri))
            .flatMap(realm -> table.ofUser(realm, user.username()))
            .forEach(login -> end.accept(writing, login));
      }
    }
  }
}
