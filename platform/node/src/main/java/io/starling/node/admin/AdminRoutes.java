package io.starling.node.admin;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.starling.kit.admin.AdminApi;
import io.starling.node.config.MetricsSettings;
import io.starling.node.data.Readiness;
import io.starling.node.data.Readiness.State;
import io.starling.transport.http.HttpExchange;
import io.starling.transport.http.HttpRoutes;
import io.starling.wamp.text.FailureText;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the admin listeners serve:
 *
 * <ul>
 *   <li>{@code /ping}: always 200 with {@code pong};
 *   <li>{@code /live}: 200, or 503 if the node needs a restart;
 *   <li>{@code /serving} and {@code /ready}: 200 or 503, with the {@link Readiness} state and a
 *       line for each suspended listener;
 *   <li>{@code /metrics}: for Prometheus, unless switched off.
 * </ul>
 */
public final class AdminRoutes {
  private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";
  private static final Uri NODE_STATUS = Uri.of("starling.node.status");

  private AdminRoutes() {}

  /**
   * Creates the routes.
   *
   * @param suspended the time of each suspension, by listener name
   * @param metrics the result of {@link #metrics}; null if metrics are switched off
   */
  static HttpRoutes of(
      BooleanSupplier needsRestart,
      Readiness readiness,
      Map<String, Instant> suspended,
      HttpRoutes.@Nullable Handler metrics) {
    HttpRoutes routes = new HttpRoutes();
    BiConsumer<String, HttpRoutes.Handler> get =
        (path, handler) ->
            routes.add(HttpMethod.GET, path, handler).add(HttpMethod.GET, path + "/", handler);
    get.accept("/ping", exchange -> exchange.respond(HttpResponseStatus.OK, "pong\n"));
    get.accept("/live", exchange -> live(exchange, needsRestart.getAsBoolean()));
    get.accept(
        "/serving", exchange -> check(exchange, readiness.state(), State::isServing, suspended));
    get.accept("/ready", exchange -> check(exchange, readiness.state(), State::isReady, suspended));
    if (metrics != null) {
      get.accept("/metrics", metrics);
    }
    return routes;
  }

  /**
   * Returns the handler of {@code /metrics}.
   *
   * @param text writes the metrics, which is too slow for an event loop
   */
  static HttpRoutes.Handler metrics(MetricsSettings settings, AdminApi api, Supplier<String> text) {
    HttpRoutes.Handler open = exchange -> metrics(exchange, text);
    return settings.requireLogin() ? api.onlyForCallersOf(NODE_STATUS, open) : open;
  }

  private static void live(HttpExchange exchange, boolean needsRestart) {
    if (needsRestart) {
      exchange.respond(HttpResponseStatus.SERVICE_UNAVAILABLE, "store_failed\n");
    } else {
      exchange.respond(HttpResponseStatus.OK, "live\n");
    }
  }

  private static void check(
      HttpExchange exchange, State state, Predicate<State> passes, Map<String, Instant> suspended) {
    StringBuilder text = new StringBuilder(state.label()).append('\n');
    suspended.forEach(
        (name, since) ->
            text.append(name)
                .append(" was suspended by an administrator at ")
                .append(since)
                .append('\n'));
    exchange.respond(
        passes.test(state) ? HttpResponseStatus.OK : HttpResponseStatus.SERVICE_UNAVAILABLE,
        text.toString());
  }

  private static void metrics(HttpExchange exchange, Supplier<String> metrics) {
    Thread.startVirtualThread(
        () -> {
          String text;
          try {
            text = metrics.get();
          } catch (RuntimeException e) {
            exchange.respond(
                HttpResponseStatus.INTERNAL_SERVER_ERROR,
                "metrics failed: " + FailureText.of(e) + "\n");
            throw e;
          }
          exchange.respond(HttpResponseStatus.OK, PROMETHEUS, text);
        });
  }
}
