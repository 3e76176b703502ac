package io.starling.openid;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.starling.kit.endpoint.Answer;
import io.starling.kit.endpoint.ApiError;
import io.starling.openid.LoginTable.Hint;
import io.starling.openid.provider.CookieScope;
import io.starling.openid.provider.Grant;
import io.starling.openid.provider.ProviderSettings;
import io.starling.openid.provider.ProviderSettings.Logout;
import io.starling.openid.provider.RunningProvider;
import io.starling.settings.Secret;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A browser's logout: it ends the login, and sends the browser to the provider's logout page.
 *
 * <p>A script never gets an address with an {@code id_token_hint}. Its request ends the login, and
 * leaves a {@link Hint} and the cookie. The script then navigates to this path again, and gets a
 * redirect that it cannot read.
 *
 * <p>Threads: safe for all, except event loops.
 */
record LogoutFlow(LoginValidity validity, BrowserLogins logins, Logouts logouts) {

  private static final Duration HINT_LIFETIME = Duration.ofMinutes(5);

  Answer logOut(BrowserRequest request) {
    RunningProvider provider = request.provider();
    BrowserLogin login = logins.presented(provider.realm(), provider.settings(), request.cookies());
    Secret hint = login == null ? savedHint(request) : hintOf(login);
    // The second step changes nothing, so it works even if the page sends no Referer.
    if (login != null || hint == null || request.isFromScript()) {
      checkPage(request);
    }
    URI returnUrl = request.returnUrl();
    if (login != null) {
      logouts.logOut(login);
    } else if (hint == null) {
      return sendTo(request, returnUrl);
    }
    if (hint != null && request.isFromScript()) {
      if (login != null) {
        Hint saved = new Hint(hint, validity.clock().instant().plus(HINT_LIFETIME));
        validity.table().saveHint(provider.realm(), hintId(provider, login.id()), saved);
      }
      return sendTo(request, LoginRoutes.publicUrl(provider, "logout", returnUrl));
    }
    CookieScope scope = provider.settings().cookie();
    List<String> cookies = new ArrayList<>(ReturnMark.deleteFrom(request.cookies()));
    cookies.add(scope.delete(BrowserLogins.cookieName(provider.realm(), scope)));
    return sendTo(request, logoutPage(provider, returnUrl, hint)).with("Set-Cookie", cookies);
  }

  private static void checkPage(BrowserRequest request) {
    ProviderSettings provider = request.provider().settings();
    String origin = request.exchange().headers().get(HttpHeaderNames.ORIGIN);
    if (!provider.allowsPage(request.cookies().page()) || !provider.allowsPage(origin)) {
      throw new ApiError(
          403,
          "origin_not_allowed",
          "null".equals(origin)
              ? "the web page hides its origin; if it submits a form, it must not use"
                  + " Referrer-Policy: no-referrer"
              : "the web page's origin is not in the provider's return_urls");
    }
  }

  private @Nullable Secret hintOf(BrowserLogin login) {
    ProviderSettings provider = validity.providerOf(login);
    Grant grant = validity.table().grant(login);
    return provider != null && provider.logout() == Logout.WITH_ID_TOKEN && grant != null
        ? grant.idToken()
        : null;
  }

  private @Nullable Secret savedHint(BrowserRequest request) {
    RunningProvider provider = request.provider();
    String id = BrowserLogins.presentedId(provider.realm(), provider.settings(), request.cookies());
    Hint hint = id == null ? null : validity.table().hint(provider.realm(), hintId(provider, id));
    return hint != null && validity.clock().instant().isBefore(hint.expires())
        ? hint.idToken()
        : null;
  }

  /** The providers of a realm share the cookie, but only the token's issuer may get the token. */
  private static String hintId(RunningProvider provider, String loginId) {
    return loginId + "." + provider.settings().fingerprint();
  }

  private static URI logoutPage(RunningProvider provider, URI returnUrl, @Nullable Secret hint) {
    if (provider.settings().logout() == Logout.LOCAL) {
      return returnUrl;
    }
    try {
      return Objects.requireNonNullElse(
          provider.client().get().logoutUrl(returnUrl, hint), returnUrl);
    } catch (IOException failure) {
      provider.health().failed(failure);
      return returnUrl;
    }
  }

  private static Answer sendTo(BrowserRequest request, URI next) {
    return request.isFromScript()
        ? new Answer(200, Map.of("location", next.toString()), Map.of())
        : BrowserRequest.redirect(next);
  }
}
