package io.starling.openid.provider;

import io.netty.handler.codec.http.cookie.CookieHeaderNames.SameSite;
import io.netty.handler.codec.http.cookie.DefaultCookie;
import io.netty.handler.codec.http.cookie.ServerCookieEncoder;
import io.starling.router.port.LoginCookies;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Where a browser sends a cookie. Every cookie is {@code HttpOnly} and {@code Secure}.
 *
 * @param domain null for only the host that has set the cookie
 */
public record CookieScope(@Nullable String domain, SameSite sameSite) {

  /** {@code Strict} would drop a cookie on the way back from the provider. */
  public static final CookieScope HOST = new CookieScope(null, SameSite.Lax);

  /** Returns the full name of a cookie. Its prefix makes browsers enforce the scope. */
  public String name(String rest) {
    return (domain == null ? LoginCookies.HOST_PREFIX : LoginCookies.DOMAIN_PREFIX) + rest;
  }

  /** Returns the {@code Set-Cookie} header that sets a cookie. */
  public String set(String name, String value, Duration lifetime) {
    DefaultCookie cookie = new DefaultCookie(name, value);
    cookie.setPath("/");
    cookie.setDomain(domain);
    cookie.setMaxAge(lifetime.toSeconds());
    cookie.setSecure(true);
    cookie.setHttpOnly(true);
    cookie.setSameSite(sameSite);
    return ServerCookieEncoder.LAX.encode(cookie);
  }

  /** Returns the {@code Set-Cookie} header that deletes a cookie. */
  public String delete(String name) {
    return set(name, "", Duration.ZERO);
  }
}
