package io.starling.kit.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.cookie.Cookie;
import io.netty.handler.codec.http.cookie.CookieHeaderNames.SameSite;
import io.netty.handler.codec.http.cookie.DefaultCookie;
import io.netty.handler.codec.http.cookie.ServerCookieDecoder;
import io.netty.handler.codec.http.cookie.ServerCookieEncoder;
import io.starling.kit.endpoint.Answer;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.session.Credential;
import io.starling.security.authentication.LoginSecret;
import io.starling.transport.http.HttpExchange;
import io.starling.wamp.auth.RandomBytes;
import io.starling.wamp.uri.Uri;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a console login across page reloads, without giving scripts a credential.
 *
 * <p>The credential is encrypted into an {@code HttpOnly} cookie. The encryption key is derived
 * from the cluster's secret and a random page key, which the console keeps in its local storage and
 * sends in a header. Scripts cannot read the cookie. Other sites, and other ports of the same host,
 * cannot read the page key. Every node of the cluster can decrypt the cookie, and then checks the
 * credential as if the request had carried it. A node whose secret has changed, because it has met
 * other nodes, also accepts the cookies that it made before.
 *
 * <p>Threads: safe for all.
 */
public final class ConsoleLogins {

  static final Duration LIFETIME = Duration.ofHours(12);

  private static final String KEY_HEADER = "Starling-Console";
  private static final Pattern PAGE_KEY = Pattern.compile("[0-9a-f]{64}");
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BITS = 128;
  private static final int COOKIE_LENGTH_MAX = 4_000;
  private static final int LOGOUTS_MAX = 10_000;

  /**
   * What a request of the console carries.
   *
   * @param cookies the {@code Cookie} headers
   * @param isSecure whether the browser uses TLS, possibly to a proxy
   */
  record Browser(String pageKey, String cookies, boolean isSecure) {

    /** Returns null for a request without a page key. */
    static @Nullable Browser of(HttpExchange exchange) {
      String pageKey = exchange.headers().get(KEY_HEADER);
      if (pageKey == null) {
        return null;
      }
      if (!PAGE_KEY.matcher(pageKey).matches()) {
        throw ApiError.invalid(KEY_HEADER + ": expected 64 hexadecimal digits");
      }
      return new Browser(
          pageKey,
          String.join("; ", exchange.headers().getAll(HttpHeaderNames.COOKIE)),
          exchange.isSecure()
              || "https".equalsIgnoreCase(exchange.headers().get("X-Forwarded-Proto")));
    }
  }

  private final LoginSecret secret;
  private final InstantSource clock;

  /** The page keys that were logged out on this node. */
  private final Cache<String, Boolean> loggedOut =
      Caffeine.newBuilder().maximumSize(LOGOUTS_MAX).expireAfterWrite(LIFETIME).build();

  /** Creates logins that are valid on all nodes with the same secret. */
  public ConsoleLogins(LoginSecret secret, InstantSource clock) {
    this.secret = secret;
    this.clock = clock;
  }

  /** Returns the response that sets the cookie. The caller has verified the credential. */
  Answer logIn(Browser browser, Uri realm, String authorization) {
    long expires = clock.instant().plus(LIFETIME).getEpochSecond();
    String value = encrypt(browser, expires + "\n" + realm + "\n" + authorization);
    if (value.length() > COOKIE_LENGTH_MAX) {
      throw ApiError.invalid("the credential is too long for a cookie");
    }
    return setting(cookie(browser, value));
  }

  /** Returns the response that deletes the cookie. This node also refuses copies of it. */
  Answer logOut(Browser browser) {
    if (decrypt(browser) != null) {
      loggedOut.put(browser.pageKey, true);
    }
    Cookie cookie = cookie(browser, "");
    cookie.setMaxAge(0);
    return setting(cookie);
  }

  /**
   * Returns the credential in a browser's cookie.
   *
   * @throws ApiError if the cookie is missing, invalid, expired or logged out
   */
  Credential credential(Browser browser) {
    String content = loggedOut.getIfPresent(browser.pageKey) == null ? decrypt(browser) : null;
    if (content != null) {
      String[] fields = content.split("\n", 3);
      if (Long.parseLong(fields[0]) > clock.instant().getEpochSecond()) {
        return Credential.of(Uri.of(fields[1]), fields[2]);
      }
    }
    throw new ApiError(401, "authentication_required", "the login has expired");
  }

  private static Answer setting(Cookie cookie) {
    return Answer.done().with("Set-Cookie", ServerCookieEncoder.STRICT.encode(cookie));
  }

  /**
   * The cookie has no path, so the browser limits it to {@code services} under any proxy prefix.
   */
  private Cookie cookie(Browser browser, String value) {
    DefaultCookie cookie = new DefaultCookie(cookieName(secret, browser), value);
    cookie.setHttpOnly(true);
    cookie.setSameSite(SameSite.Strict);
    cookie.setSecure(browser.isSecure);
    return cookie;
  }

  /** All ports of a host share their cookies, so each login needs its own name. */
  private static String cookieName(LoginSecret secret, Browser browser) {
    return "starling-"
        + HexFormat.of().formatHex(secret.hmac("console cookie " + browser.pageKey), 0, 12);
  }

  private String encrypt(Browser browser, String content) {
    byte[] nonce = RandomBytes.of(NONCE_BYTES);
    try {
      byte[] sealed =
          cipher(Cipher.ENCRYPT_MODE, secret, browser, nonce).doFinal(content.getBytes(UTF_8));
      byte[] value =
          ByteBuffer.allocate(NONCE_BYTES + sealed.length).put(nonce).put(sealed).array();
      return Base64.getUrlEncoder().withoutPadding().encodeToString(value);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java runtime has AES-GCM", e);
    }
  }

  private @Nullable String decrypt(Browser browser) {
    String content = decrypt(secret, browser);
    return content == null ? decrypt(secret.previous(), browser) : content;
  }

  private static @Nullable String decrypt(LoginSecret secret, Browser browser) {
    String name = cookieName(secret, browser);
    for (Cookie cookie : ServerCookieDecoder.LAX.decodeAll(browser.cookies)) {
      if (cookie.name().equals(name)) {
        try {
          byte[] value = Base64.getUrlDecoder().decode(cookie.value());
          Cipher cipher = cipher(Cipher.DECRYPT_MODE, secret, browser, value);
          return new String(cipher.doFinal(value, NONCE_BYTES, value.length - NONCE_BYTES), UTF_8);
        } catch (GeneralSecurityException | IllegalArgumentException invalid) {
          return null;
        }
      }
    }
    return null;
  }

  private static Cipher cipher(int mode, LoginSecret secret, Browser browser, byte[] nonce)
      throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        mode,
        new SecretKeySpec(secret.hmac("console login " + browser.pageKey), "AES"),
        new GCMParameterSpec(TAG_BITS, nonce, 0, NONCE_BYTES));
    return cipher;
  }
}
