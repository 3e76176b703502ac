package io.starling.gateway.endpoint;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.Expression.Constant;
import io.starling.gateway.endpoint.Endpoint.Action;
import io.starling.gateway.endpoint.Endpoint.Operation;
import io.starling.gateway.endpoint.Endpoint.Reply;
import io.starling.gateway.endpoint.Endpoint.Security;
import io.starling.kit.endpoint.Cors;
import io.starling.transport.http.HttpExchange;
import java.util.List;
import java.util.Map;

/**
 * Forwards the CORS preflight for an action with {@code cors: service}. A preflight has no login,
 * so the service gets nothing that could be a credential, and the client gets none of the service's
 * body.
 */
public final class ServicePreflight {

  private static final Expression NO_HEADERS = new Constant(Map.of());
  private static final Expression EMPTY = new Constant("");
  private static final Reply WITHOUT_BODY = new Reply(null, NO_HEADERS, EMPTY, null);

  private static final List<String> PASSED =
      List.of(
          "origin",
          "access-control-request-headers",
          "access-control-request-method",
          "access-control-request-private-network");

  private ServicePreflight() {}

  /** Returns an endpoint that forwards the request if it is such a preflight, or else the route. */
  public static Endpoint orElse(Endpoint route, HttpExchange exchange) {
    if (!Cors.isPreflight(exchange)) {
      return route;
    }
    Operation asked =
        route.operation(exchange.headers().get(HttpHeaderNames.ACCESS_CONTROL_REQUEST_METHOD));
    if (asked == null
        || !(asked.action() instanceof Action.Forward forward)
        || forward.cors() != CorsPolicy.SERVICE) {
      return route;
    }
    Operation preflight =
        new Operation(
            withoutCredentials(forward),
            WITHOUT_BODY,
            WITHOUT_BODY,
            Conditions.of(WITHOUT_BODY),
            asked.timeout(),
            0,
            Passing.NOTHING);
    return new Endpoint(
        route.specification(),
        route.realm(),
        route.path(),
        new Security.Open(),
        route.schemes(),
        route.media(),
        route.languages(),
        route.statusCodes(),
        Map.of("OPTIONS", preflight));
  }

  private static Action.Forward withoutCredentials(Action.Forward forward) {
    return new Action.Forward(
        forward.upstream(),
        /* method= */ null,
        forward.path(),
        forward.query() == null ? null : EMPTY,
        NO_HEADERS,
        /* body= */ null,
        forward.connectTimeout(),
        forward.timeout(),
        forward.retries(),
        PASSED,
        /* dropped= */ List.of(),
        /* dropsBearerTicket= */ false,
        /* dropsCookies= */ true,
        CorsPolicy.SERVICE_PREFLIGHT);
  }
}
