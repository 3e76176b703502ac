package io.starling.gateway.endpoint;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.util.AsciiString;
import io.starling.documents.expression.Context;
import io.starling.documents.expression.Expression;
import io.starling.gateway.endpoint.Endpoint.Action;
import io.starling.gateway.endpoint.Endpoint.Operation;
import io.starling.security.ticket.Tickets;
import io.starling.transport.http.HttpExchange;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Decides which headers pass between a client and a service (RFC 9110, section 7.6). */
public final class ProxyHeaders {

  /** What belongs to one connection (RFC 9110, section 7.6.1). */
  private static final List<AsciiString> OF_ONE_HOP =
      Stream.of(
              "connection",
              "host",
              "keep-alive",
              "proxy-authenticate",
              "proxy-authorization",
              "proxy-connection",
              "te",
              "trailer",
              "transfer-encoding",
              "upgrade",
              "expect",
              // What Netty says of a stream of HTTP/2.
              "x-http2-stream-id",
              "x-http2-scheme",
              "x-http2-path",
              "x-http2-stream-promise-id",
              "x-http2-stream-dependency-id",
              "x-http2-stream-weight")
          .map(AsciiString::cached)
          .toList();

  /** Only an expression that reads the whole of {@code request.headers} needs this header. */
  private static final List<String> ANY_HEADER = List.of("request", "headers", "*");

  /** With these, a service may respond to GET with a part of its body, or with none. */
  private static final List<String> CONDITIONAL =
      List.of("if-modified-since", "if-none-match", "if-range", "range");

  private ProxyHeaders() {}

  /** Returns a request's headers for the next hop, before the specification has changed them. */
  public static HttpHeaders of(HttpExchange exchange, Operation operation) {
    HttpHeaders headers = withoutConnectionOptions(exchange.headers());
    exchange.setForwardingHeaders(headers);
    boolean isRead =
        exchange.method().equals(HttpMethod.GET) || exchange.method().equals(HttpMethod.HEAD);
    if (isRead && !Forwarding.isUntouched(operation.onResult().body())) {
      CONDITIONAL.forEach(headers::remove);
    }
    int forwards = maxForwards(exchange);
    return forwards > 0 ? headers.setInt(HttpHeaderNames.MAX_FORWARDS, forwards - 1) : headers;
  }

  /** Returns how often an OPTIONS request can still be forwarded; negative if there is no limit. */
  public static int maxForwards(HttpExchange exchange) {
    return exchange.method().equals(HttpMethod.OPTIONS)
        ? exchange.headers().getInt(HttpHeaderNames.MAX_FORWARDS, -1)
        : -1;
  }

  /**
   * Returns the headers that a service gets.
   *
   * @param came the result of {@link #of}
   */
  static HttpHeaders toService(Action.Forward forward, Context context, HttpHeaders came) {
    HttpHeaders sent =
        forward.headers() == null ? came.copy() : specified(forward.headers(), context, came);
    OF_ONE_HOP.forEach(sent::remove);
    sent.remove(HttpHeaderNames.CONTENT_LENGTH);
    forward.dropped().forEach(name -> removeIfFromClient(name, sent, came));
    if (forward.dropsBearerTicket() && hasBearerTicket(came)) {
      removeIfFromClient(HttpHeaderNames.AUTHORIZATION, sent, came);
    }
    if (forward.dropsCookies()) {
      removeIfFromClient(HttpHeaderNames.COOKIE, sent, came);
    }
    return sent;
  }

  /** Returns the headers of a service's response that the client gets. */
  static HttpHeaders toClient(HttpHeaders response) {
    HttpHeaders kept = withoutConnectionOptions(response);
    OF_ONE_HOP.forEach(kept::remove);
    return kept;
  }

  /** An expression such as {@code request.headers |> without([a])} names all that are sent. */
  private static HttpHeaders specified(Expression said, Context context, HttpHeaders came) {
    if (!(said instanceof Expression.Members) && said.needs(ANY_HEADER)) {
      return Rendered.headers(said, withHeaders(context, came));
    }
    Object own = said.valueIn(context);
    HttpHeaders sent = came.copy();
    if (own instanceof Map<?, ?> values) {
      // CGI and WSGI read an underscore as a hyphen, so X_User would be a second X-User.
      List<String> names = values.keySet().stream().map(ProxyHeaders::hyphenated).toList();
      came.names().stream()
          .filter(name -> names.stream().anyMatch(hyphenated(name)::equalsIgnoreCase))
          .forEach(sent::remove);
    }
    return sent.add(Rendered.headers(said, own));
  }

  private static String hyphenated(Object name) {
    return name.toString().replace('_', '-');
  }

  private static Context withHeaders(Context context, HttpHeaders headers) {
    Map<?, ?> sent = (Map<?, ?>) Objects.requireNonNull(context.names().get("request"));
    OnDemand request = new OnDemand(RequestFacts.OF_REQUEST, sent::get);
    request.put("headers", RequestFacts.headers(headers));
    OnDemand names = new OnDemand(Set.of("security"), context.names()::get);
    names.put("request", request);
    return new Context(names, context.memory());
  }

  private static boolean hasBearerTicket(HttpHeaders headers) {
    String login = headers.get(HttpHeaderNames.AUTHORIZATION, "");
    return Tickets.isTicket(login.substring(login.indexOf(' ') + 1).strip());
  }

  /** Removes a header, unless the specification has given it a value of its own. */
  private static void removeIfFromClient(CharSequence name, HttpHeaders sent, HttpHeaders came) {
    if (Objects.equals(sent.get(name), came.get(name))) {
      sent.remove(name);
    }
  }

  /** Returns a copy without the headers that {@code Connection} names. */
  private static HttpHeaders withoutConnectionOptions(HttpHeaders headers) {
    HttpHeaders kept = headers.copy();
    for (String value : headers.getAll(HttpHeaderNames.CONNECTION)) {
      for (String name : value.split(",", -1)) {
        kept.remove(name.strip());
      }
    }
    return kept;
  }
}
