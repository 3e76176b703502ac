package io.starling.gateway.endpoint;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.util.AsciiString;
import io.starling.documents.expression.Context;
import io.starling.documents.expression.Expression;
import io.starling.gateway.endpoint.Endpoint.Action;
import io.starling.gateway.endpoint.Endpoint.Reply;
import io.starling.security.ticket.Tickets;
import io.starling.transport.http.HttpExchange;
import java.util.ArrayList;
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

  private static final List<String> OF_PROXY =
      List.of(
          "forwarded",
          "max-forwards",
          "via",
          "x-forwarded-for",
          "x-forwarded-host",
          "x-forwarded-proto",
          "x-real-ip");

  private static final List<String> OF_REQUEST_BODY =
      List.of(
          "content-disposition",
          "content-encoding",
          "content-language",
          "content-range",
          "content-type");

  private static final List<String> OF_RESPONSE_BODY =
      List.of(
          "accept",
          "accept-encoding",
          "accept-language",
          "if-match",
          "if-modified-since",
          "if-none-match",
          "if-range",
          "if-unmodified-since",
          "range");

  private ProxyHeaders() {}

  /** Returns a request's headers for the next hop, before the specification has set its own. */
  public static HttpHeaders of(HttpExchange exchange, Action.Forward forward, Reply onResult) {
    HttpHeaders headers = withoutConnectionOptions(exchange.headers());
    exchange.setForwardingHeaders(headers);
    int forwards = maxForwards(exchange);
    if (forwards > 0) {
      headers.setInt(HttpHeaderNames.MAX_FORWARDS, forwards - 1);
    }
    boolean passesResponse = Forwarding.isUntouched(onResult.body());
    boolean isRead =
        exchange.method().equals(HttpMethod.GET) || exchange.method().equals(HttpMethod.HEAD);
    if (isRead && !passesResponse) {
      CONDITIONAL.forEach(headers::remove);
    }
    return forward.headers() == null || choosesAll(forward.headers())
        ? headers
        : kept(headers, forward, passesResponse);
  }

  /** Any header can be a credential, so an action with its own headers keeps only known ones. */
  private static HttpHeaders kept(HttpHeaders all, Action.Forward forward, boolean passesResponse) {
    List<String> names = new ArrayList<>(OF_PROXY);
    names.addAll(forward.passed());
    if (Forwarding.passesBody(forward)) {
      names.addAll(OF_REQUEST_BODY);
    }
    if (passesResponse) {
      names.addAll(OF_RESPONSE_BODY);
    }
    HttpHeaders kept = new DefaultHttpHeaders();
    names.forEach(name -> kept.set(name, all.getAll(name)));
    return kept;
  }

  /** An expression such as {@code request.headers |> without([a])} names all that are sent. */
  private static boolean choosesAll(Expression headers) {
    return !(headers instanceof Expression.Members) && headers.needs(ANY_HEADER);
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

  private static HttpHeaders specified(Expression said, Context context, HttpHeaders came) {
    if (choosesAll(said)) {
      return Rendered.headers(said, withHeaders(context, came));
    }
    Object own = said.valueIn(context);
    HttpHeaders sent = came.copy();
    if (own instanceof Map<?, ?> values) {
      values.keySet().forEach(name -> sent.remove(String.valueOf(name)));
    }
    return sent.add(Rendered.headers(said, own));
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
