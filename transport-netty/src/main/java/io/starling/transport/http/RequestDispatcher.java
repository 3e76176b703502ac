package io.starling.transport.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.starling.transport.link.ConnectionInfo;
import io.starling.transport.link.ListenerContext;
import io.starling.transport.link.NettyLoop;
import io.starling.transport.link.StreamProtocol;
import io.starling.transport.metrics.TransportCounter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides what serves each request of one connection: the WebSocket upgrade, a WAMP transport or a
 * route. It refuses requests that none of them may serve.
 *
 * <p>Threads: confined to the connection's loop.
 */
final class RequestDispatcher {

  private static final Logger log = LoggerFactory.getLogger(RequestDispatcher.class);

  private static final String MALFORMED = "invalid_argument";
  private static final String FOREIGN =
      "only local origins and host names are served; the log explains how to allow others";

  private final HttpConnection connection;
  private final NettyLoop loop;
  private final Channel channel;
  private final ListenerContext listenerContext;
  private final HttpSettings settings;
  private final HttpRoutes routes;
  private final Pages pages;
  private final List<HttpTransports<?>> transports;

  RequestDispatcher(
      HttpConnection connection,
      NettyLoop loop,
      Channel channel,
      ListenerContext listenerContext,
      HttpService service) {
    this.connection = connection;
    this.loop = loop;
    this.channel = channel;
    this.listenerContext = listenerContext;
    this.settings = service.settings();
    this.routes = service.routes();
    this.pages = service.pages();
    this.transports = service.transports();
  }

  void dispatch(FullHttpRequest request) {
    if (!request.decoderResult().isSuccess()) {
      refuseMalformed(request.decoderResult().cause());
      return;
    }
    if (request.protocolVersion().majorVersion() != 1) {
      refuse(
          HttpResponseStatus.HTTP_VERSION_NOT_SUPPORTED,
          "version_not_supported",
          request.protocolVersion() + " is not supported; use HTTP/1.1 or HTTP/2",
          true);
      return;
    }
    ConnectionInfo connectionInfo =
        listenerContext.arrival(channel, ForwardedHeaders.hops(request.headers()));
    if (connectionInfo == null) {
      refuse(HttpResponseStatus.BAD_REQUEST, MALFORMED, ForwardedHeaders.CONTRADICTION, true);
      return;
    }
    connectionInfo = LoginCookieHeaders.take(request.headers(), connectionInfo);
    HttpExchange exchange = new HttpExchange(connection, routes, request, connectionInfo);
    String path;
    try {
      path = exchange.path();
    } catch (IllegalArgumentException malformed) {
      refuse(HttpResponseStatus.BAD_REQUEST, MALFORMED, "malformed target", false);
      return;
    }
    boolean isUpgrade =
        request.headers().containsValue(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET, true);
    StreamProtocol protocol = isUpgrade ? routes.upgradeAt(path) : routes.webSocketAt(path);
    boolean isWebSocket = protocol != null || (isUpgrade && settings.upgradesAt(path));
    if (listenerContext.isSuspended() && (isWebSocket || opensSession(path))) {
      connection.sendAway();
      refuse(HttpResponseStatus.SERVICE_UNAVAILABLE, "suspended", HttpConnection.SUSPENDED, false);
      return;
    }
    if (isOfWebSocket(path)) {
      HttpRoutes.FrontPage front = routes.front();
      if (front != null
          && isVisit(request)
          && pages.admitVisit(request.headers(), connectionInfo)) {
        call(it -> HttpRoutes.show(front, it, HttpResponseStatus.UPGRADE_REQUIRED), exchange);
      } else {
        upgrade(request, path, connectionInfo, null);
      }
      return;
    }
    if (isWebSocket) {
      upgrade(request, path, connectionInfo, protocol);
      return;
    }
    if (connectionInfo.tooMany()) {
      refuseAddress(path);
      return;
    }
    for (HttpTransports<?> kind : transports) {
      if (kind.serves(path)) {
        kind.handle(exchange, path);
        return;
      }
    }
    if (listenerContext.isSuspended()) {
      connection.sendAway();
    }
    if (!pages.admitVisit(request.headers(), connectionInfo)) {
      loop.counters().add(TransportCounter.HTTP_PAGES_REFUSED);
      refuse(HttpResponseStatus.FORBIDDEN, "origin_not_allowed", FOREIGN, false);
      return;
    }
    if (request.content().readableBytes() > Math.max(settings.bodySize(), routes.bodySize())) {
      refuse(
          HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE,
          HttpConnection.TOO_LONG,
          HttpConnection.BODY_TOO_LONG,
          true);
      return;
    }
    switch (routes.find(request.method(), path)) {
      case HttpRoutes.Match.Found found -> call(found.handler(), exchange);
      case HttpRoutes.Match.OtherMethods other -> {
        FullHttpResponse response =
            connection.error(
                HttpResponseStatus.METHOD_NOT_ALLOWED,
                "method_not_allowed",
                request.method() + " is not allowed for this path");
        response.headers().set(HttpHeaderNames.ALLOW, String.join(", ", other.allowed()));
        connection.responses().respond(response);
      }
      case HttpRoutes.Match.Unknown _ ->
          refuse(HttpResponseStatus.NOT_FOUND, "not_found", "nothing is here", false);
    }
  }

  private boolean isOfWebSocket(String path) {
    return !settings.webSocketPath().isEmpty() && path.equals(settings.webSocketPath());
  }

  private boolean opensSession(String path) {
    return isOfWebSocket(path) || transports.stream().anyMatch(kind -> kind.opens(path));
  }

  private static void call(HttpRoutes.Handler handler, HttpExchange exchange) {
    try {
      handler.handle(exchange);
    } catch (RuntimeException bug) {
      log.atError().setCause(bug).log("an HTTP handler failed");
      if (!exchange.isResponded()) {
        exchange.respond(HttpResponseStatus.INTERNAL_SERVER_ERROR, "");
      }
    }
  }

  /** Returns whether a person has opened the WebSocket URL in a browser. */
  private static boolean isVisit(FullHttpRequest request) {
    String accepted = request.headers().get(HttpHeaderNames.ACCEPT);
    return accepted != null
        && accepted.contains("text/html")
        && request.method().equals(HttpMethod.GET)
        && !request.headers().contains(HttpHeaderNames.UPGRADE);
  }

  private void upgrade(
      FullHttpRequest request,
      String path,
      ConnectionInfo connectionInfo,
      @Nullable StreamProtocol protocol) {
    WebSocketUpgrade.Endpoint endpoint = new WebSocketUpgrade.Endpoint(settings, pages, protocol);
    switch (WebSocketUpgrade.judge(request, connectionInfo, endpoint, connection.account())) {
      case WebSocketUpgrade.Refused refused -> {
        loop.counters().add(TransportCounter.HANDSHAKES_REFUSED_WEBSOCKET);
        FullHttpResponse response = plain(refused.status(), refused.reason());
        refused.headers().forEach((name, value) -> response.headers().set(name, value));
        connection.responses().respond(response);
      }
      case WebSocketUpgrade.Agreed agreed -> {
        ConnectionInfo client =
            protocol == null
                ? LoginCookieHeaders.issue(
                    routes, request.headers(), connectionInfo, agreed.headers())
                : connectionInfo;
        HttpPipeline.becomeWebSocket(
            loop,
            channel,
            agreed,
            pages.arrived(request.headers(), client, true),
            WebSocketUpgrade.keptHeaders(request.headers(), settings, path));
      }
    }
  }

  private static FullHttpResponse plain(HttpResponseStatus status, String text) {
    FullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1, status, Unpooled.copiedBuffer(text, StandardCharsets.UTF_8));
    response.headers().set(HttpHeaderNames.CONTENT_TYPE, "text/plain; charset=utf-8");
    return response;
  }

  private void refuseAddress(String path) {
    if (opensSession(path)) {
      loop.counters().add(TransportCounter.HANDSHAKES_REFUSED_HTTP_TRANSPORT);
    }
    refuse(
        HttpResponseStatus.SERVICE_UNAVAILABLE,
        "too_many_connections",
        HttpConnection.TOO_MANY,
        true);
  }

  private void refuseMalformed(Throwable cause) {
    switch (cause) {
      case TooLongHttpLineException _ ->
          refuse(
              HttpResponseStatus.REQUEST_URI_TOO_LONG,
              "uri_too_long",
              "the request line is longer than " + HttpPipeline.LINE_MAX + " bytes",
              true);
      case TooLongHttpHeaderException _ ->
          refuse(
              HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE,
              "headers_too_long",
              "the headers are longer than " + HttpPipeline.HEADERS_MAX + " bytes",
              true);
      default -> refuse(HttpResponseStatus.BAD_REQUEST, MALFORMED, "malformed request", true);
    }
  }

  private void refuse(HttpResponseStatus status, String code, String text, boolean close) {
    FullHttpResponse response = connection.error(status, code, text);
    if (close) {
      response.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
    }
    connection.responses().respond(response);
  }
}
