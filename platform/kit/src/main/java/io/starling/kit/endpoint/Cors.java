package io.starling.kit.endpoint;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.starling.transport.http.HttpExchange;
import java.util.Collection;

/**
 * Sets the gateway's CORS headers (Fetch, "CORS protocol"). The page's origin has already been
 * checked against the listener's origins.
 */
public final class Cors {

  private static final String ANY = "*";
  private static final String DAY = "86400";
  private static final String HEADERS =
      "accept, accept-language, authorization, content-type, origin, x-csrf-token,"
          + " x-requested-with";

  private Cors() {}

  /** Returns whether a request is a CORS preflight. */
  public static boolean isPreflight(HttpExchange exchange) {
    return exchange.method().equals(HttpMethod.OPTIONS)
        && exchange.headers().contains(HttpHeaderNames.ACCESS_CONTROL_REQUEST_METHOD);
  }

  /** Adds the CORS headers that a response lacks. */
  public static void addTo(HttpHeaders answer, HttpHeaders request) {
    String origin = request.get(HttpHeaderNames.ORIGIN);
    if (origin != null && !answer.contains(HttpHeaderNames.ACCESS_CONTROL_ALLOW_ORIGIN)) {
      answer.set(HttpHeaderNames.ACCESS_CONTROL_ALLOW_ORIGIN, origin);
      answer.add(HttpHeaderNames.VARY, HttpHeaderNames.ORIGIN);
    }
    if (origin != null && !answer.contains(HttpHeaderNames.ACCESS_CONTROL_EXPOSE_HEADERS)) {
      answer.set(
          HttpHeaderNames.ACCESS_CONTROL_EXPOSE_HEADERS, "location, retry-after, x-request-id");
    }
    if (ANY.equals(answer.get(HttpHeaderNames.ACCESS_CONTROL_ALLOW_ORIGIN))) {
      answer.remove(HttpHeaderNames.ACCESS_CONTROL_ALLOW_CREDENTIALS);
    }
  }

  /**
   * Lets a script send the login cookie, and read the response. Call it before {@link #addTo}. The
   * router ignores the cookie of a page that the login does not allow.
   */
  public static void allowCookies(HttpHeaders answer, HttpHeaders request) {
    if (request.contains(HttpHeaderNames.ORIGIN)) {
      setMissing(answer, HttpHeaderNames.ACCESS_CONTROL_ALLOW_CREDENTIALS, "true");
    }
  }

  /** Adds the headers that a preflight response lacks. */
  public static void addPreflightTo(
      HttpHeaders answer, Collection<String> methods, HttpHeaders request) {
    setMissing(answer, HttpHeaderNames.ACCESS_CONTROL_ALLOW_METHODS, String.join(", ", methods));
    setMissing(
        answer,
        HttpHeaderNames.ACCESS_CONTROL_ALLOW_HEADERS,
        request.get(HttpHeaderNames.ACCESS_CONTROL_REQUEST_HEADERS, HEADERS));
    setMissing(answer, HttpHeaderNames.ACCESS_CONTROL_MAX_AGE, DAY);
  }

  private static void setMissing(HttpHeaders answer, CharSequence name, String value) {
    if (!answer.contains(name)) {
      answer.set(name, value);
    }
  }
}
