package io.starling.openid;

import io.starling.openid.provider.CookieScope;
import io.starling.openid.provider.ProviderSettings;
import io.starling.router.port.LoginCookies;
import io.starling.router.port.Principal;
import io.starling.security.authentication.CookieLogins;
import io.starling.security.directory.Realm;
import io.starling.security.token.TokenException;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the login that a request's cookies stand for, and checks that its page may use it.
 *
 * <p>The cookie of an OpenID login is {@code SECONDS.SECRET}. The time is not authenticated. It
 * only makes a node wait briefly for a login that another node has just created.
 *
 * <p>Threads: safe for all.
 */
final class BrowserLogins implements CookieLogins {

  private static final Pattern VALUE = Pattern.compile("(\\d{1,12})\\.([\\w-]{43})");
  private static final Duration YOUNG = Duration.ofSeconds(10);

  private final LoginValidity validity;
  private final LoginTable table;
  private final SessionKeeper sessions;
  private final RememberedLogins remembered;
  private final Consumer<BrowserLogin> logOut;

  /** Creates the logins. {@code logOut} ends one, and may block. */
  BrowserLogins(
      LoginValidity validity,
      SessionKeeper sessions,
      RememberedLogins remembered,
      Consumer<BrowserLogin> logOut) {
    this.validity = validity;
    this.table = validity.table();
    this.sessions = sessions;
    this.remembered = remembered;
    this.logOut = logOut;
  }

  /** Returns the name of the cookie for a realm's OpenID logins. */
  static String cookieName(Uri realm, CookieScope scope) {
    return scope.name("login" + LoginCookies.suffix(realm));
  }

  static String cookieValue(String secret, Instant now) {
    return now.getEpochSecond() + "." + secret;
  }

  /** Returns the stored login at a provider that a browser has, whichever page asks. */
  @Nullable BrowserLogin presented(Uri realm, ProviderSettings provider, LoginCookies cookies) {
    String id = presentedId(realm, provider, cookies);
    BrowserLogin login = id == null ? null : table.find(realm, id);
    return login != null && login.isAt(provider.name()) ? login : null;
  }

  /** Returns the id that a browser's cookie stands for, even if no login has it. */
  static @Nullable String presentedId(Uri realm, ProviderSettings provider, LoginCookies cookies) {
    Matcher value =
        VALUE.matcher(cookies.presented().getOrDefault(cookieName(realm, provider.cookie()), ""));
    return value.matches() ? BrowserLogin.idOf(value.group(2)) : null;
  }

  @Override
  public void use(Uri realm, LoginCookies cookies, Consumer<Login> then) throws TokenException {
    TokenException refusal = TokenException.outdated("the request has no valid login cookie");
    String name = "login" + LoginCookies.suffix(realm);
    for (String prefix : List.of(LoginCookies.HOST_PREFIX, LoginCookies.DOMAIN_PREFIX)) {
      Matcher value = VALUE.matcher(cookies.presented().getOrDefault(prefix + name, ""));
      if (!value.matches()) {
        continue;
      }
      BrowserLogin login = table.find(realm, BrowserLogin.idOf(value.group(2)));
      ProviderSettings provider = login == null ? null : validity.providerOf(login);
      if (login == null && isYoung(Long.parseLong(value.group(1)))) {
        refusal = TokenException.early("the login in this cookie is unknown on this node");
      } else if (login != null
          && provider != null
          && provider.cookie().name(name).equals(prefix + name)) {
        if (!provider.allowsPage(cookies.page())) {
          refusal =
              TokenException.outdated("the web page's origin is not in the provider's return_urls");
        } else if (sessions.admit(realm, login.id(), then)) {
          return;
        }
      }
    }
    String id = remembered.presented(realm, cookies);
    if (id == null || !sessions.admit(realm, id, then)) {
      throw refusal;
    }
  }

  private boolean isYoung(long issued) {
    return Math.abs(validity.clock().instant().getEpochSecond() - issued) < YOUNG.toSeconds();
  }

  @Override
  public @Nullable Login find(Uri realm, String id) {
    BrowserLogin login = table.find(realm, id);
    return login == null ? null : validity.resolve(login);
  }

  @Override
  public @Nullable String remember(Realm realm, LoginCookies cookies, Principal principal) {
    return remembered.remember(realm, cookies, principal);
  }

  @Override
  public void logOut(Uri realm, String id) {
    BrowserLogin login = table.find(realm, id);
    if (login != null) {
      Thread.startVirtualThread(() -> logOut.accept(login));
    }
  }
}
