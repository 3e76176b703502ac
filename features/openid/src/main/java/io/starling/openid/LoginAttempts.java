package io.starling.openid;

import io.starling.openid.provider.CookieScope;
import io.starling.openid.provider.Messages;
import io.starling.openid.provider.ProviderSettings;
import io.starling.router.port.LoginCookies;
import io.starling.security.authentication.LoginSecret;
import io.starling.settings.Secret;
import io.starling.wamp.uri.Uri;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The logins that a browser has begun at one provider. Nodes store nothing about them, so the
 * callback can reach any node, and a stranger cannot fill the store.
 *
 * <p>Each attempt has its own cookie, {@code MILLIS.RANDOM.RETURN_URL}. The state, the nonce, the
 * PKCE verifier and the future login's secret are HMACs of that value, the realm and the provider,
 * under the cluster's secret. The state in a callback therefore authenticates the cookie.
 */
record LoginAttempts(
    Uri realm, ProviderSettings provider, LoginSecret secret, InstantSource clock) {

  static final Duration LIFETIME = Duration.ofMinutes(10);

  private static final String PREFIX = CookieScope.HOST.name("attempt-");
  private static final int NAME_LENGTH = 12;

  /** Starts the random part of an attempt that a page's redirect has begun. */
  private static final String FOR_PAGE = "~";

  /** The attempt cookies of one browser may take half of the 8 KiB that proxies allow a header. */
  private static final int BYTES_PER_BROWSER = 4096;

  /** One attempt. */
  record Attempt(
      String cookieName, String cookieValue, Messages.Binding binding, Secret loginSecret) {

    Instant begun() {
      return Instant.ofEpochMilli(Long.parseLong(cookieValue.split("\\.", 3)[0]));
    }

    boolean isForPage() {
      return cookieValue.split("\\.", 3)[1].startsWith(FOR_PAGE);
    }

    String returnUrl() {
      return new String(
          Base64.getUrlDecoder().decode(cookieValue.split("\\.", 3)[2]), StandardCharsets.UTF_8);
    }
  }

  Attempt begin(URI returnUrl, boolean isForPage) {
    String url = RandomText.encode(returnUrl.toString().getBytes(StandardCharsets.UTF_8));
    return attempt(
        clock.millis() + "." + (isForPage ? FOR_PAGE : "") + RandomText.next() + "." + url);
  }

  /** Returns the headers that set an attempt's cookie, and delete the browser's oldest attempts. */
  List<String> cookiesFor(Attempt attempt, LoginCookies present) {
    List<Map.Entry<String, String>> newestFirst =
        present.presented().entrySet().stream()
            .filter(cookie -> cookie.getKey().startsWith(PREFIX))
            .sorted(Map.Entry.<String, String>comparingByValue().reversed())
            .toList();
    List<String> headers = new ArrayList<>();
    int bytes = size(attempt.cookieName, attempt.cookieValue);
    for (Map.Entry<String, String> cookie : newestFirst) {
      bytes += size(cookie.getKey(), cookie.getValue());
      if (bytes > BYTES_PER_BROWSER) {
        headers.add(CookieScope.HOST.delete(cookie.getKey()));
      }
    }
    headers.add(CookieScope.HOST.set(attempt.cookieName, attempt.cookieValue, LIFETIME));
    return headers;
  }

  private static int size(String name, String value) {
    return name.length() + value.length() + "=; ".length();
  }

  /**
   * Returns the attempt that a callback completes; null unless this browser has begun it lately.
   */
  @Nullable Attempt find(@Nullable String state, LoginCookies cookies) {
    String value =
        state == null || state.length() < NAME_LENGTH
            ? null
            : cookies.presented().get(cookieName(state));
    if (state == null || value == null) {
      return null;
    }
    Attempt attempt = attempt(value);
    boolean isAuthentic =
        MessageDigest.isEqual(
            state.getBytes(StandardCharsets.UTF_8),
            attempt.binding.state().getBytes(StandardCharsets.UTF_8));
    return isAuthentic && clock.instant().isBefore(attempt.begun().plus(LIFETIME)) ? attempt : null;
  }

  private Attempt attempt(String value) {
    String state = derive("state", value);
    return new Attempt(
        cookieName(state),
        value,
        new Messages.Binding(state, derive("nonce", value), Secret.of(derive("verifier", value))),
        Secret.of(derive("login", value)));
  }

  private static String cookieName(String state) {
    return PREFIX + state.substring(0, NAME_LENGTH);
  }

  private String derive(String purpose, String value) {
    return RandomText.encode(
        secret.hmac(
            String.join(
                " ",
                "openid",
                purpose,
                realm.text(),
                provider.name(),
                provider.fingerprint(),
                value)));
  }
}
