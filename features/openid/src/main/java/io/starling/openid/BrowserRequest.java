package io.starling.openid;

import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.starling.kit.endpoint.Answer;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.endpoint.Cors;
import io.starling.openid.provider.RunningProvider;
import io.starling.router.port.LoginCookies;
import io.starling.router.port.Origin;
import io.starling.transport.http.HttpExchange;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A request to one of a provider's paths, copied from its exchange.
 *
 * @param query the parameters that occur exactly once
 */
record BrowserRequest(
    HttpExchange exchange, RunningProvider provider, Origin origin, Map<String, String> query) {

  static BrowserRequest withoutQuery(HttpExchange exchange, RunningProvider provider) {
    return new BrowserRequest(exchange, provider, exchange.origin(), Map.of());
  }

  static BrowserRequest of(HttpExchange exchange, RunningProvider provider) {
    Map<String, String> query = new HashMap<>();
    try {
      exchange.query().forEach((name, values) -> query.put(name, single(name, values)));
    } catch (IllegalArgumentException malformed) {
      throw ApiError.invalid("the query is not UTF-8");
    }
    return new BrowserRequest(exchange, provider, exchange.origin(), query);
  }

  private static String single(String name, List<String> values) {
    if (values.size() > 1) {
      throw ApiError.invalid("the query has the parameter " + name + " more than once");
    }
    return values.getFirst();
  }

  LoginCookies cookies() {
    return origin.cookies();
  }

  /**
   * Returns whether a script has made the request, and so cannot follow a redirect to a provider.
   */
  boolean isFromScript() {
    HttpHeaders headers = exchange.headers();
    return !headers.get("sec-fetch-mode", "navigate").equals("navigate")
        || headers.contains("x-requested-with");
  }

  /**
   * Returns the allowed address in {@code return_to}, in Bondy's {@code redirect_uri}, or in the
   * header of a proxy that cannot encode its request's address for a query.
   */
  URI returnUrl() {
    String fallback =
        query.getOrDefault("redirect_uri", exchange.headers().get("x-starling-return-to"));
    URI url = provider.settings().returnUrl(query.getOrDefault("return_to", fallback));
    if (url == null) {
      throw new ApiError(
          400, "return_url_not_allowed", "return_to must be a URL in the provider's return_urls");
    }
    return url;
  }

  /** Returns how long ago the user may have authenticated, or null if the query sets no limit. */
  @Nullable Duration maxAge() {
    String seconds = query.get("max_age");
    if (seconds != null && !seconds.matches("\\d{1,9}")) {
      throw ApiError.invalid("max_age must be a number of seconds");
    }
    return seconds == null ? null : Duration.ofSeconds(Long.parseLong(seconds));
  }

  static Answer redirect(URI location) {
    return new Answer(303, Map.of("location", location.toString()), Map.of())
        .with("Location", location.toString());
  }

  private boolean wantsPage() {
    return !isFromScript()
        && exchange.headers().get(HttpHeaderNames.ACCEPT, "").contains("text/html");
  }

  /** Sends an answer as JSON, except that a person gets an error as a page. */
  void respond(Answer answer) {
    FullHttpResponse response =
        answer.status() >= 400 && wantsPage() && answer.value() instanceof Map<?, ?> error
            ? ErrorPage.of(answer, error, provider.settings().returnUrls().getFirst())
            : answer.response();
    response.headers().set("Referrer-Policy", "no-referrer");
    String page = exchange.headers().get(HttpHeaderNames.ORIGIN);
    if (page != null && provider.settings().allowsPage(page)) {
      Cors.allowCookies(response.headers(), exchange.headers());
      Cors.addTo(response.headers(), exchange.headers());
    }
    exchange.respond(response);
  }
}
