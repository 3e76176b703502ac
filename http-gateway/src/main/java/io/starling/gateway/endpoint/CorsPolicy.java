package io.starling.gateway.endpoint;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.starling.kit.endpoint.Cors;
import java.util.List;
import java.util.Locale;

/** The CORS headers that the gateway adds to a response. */
public enum CorsPolicy {
  /** Any page can read it, but not with a login that the browser adds. */
  OPEN,

  /** A page can also send the login cookie, which the router accepts only from allowed pages. */
  WITH_COOKIE,

  /** The cookie is allowed only if the service or the specification has named an origin. */
  WITH_COOKIE_IF_OPENED,

  /** The gateway adds nothing. */
  SERVICE,

  /** Only the service's CORS headers pass, because the request had no login. */
  SERVICE_PREFLIGHT;

  /** Changes the headers of a response. */
  public void applyTo(HttpHeaders response, HttpHeaders request) {
    switch (this) {
      case OPEN -> Cors.addTo(response, request);
      case WITH_COOKIE -> {
        Cors.allowCookies(response, request);
        Cors.addTo(response, request);
      }
      case WITH_COOKIE_IF_OPENED ->
          (response.contains(HttpHeaderNames.ACCESS_CONTROL_ALLOW_ORIGIN) ? WITH_COOKIE : OPEN)
              .applyTo(response, request);
      case SERVICE -> {}
      case SERVICE_PREFLIGHT ->
          List.copyOf(response.names()).stream()
              .filter(name -> !isOfCors(name.toLowerCase(Locale.ROOT)))
              .forEach(response::remove);
    }
  }

  private static boolean isOfCors(String name) {
    return name.startsWith("access-control-") || name.equals("vary");
  }
}
