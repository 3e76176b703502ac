package io.starling.gateway.endpoint;

import io.netty.handler.codec.http.DefaultHttpHeaders;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which headers pass between a client and a service (RFC 9110, section 7.6). */
public final class ProxyHeaders {

  /** The hop-by-hop headers (RFC 9110, section 7.6.1). */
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
              // Netty adds these to HTTP/2 requests.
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
      List.of("accept-encoding", "accept-language", "if-modified-since", "if-range", "range");

  /** Without these, a write could overwrite a change that its client has not seen. */
  private static final List<String> PRECONDITIONS =
      List.of("if-match", "if-none-match", "if-unmodified-since");

  private static final Pattern PUNCTUATION = Pattern.compile("[^a-z0-9-]");

  private ProxyHeaders() {}

  /** Returns a request's headers for the next hop, before the specification has set its own. */
  public static HttpHeaders of(HttpExchange exchange, Action.Forward forward, Operation operation) {
    HttpHeaders headers = withoutConnectionOptions(exchange.headers());
    exchange.setForwardingHeaders(headers);
    int forwards = maxForwards(exchange);
    if (forwards > 0) {
      headers.setInt(HttpHeaderNames.MAX_FORWARDS, forwards - 1);
    }
    boolean isRead =
        exchange.method().equals(HttpMethod.GET) || exchange.method().equals(HttpMethod.HEAD);
    if (isRead && !Forwarding.passesPartialResponse(operation.onResult())) {
      CONDITIONAL.forEach(headers::remove);
    }
    return forward.headers() == null || choosesAll(forward.headers())
        ? headers
        : kept(headers, forward, operation, isRead);
  }

  /** Any header can be a credential, so an action with its own headers keeps only known ones. */
  private static HttpHeaders kept(
      HttpHeaders all, Action.Forward forward, Operation operation, boolean isRead) {
    List<String> names = new ArrayList<>(OF_PROXY);
    names.addAll(forward.passed());
    if (Forwarding.passesBody(forward)) {
      names.addAll(OF_REQUEST_BODY);
    }
    boolean passesResponse = Forwarding.isUntouched(operation.onResult().body());
    if (passesResponse) {
      names.addAll(OF_RESPONSE_BODY);
    }
    if (passesResponse || !isRead) {
      names.addAll(PRECONDITIONS);
    }
    if (!Forwarding.readsBody(operation.onResult()) && !Forwarding.readsBody(operation.onError())) {
      names.add("accept");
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
    if (!kept.contains(HttpHeaderNames.ACCESS_CONTROL_ALLOW_ORIGIN)) {
      // Services send it to pages that they refuse, too. It must not count for an added origin.
      kept.remove(HttpHeaderNames.ACCESS_CONTROL_ALLOW_CREDENTIALS);
    }
    return kept;
  }

  private static HttpHeaders specified(Expression said, Context context, HttpHeaders came) {
    if (choosesAll(said)) {
      return chosen(said, context, RequestFacts.headers(came));
    }
    Object own = said.valueIn(context);
    HttpHeaders sent = came.copy();
    if (own instanceof Map<?, ?> values) {
      values.keySet().forEach(name -> sent.remove(String.valueOf(name)));
    }
    return sent.add(Rendered.headers(said, own));
  }

  /**
   * Returns the headers that an expression makes of the client's. CGI and WSGI servers read {@code
   * x_user} as {@code x-user}, so the client's other spellings of a header that the expression sets
   * or names are removed.
   */
  @SuppressWarnings("ReferenceEquality") // A client can send the value that the expression sets.
  private static HttpHeaders chosen(Expression said, Context context, Map<String, String> came) {
    Object chosen = said.valueIn(withHeaders(context, came));
    HttpHeaders sent = Rendered.headers(said, chosen);
    Set<String> own = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    SentSecrets.addConstants(said, own);
    if (chosen instanceof Map<?, ?> values) {
      values.forEach(
          (name, value) -> {
            String text = String.valueOf(name);
            if (value == null) {
              sent.remove(text);
            }
            if (value == null || value != came.get(text)) {
              own.add(text);
            }
          });
    }
    Set<String> taken = own.stream().map(ProxyHeaders::merged).collect(Collectors.toSet());
    came.keySet().stream()
        .filter(name -> taken.contains(merged(name)) && !own.contains(name))
        .forEach(sent::remove);
    return sent;
  }

  private static String merged(String name) {
    return PUNCTUATION.matcher(name.toLowerCase(Locale.ROOT)).replaceAll("-");
  }

  private static Context withHeaders(Context context, Map<String, String> headers) {
    Map<?, ?> sent = (Map<?, ?>) Objects.requireNonNull(context.names().get("request"));
    OnDemand request = new OnDemand(RequestFacts.OF_REQUEST, sent::get);
    request.put("headers", headers);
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
