package io.starling.transport.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.starling.router.port.Origin;
import io.starling.transport.http.ResponseWriter.Payer;
import io.starling.transport.link.ConnectionInfo;
import io.starling.transport.link.HttpLink;
import io.starling.transport.link.NettyLoop;
import io.starling.transport.metrics.TransportCounter;
import io.starling.wamp.uri.Uri;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP request, which must get exactly one response.
 *
 * <p>Threads: read the request on the handler's thread, or use the copy from {@link #body()}. Any
 * thread can respond.
 */
public final class HttpExchange {

  private static final String TEXT = "text/plain; charset=utf-8";

  private final HttpConnection connection;
  private final HttpRoutes routes;
  private final FullHttpRequest request;
  private final ConnectionInfo connectionInfo;
  private final QueryStringDecoder target;
  private final AtomicBoolean responded = new AtomicBoolean();

  HttpExchange(
      HttpConnection connection,
      HttpRoutes routes,
      FullHttpRequest request,
      ConnectionInfo connectionInfo) {
    this.connection = connection;
    this.routes = routes;
    this.request = request;
    this.connectionInfo = connectionInfo;
    this.target = new QueryStringDecoder(request.uri());
  }

  public HttpMethod method() {
    return request.method();
  }

  /** Returns the path, decoded, without the query. */
  public String path() {
    return target.path();
  }

  /** Returns the path as it was sent, with its escapes. */
  public String rawPath() {
    return target.rawPath();
  }

  /** Returns the query as it was sent, without the question mark. */
  public String rawQuery() {
    String uri = request.uri();
    int fragment = uri.indexOf('#');
    int end = fragment < 0 ? uri.length() : fragment;
    return uri.substring(Math.min(rawPath().length() + 1, end), end);
  }

  /**
   * Returns the query's parameters.
   *
   * @throws IllegalArgumentException if they are not UTF-8
   */
  public Map<String, List<String>> query() {
    return UrlEncoded.fields(rawQuery());
  }

  public HttpHeaders headers() {
    return request.headers();
  }

  /** Returns the {@code Authorization} header; null if it is missing or empty. */
  public @Nullable String authorization() {
    String header = request.headers().get(HttpHeaderNames.AUTHORIZATION, "");
    return header.isBlank() ? null : header;
  }

  /** Copies the request body. Valid only during the handler call. */
  public byte[] body() {
    return ByteBufUtil.getBytes(request.content());
  }

  /** Returns the body's length in bytes. Valid only during the handler call. */
  public int bodyLength() {
    return request.content().readableBytes();
  }

  /** Returns whether the listener allows the request's origin. True if no web page sent it. */
  public boolean isPageAdmitted() {
    return count(connection.pages().admit(request.headers(), connectionInfo));
  }

  /**
   * Returns whether the request may use credentials that the browser adds, such as a cached
   * password. Only the router's own pages and explicitly listed origins may. True if no web page
   * sent it.
   */
  public boolean isPageTrusted() {
    return count(!connection.pages().isForeign(request.headers(), connectionInfo));
  }

  private boolean count(boolean isAdmitted) {
    if (!isAdmitted) {
      connection.loop().counters().add(TransportCounter.HTTP_PAGES_REFUSED);
    }
    return isAdmitted;
  }

  /**
   * Charges the request to the budget for partly received messages while it waits to be handled.
   *
   * @return an idempotent action that releases the charge, from any thread; null if the budget is
   *     full
   */
  public @Nullable Runnable hold() {
    NettyLoop loop = connection.loop();
    int size = RequestsAhead.bytesOf(request);
    AtomicInteger held = new AtomicInteger(size);
    loop.takeRoom(size);
    Runnable release = () -> loop.takeRoom(-held.getAndSet(0));
    if (loop.hasRoom(size)) {
      return release;
    }
    release.run();
    loop.counters().add(TransportCounter.UNFINISHED_REFUSED);
    return null;
  }

  /** Returns the connection's event loop. Responding on it avoids a thread switch. */
  public EventLoop eventLoop() {
    return connection.loop().eventLoop();
  }

  /** Returns the client's address, after trusted proxies; null for Unix sockets. */
  public @Nullable String address() {
    return connectionInfo.address();
  }

  /** Returns the origin for a session that acts on this request's behalf. */
  public Origin origin() {
    return connection
        .pages()
        .arrived(request.headers(), connectionInfo, false)
        .origin("http", Map.of());
  }

  /** Returns whether a user is opening the address in a tab, for example by following a link. */
  public boolean isLink() {
    return Pages.isLink(request.headers());
  }

  /**
   * Like {@link #origin}, but a link on any site can use the login cookie, as with {@code
   * SameSite=Lax}. It is only for requests that change nothing.
   */
  public Origin originForReading() {
    Origin origin = origin();
    return isLink() ? origin.withCookies(origin.cookies().withoutPage()) : origin;
  }

  /**
   * Returns the URL that logs a browser in at an OpenID provider, and then returns to this
   * request's address; null if there is none.
   */
  public @Nullable URI loginUrl(Uri realm, String provider) {
    String page = "://" + request.headers().get(HttpHeaderNames.HOST, "") + request.uri();
    URI url = routes.loginStarts().find(realm, provider, scheme() + page);
    // A proxy that terminates TLS does not always report that.
    return url == null ? routes.loginStarts().find(realm, provider, "https" + page) : url;
  }

  /** Returns whether the client can still get a response; from any thread. */
  public boolean isConnected() {
    return connection.responses().isOpen();
  }

  /** Returns whether the connection is encrypted. */
  public boolean isSecure() {
    return connectionInfo.secure();
  }

  /** Returns the scheme that the client used, which a trusted proxy may have reported. */
  public String scheme() {
    return connectionInfo.isByHttps() ? "https" : "http";
  }

  /** Sets the forwarding headers for an upstream request, and removes forged ones. */
  public void setForwardingHeaders(HttpHeaders forwarded) {
    ForwardedHeaders.write(request, connectionInfo, forwarded);
  }

  /** Returns the subject of the client's verified TLS certificate, or null. */
  public @Nullable String certificate() {
    return connectionInfo.certificate();
  }

  /** Responds with plain text. */
  public void respond(HttpResponseStatus status, String text) {
    respond(status, TEXT, text);
  }

  public void respond(HttpResponseStatus status, String mediaType, String text) {
    ByteBuf body = Unpooled.copiedBuffer(text, StandardCharsets.UTF_8);
    FullHttpResponse response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, body);
    response.headers().set(HttpHeaderNames.CONTENT_TYPE, mediaType);
    respond(response);
  }

  /**
   * Responds, and sets the {@code Content-Length} and {@code Connection} headers.
   *
   * @param response ownership passes to this method
   * @throws IllegalStateException if the request already has a response
   */
  public void respond(FullHttpResponse response) {
    if (!responded.compareAndSet(false, true)) {
      response.release();
      throw new IllegalStateException("the request already has a response");
    }
    connection.responses().respond(response);
  }

  /** Like {@link #respond(FullHttpResponse)}, and reports whether it was delivered. */
  void respond(FullHttpResponse response, HttpLink.Delivery delivery) {
    if (!responded.compareAndSet(false, true)) {
      response.release();
      throw new IllegalStateException("the request already has a response");
    }
    connection.responses().respond(response, delivery);
  }

  /**
   * Starts a streamed response, to be continued with {@link #write} and {@link #end}. Its length is
   * announced only if {@code head} contains it.
   *
   * @throws IllegalStateException if the request already has a response
   */
  public void begin(HttpResponse head) {
    if (!responded.compareAndSet(false, true)) {
      throw new IllegalStateException("the request already has a response");
    }
    connection.responses().begin(request, head);
  }

  /**
   * Writes a chunk of a streamed body, from any thread, and takes ownership of it. The connection
   * is closed if the client does not read it within {@code limits.unfinished-timeout}.
   *
   * @return completes with whether the chunk was sent; wait for it before the next write, so that a
   *     slow client uses no extra memory
   */
  public CompletableFuture<Boolean> write(ByteBuf octets) {
    return writeWatched(octets, Payer.CONNECTION);
  }

  /** Writes a chunk that a session's queue has already charged, and takes ownership of it. */
  void write(ByteBuf octets, HttpLink.Delivery delivery) {
    connection.responses().write(request, octets, delivery, Payer.SESSION);
  }

  private CompletableFuture<Boolean> writeWatched(ByteBuf octets, Payer payer) {
    CompletableFuture<Boolean> sent = new CompletableFuture<>();
    connection
        .responses()
        .write(request, octets, fate -> sent.complete(fate == HttpLink.Fate.SENT), payer);
    connection.responses().closeIfStalled(sent);
    return sent;
  }

  /**
   * Writes like {@link #write(ByteBuf)}, and counts unread bytes towards {@code
   * limits.outbound-size}.
   */
  public CompletableFuture<Boolean> writeCharged(ByteBuf octets) {
    return writeWatched(octets, Payer.OUTBOUND_LIMIT);
  }

  /** Writes bytes that count towards {@code limits.outbound-size} until they are sent. */
  void writeCharged(ByteBuf octets, HttpLink.Delivery delivery) {
    connection.responses().write(request, octets, delivery, Payer.OUTBOUND_LIMIT);
  }

  /** Ends a streamed body. */
  public void end() {
    connection.responses().end(request);
  }

  /** Closes the connection without ending the body, so that the client sees it as truncated. */
  public void cut() {
    connection.responses().cut(request);
  }

  /**
   * Runs an action if the client disconnects before the response is complete, or at once if it
   * already has. Safe from any thread.
   */
  public void onAbandoned(Runnable action) {
    connection.responses().onAbandoned(request, action);
  }

  /** Sets the response's only watcher. Call it during the handler call, before responding. */
  public void watch(ResponseWatcher watcher) {
    connection.responses().setWatcher(watcher);
  }

  /** Valid only during the handler call. */
  FullHttpRequest request() {
    return request;
  }

  HttpConnection connection() {
    return connection;
  }

  ConnectionInfo arrival() {
    return connectionInfo;
  }

  boolean isResponded() {
    return responded.get();
  }
}
