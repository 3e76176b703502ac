package io.starling.crossbar.bridge;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.starling.kit.endpoint.ApiError;
import io.starling.router.port.Origin;
import io.starling.security.model.Cidr;
import io.starling.transport.http.HttpExchange;
import java.net.InetAddress;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The checks that need only the head of a request. The statuses are Crossbar.io's. */
final class Admission {

  private Admission() {}

  /**
   * Checks a request.
   *
   * @throws ApiError if the endpoint refuses it
   */
  static void check(EndpointSettings endpoint, HttpExchange exchange) {
    if (!exchange.method().equals(HttpMethod.POST) && !exchange.method().equals(HttpMethod.PUT)) {
      throw new ApiError(405, "method_not_allowed", "the method must be POST or PUT");
    }
    checkClient(endpoint, exchange);
    checkContentType(endpoint, exchange.headers().get(HttpHeaderNames.CONTENT_TYPE));
    if (exchange.bodyLength() > endpoint.bodySize().bytes()) {
      throw new ApiError(413, "too_long", "the body is larger than " + endpoint.bodySize());
    }
  }

  private static void checkClient(EndpointSettings endpoint, HttpExchange exchange) {
    Origin origin = exchange.origin();
    InetAddress address = Cidr.address(origin.address() == null ? "127.0.0.1" : origin.address());
    if (!endpoint.requireIp().isEmpty()
        && endpoint.requireIp().stream().noneMatch(network -> network.contains(address))) {
      throw ApiError.invalid(
          "the endpoint does not accept requests from " + address.getHostAddress());
    }
    if (endpoint.requireTls() && !exchange.scheme().equals("https")) {
      throw ApiError.invalid("the endpoint accepts requests only over HTTPS");
    }
    // As with anonymous logins, a browser on this machine must not lend its address to any page.
    if (endpoint.secret() == null && origin.stranger() != null && address.isLoopbackAddress()) {
      throw new ApiError(
          403,
          "origin_not_allowed",
          "this web page's origin is not allowed; to allow it, add it to listeners."
              + origin.listener()
              + ".origins");
    }
  }

  private static void checkContentType(EndpointSettings endpoint, @Nullable String header) {
    if (header == null) {
      return;
    }
    String[] parts = header.toLowerCase(Locale.ROOT).replaceAll("[\\s\"]", "").split(";", -1);
    if (endpoint.type() != EndpointSettings.Type.WEBHOOK && !parts[0].equals("application/json")) {
      throw ApiError.invalid("the content type must be application/json");
    }
    for (String part : parts) {
      if (part.startsWith("charset=") && !part.matches("charset=utf-?8")) {
        throw ApiError.invalid("the charset must be UTF-8");
      }
    }
  }
}
