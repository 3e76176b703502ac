package io.starling.transport.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.starling.transport.link.AddressLimit;
import io.starling.transport.link.ConnectionInfo;
import io.starling.transport.link.HttpLink;
import io.starling.transport.link.NettyLoop;
import io.starling.transport.metrics.TransportCounter;
import io.starling.wamp.auth.RandomBytes;
import io.starling.wamp.message.ProtocolViolation;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A listener's HTTP transports of one kind. Their clients send one request per message or batch.
 *
 * <pre>
 *   POST path/open         {"protocols": [...]}  200 {"protocol": chosen, "transport": id}
 *   POST path/ID/send      a message or a batch  2xx, 400 when it is malformed
 *        path/ID/receive                         see the subclasses
 *   POST path/ID/close                           2xx
 * </pre>
 *
 * <p>Errors are {@code {"error": code, "code": code, "message": text}}, with Bondy's codes. A
 * transport that is unknown, has ended, or belongs to another listener or client certificate yields
 * 404. The allowed origins are the same as for WebSockets.
 *
 * <p>Threads: safe for all loops.
 */
abstract class HttpTransports<L extends HttpLink> {

  private static final String OPEN = "open";
  private static final String PREFLIGHT_SECONDS = "600";
  private static final int ID_OCTETS = 18;

  private record Transport<L>(L link, @Nullable String certificate) {}

  /** A negotiated subprotocol. */
  interface Choice<L extends HttpLink> {

    /** Returns the name that the client offered. */
    String name();

    L newLink(NettyLoop loop, Runnable forget);
  }

  final HttpSettings settings;
  private final Pages pages;
  private final String basePath;
  private final String prefix;
  private final int transportsMax;
  private final AddressLimit perAddress;
  private final Map<String, Transport<L>> transports = new ConcurrentHashMap<>();
  private final AtomicInteger count = new AtomicInteger();

  HttpTransports(
      HttpSettings settings, Pages pages, String path, int transportsMax, AddressLimit perAddress) {
    this.settings = settings;
    this.pages = pages;
    this.basePath = path;
    this.prefix = path + "/";
    this.transportsMax = transportsMax;
    this.perAddress = perAddress;
  }

  /** Returns the HTTP method of {@code receive} requests. */
  abstract HttpMethod receiving();

  /** Returns the status of a successful response without a body. */
  abstract HttpResponseStatus doneStatus();

  /** Chooses the client's most preferred supported subprotocol, or null. */
  abstract @Nullable Choice<L> choose(List<String> offered, ConnectionInfo connectionInfo);

  /** Serves a {@code receive} request. */
  abstract void receive(L link, Caller caller);

  boolean serves(String path) {
    return path.startsWith(prefix);
  }

  /** Returns whether a request to this path opens a new transport. */
  boolean opens(String path) {
    return path.equals(prefix + OPEN);
  }

  /** Returns whether the path names a transport whose client has logged in. */
  boolean hasLoggedIn(String path) {
    int slash = path.indexOf('/', prefix.length());
    Transport<L> found = slash < 0 ? null : transports.get(path.substring(prefix.length(), slash));
    return found != null && found.link.hasLoggedIn();
  }

  void handle(HttpExchange exchange, String path) {
    String origin = exchange.headers().get(HttpHeaderNames.ORIGIN);
    Caller caller = new Caller(exchange, doneStatus(), origin);
    HttpMethod method = exchange.method();
    if (!pages.admit(exchange.headers(), exchange.arrival())) {
      count(exchange, TransportCounter.HTTP_TRANSPORT_REQUESTS_REFUSED);
      exchange.respond(
          JsonErrors.ofTransports(
              HttpResponseStatus.FORBIDDEN, "forbidden_origin", "this origin is not allowed"));
      return;
    }
    String target = path.substring(prefix.length());
    int slash = target.indexOf('/');
    String verb = target.substring(slash + 1);
    HttpMethod right = verb.equals("receive") ? receiving() : HttpMethod.POST;
    if (method.equals(HttpMethod.OPTIONS)) {
      caller.preflight(right);
    } else if (!method.equals(right)) {
      FullHttpResponse response =
          JsonErrors.ofTransports(
              HttpResponseStatus.METHOD_NOT_ALLOWED, "method_not_allowed", right.name());
      response.headers().set(HttpHeaderNames.ALLOW, right.name() + ", OPTIONS");
      caller.respond(response);
    } else if (target.equals(OPEN)) {
      open(caller);
    } else {
      serve(caller, slash < 0 ? "" : target.substring(0, slash), verb);
    }
  }

  private void serve(Caller caller, String id, String verb) {
    Transport<L> found = transports.get(id);
    if (found == null
        || !Objects.equals(found.certificate, caller.exchange.arrival().certificate())) {
      count(caller.exchange, TransportCounter.HTTP_TRANSPORT_REQUESTS_REFUSED);
      caller.gone();
      return;
    }
    if (found.link.hasLoggedIn()) {
      caller.exchange.connection().heads().serveSession();
    }
    switch (verb) {
      case "receive" -> receive(found.link, caller);
      case "send" -> send(found.link, caller);
      case "close" -> found.link.close(caller);
      default -> caller.gone();
    }
  }

  // Opening.

  private void open(Caller caller) {
    ConnectionInfo connectionInfo = caller.exchange.arrival();

    List<String> offered = protocols(caller);
    if (offered == null) {
      refuse(
          caller,
          JsonErrors.ofTransports(
              HttpResponseStatus.BAD_REQUEST,
              "invalid_json",
              "the request body must have a list named \"protocols\""));
      return;
    }
    Choice<L> chosen = choose(offered, connectionInfo);
    if (chosen == null) {
      refuse(
          caller,
          JsonErrors.ofTransports(
              HttpResponseStatus.BAD_REQUEST,
              "no_supported_protocol",
              "none of the requested protocols is supported"));
    } else if (enter(caller, connectionInfo)) {
      open(caller, chosen);
    }
  }

  /** Counts a new transport. At a limit, it refuses the request instead and returns false. */
  private boolean enter(Caller caller, ConnectionInfo connectionInfo) {
    if (count.incrementAndGet() > transportsMax) {
      count.decrementAndGet();
      refuse(
          caller,
          JsonErrors.ofTransports(
              HttpResponseStatus.SERVICE_UNAVAILABLE,
              "too_many_transports",
              "this listener has too many open HTTP transports"));
      return false;
    }
    InetAddress address = connectionInfo.inetAddress();
    if (address != null && !perAddress.enter(address)) {
      perAddress.leave(address);
      count.decrementAndGet();
      count(caller.exchange, TransportCounter.HTTP_TRANSPORTS_REFUSED_ADDRESS);
      caller.respond(
          JsonErrors.ofTransports(
              HttpResponseStatus.SERVICE_UNAVAILABLE,
              "too_many_transports",
              "too many HTTP transports from this address"));
      return false;
    }
    return true;
  }

  private void open(Caller caller, Choice<L> chosen) {
    String id = RandomBytes.base64Url(ID_OCTETS);
    HttpExchange exchange = caller.exchange;
    InetAddress address = exchange.arrival().inetAddress();
    L link = chosen.newLink(exchange.connection().loop(), () -> forget(id, address));
    transports.put(id, new Transport<>(link, exchange.arrival().certificate()));
    link.chargeLike(exchange.connection().account());
    link.begin(
        pages.arrived(exchange.headers(), exchange.arrival(), false),
        WebSocketUpgrade.keptHeaders(exchange.headers(), settings, basePath));
    caller.respond(
        JsonErrors.json(
            HttpResponseStatus.OK,
            "{\"protocol\":\"" + chosen.name() + "\",\"transport\":\"" + id + "\"}"));
  }

  private void forget(String id, @Nullable InetAddress address) {
    if (transports.remove(id) != null) {
      count.decrementAndGet();
      if (address != null) {
        perAddress.leave(address);
      }
    }
  }

  private static @Nullable List<String> protocols(Caller caller) {
    Map<String, Object> document;
    try {
      document = caller.exchange.connection().loop().readJson(caller.exchange.request().content());
    } catch (ProtocolViolation malformed) {
      return null;
    }
    return document.get("protocols") instanceof List<?> list
        ? list.stream().filter(String.class::isInstance).map(String.class::cast).toList()
        : null;
  }

  private static void refuse(Caller caller, FullHttpResponse response) {
    count(caller.exchange, TransportCounter.HANDSHAKES_REFUSED_HTTP_TRANSPORT);
    caller.respond(response);
  }

  // Messages.

  private void send(L link, Caller caller) {
    ByteBuf content = caller.exchange.request().content();
    NettyLoop loop = caller.exchange.connection().loop();
    int size = content.readableBytes();
    if (size > loop.messageSize()) {
      loop.counters().add(TransportCounter.MESSAGES_TOO_LONG);
      caller.respond(
          JsonErrors.ofTransports(
              HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE,
              "message_too_long",
              "the message is too long"));
      return;
    }
    // Copies into one contiguous buffer, because the router may keep slices of it.
    link.send(loop.newBuffer(size).writeBytes(content, content.readerIndex(), size), caller);
  }

  /** Ends all transports. */
  void close() {
    transports.values().forEach(transport -> transport.link.cut());
  }

  private static void count(HttpExchange exchange, TransportCounter counter) {
    exchange.connection().loop().counters().add(counter);
  }

  // Responses.

  static FullHttpResponse response(HttpResponseStatus status, ByteBuf body) {
    return new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, body);
  }

  /** The sender of one request, and the responses that it can get. */
  static class Caller implements HttpLink.Request {

    final HttpExchange exchange;
    private final HttpResponseStatus doneStatus;
    private final @Nullable String origin;

    Caller(HttpExchange exchange, HttpResponseStatus doneStatus, @Nullable String origin) {
      this.exchange = exchange;
      this.doneStatus = doneStatus;
      this.origin = origin;
    }

    Caller(Caller other) {
      this(other.exchange, other.doneStatus, other.origin);
    }

    @Override
    public void done() {
      respond(response(doneStatus, Unpooled.EMPTY_BUFFER));
    }

    @Override
    public void refused(String reason) {
      respond(JsonErrors.ofTransports(HttpResponseStatus.BAD_REQUEST, "invalid_message", reason));
    }

    @Override
    public void gone() {
      respond(
          JsonErrors.ofTransports(
              HttpResponseStatus.NOT_FOUND,
              "transport_not_found",
              "this transport id is unknown or has expired; open a new transport"));
    }

    /** Responds to a CORS preflight request. */
    void preflight(HttpMethod method) {
      FullHttpResponse response = response(HttpResponseStatus.NO_CONTENT, Unpooled.EMPTY_BUFFER);
      HttpHeaders headers = response.headers();
      headers.set(HttpHeaderNames.ALLOW, method.name() + ", OPTIONS");
      headers.set(HttpHeaderNames.ACCESS_CONTROL_ALLOW_METHODS, method.name());
      headers.set(HttpHeaderNames.ACCESS_CONTROL_ALLOW_HEADERS, "content-type, last-event-id");
      headers.set(HttpHeaderNames.ACCESS_CONTROL_MAX_AGE, PREFLIGHT_SECONDS);
      respond(response);
    }

    void respond(FullHttpResponse response) {
      decorate(response.headers());
      exchange.respond(response);
    }

    /** Adds the cache and CORS headers. */
    void decorate(HttpHeaders headers) {
      headers.set(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_STORE);
      if (origin != null) {
        headers.set(HttpHeaderNames.ACCESS_CONTROL_ALLOW_ORIGIN, origin);
        headers.set(HttpHeaderNames.ACCESS_CONTROL_ALLOW_CREDENTIALS, "true");
        headers.set(HttpHeaderNames.VARY, HttpHeaderNames.ORIGIN);
      }
    }
  }
}
