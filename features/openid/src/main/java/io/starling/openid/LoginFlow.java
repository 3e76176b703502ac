package io.starling.openid;

import io.starling.kit.endpoint.Answer;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.secret.SecretMask;
import io.starling.openid.LoginAttempts.Attempt;
import io.starling.openid.provider.CookieScope;
import io.starling.openid.provider.LoginRefused;
import io.starling.openid.provider.ProviderClient;
import io.starling.openid.provider.ProviderError;
import io.starling.openid.provider.ProviderHealth;
import io.starling.openid.provider.ProviderHealth.Outcome;
import io.starling.openid.provider.ProviderHealth.Refusal;
import io.starling.openid.provider.ProviderSettings;
import io.starling.openid.provider.RunningProvider;
import io.starling.security.authentication.LoginSecret;
import io.starling.security.directory.Realm;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.Role;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The authorization code flow: the start of a login, and its callback.
 *
 * <p>Threads: safe for all, except event loops.
 */
record LoginFlow(LoginValidity validity, BrowserLogins logins, LoginSecret secret) {

  /** The query parameter with which a gateway page asks for a login. */
  static final String FOR_PAGE = "for_page";

  private static final String SET_COOKIE = "Set-Cookie";

  /** Sends the browser to the provider, unless its page has just refused a new login. */
  Answer begin(BrowserRequest request) throws IOException {
    boolean isForPage = request.query().containsKey(FOR_PAGE);
    if (isForPage && ReturnMark.isIn(request.cookies(), request.returnUrl().toString())) {
      return new ApiError(
              401,
              "login_not_accepted",
              "you have logged in, but the page did not get the login cookie or refused it; the"
                  + " operator can check cookie_domain, cookie_same_site and 'starling why login'")
          .answer()
          .with(SET_COOKIE, ReturnMark.deleteFrom(request.cookies()));
    }
    if (request.isFromScript()) {
      throw new ApiError(
          401, "authentication_required", "open this address in the browser, not from a script");
    }
    Realm _ = realmWithCookies(request.provider());
    LoginAttempts attempts = attempts(request.provider());
    Attempt attempt = attempts.begin(request.returnUrl(), isForPage);
    URI provider = request.provider().client().get().loginUrl(attempt.binding(), request.maxAge());
    return BrowserRequest.redirect(provider)
        .with(SET_COOKIE, attempts.cookiesFor(attempt, request.cookies()));
  }

  /** Completes a login, and sends the browser back to its page. */
  Answer complete(BrowserRequest request) throws IOException {
    ProviderHealth health = request.provider().health();
    Attempt attempt =
        attempts(request.provider()).find(request.query().get("state"), request.cookies());
    if (attempt == null
        || validity.table().find(request.provider().realm(), idOf(attempt)) != null) {
      health.countLogin(Outcome.REFUSED);
      throw new ApiError(
          400,
          "invalid_state",
          "this login has expired, is already complete, or was started in another browser or on"
              + " another host name; log in again");
    }
    List<String> cookies = new ArrayList<>(List.of(CookieScope.HOST.delete(attempt.cookieName())));
    try {
      save(request, attempt, authenticate(request, attempt)).ifPresent(cookies::add);
      if (attempt.isForPage()) {
        cookies.add(ReturnMark.set(attempt.returnUrl()));
      }
      health.succeeded();
      health.countLogin(Outcome.ACCEPTED);
      return BrowserRequest.redirect(URI.create(attempt.returnUrl())).with(SET_COOKIE, cookies);
    } catch (LoginRefused refused) {
      health.refused(Refusal.LOGIN, refused.forOperator());
      health.countLogin(Outcome.REFUSED);
      return new ApiError(403, "login_refused", refused.reason())
          .answer()
          .with(SET_COOKIE, cookies);
    } catch (IOException failure) {
      health.countLogin(Outcome.FAILED);
      throw failure;
    }
  }

  private ProviderClient.User authenticate(BrowserRequest request, Attempt attempt)
      throws IOException, LoginRefused {
    RunningProvider provider = request.provider();
    ProviderClient client = provider.client().get();
    if (!client.isOwnCallback(request.query().get("iss"))) {
      throw new LoginRefused("the response does not come from this provider's issuer");
    }
    String code = request.query().getOrDefault("code", "");
    if (code.isBlank()) {
      // The browser has this text already. A mask would tell it which parts are secrets.
      throw new LoginRefused(
          "the provider has refused the login"
              + ProviderError.of(request.query(), SecretMask.of(List.of())).suffix());
    }
    ProviderClient.User user = client.logIn(code, attempt.binding());
    LoginTable.checkSize(user.grant());
    if (LoginValidity.groups(realmWithCookies(provider), provider.settings(), user.grant().terms())
        .isEmpty()) {

      throw new LoginRefused("role_mapping gives " + user.name() + " none of the realm's groups");
    }
    return user;
  }

  /** Stores a login in place of the browser's previous one, and returns its cookie. */
  private Optional<String> save(BrowserRequest request, Attempt attempt, ProviderClient.User user)
      throws LoginRefused {
    Uri realm = request.provider().realm();
    ProviderSettings provider = request.provider().settings();
    Instant now = validity.clock().instant();
    BrowserLogin login =
        new BrowserLogin(
            realm,
            idOf(attempt),
            provider.authid(user.tenant(), user.subject()),
            now,
            now.plus(provider.lifetimes().max()),
            new BrowserLogin.OpenId(
                provider.name(),
                provider.fingerprint(),
                user.tenant(),
                user.subject(),
                user.sessionId(),
                user.name(),
                user.authenticated()));
    BrowserLogin previous = logins.presented(realm, provider, request.cookies());
    if (previous != null
        && previous.basis().equals(login.basis())
        && !previous.created().isBefore(attempt.begun())
        && validity.isValid(previous)) {
      // Another tab has just logged in, and may have a session already. Its login gets the new
      // tokens, because some providers accept only a user's newest refresh token.
      if (user.grant().refreshToken() != null) {
        validity.table().saveGrant(previous, user.grant());
      }
      return Optional.empty();
    }
    LoginTable table = validity.table();
    table.change(
        writing -> {
          if (validity.providerOf(login) == null) {
            throw new ApiError(404, "unknown_provider", "the provider was deleted or replaced");
          }
          if (previous != null) {
            table.remove(writing, previous);
          }
          table.add(writing, login, user.grant());
        });
    return Optional.of(
        provider
            .cookie()
            .set(
                BrowserLogins.cookieName(realm, provider.cookie()),
                BrowserLogins.cookieValue(attempt.loginSecret().reveal(), now),
                provider.lifetimes().max()));
  }

  /** Fails early, because a page whose sessions are all refused would log in again forever. */
  private Realm realmWithCookies(RunningProvider provider) {
    Realm realm = validity.directory().realm(provider.realm());
    if (realm == null || !acceptsCookies(realm)) {
      throw new ApiError(
          403,
          "no_authmethod",
          "the realm needs 'cookie' in its authmethods, and a source that allows the method cookie"
              + " for all users");
    }
    return realm;
  }

  static boolean acceptsCookies(Realm realm) {
    return realm.effectiveMethods().contains(AuthMethod.COOKIE)
        && realm.effectiveSources(Role.ALL).stream()
            .anyMatch(source -> source.method() == AuthMethod.COOKIE);
  }

  private LoginAttempts attempts(RunningProvider provider) {
    return new LoginAttempts(provider.realm(), provider.settings(), secret, validity.clock());
  }

  private static String idOf(Attempt attempt) {
    return BrowserLogin.idOf(attempt.loginSecret().reveal());
  }
}
