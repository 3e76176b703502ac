package io.starling.openid;

import io.starling.openid.provider.CookieScope;
import io.starling.router.port.LoginCookies;
import io.starling.wamp.auth.Hashes;
import java.time.Duration;
import java.util.List;

/**
 * A short-lived cookie that names the page to which a login has just returned. If that page asks
 * for another login, the browser would be redirected forever.
 *
 * <p>The mark is set and read at the callback's host, so it works even if the page gets no cookies.
 */
final class ReturnMark {

  private static final String NAME = CookieScope.HOST.name("returned");
  private static final Duration LIFETIME = Duration.ofSeconds(10);

  private ReturnMark() {}

  /** Returns the {@code Set-Cookie} header that marks a page. */
  static String set(String page) {
    return CookieScope.HOST.set(NAME, Hashes.sha256Hex(page), LIFETIME);
  }

  static boolean isIn(LoginCookies cookies, String page) {
    return Hashes.sha256Hex(page).equals(cookies.presented().get(NAME));
  }

  /** Returns the {@code Set-Cookie} header that deletes a browser's mark, if it has one. */
  static List<String> deleteFrom(LoginCookies cookies) {
    return cookies.presented().containsKey(NAME)
        ? List.of(CookieScope.HOST.delete(NAME))
        : List.of();
  }
}
