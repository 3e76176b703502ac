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
 * One HTTP request and the way to respond to it, exactly once.
 *
 * <p>Threads: the request may be read on the thread that the handler is called on, or from the copy
 * that {@link #body()} makes; responding is possible from any thread.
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

  /** Returns the method. */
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

  /** Returns the request's headers. */
  public HttpHeaders headers() {
    return request.headers();
  }

  /** Returns the {@code Authorization} header; null if it is missing or empty. */
  public @Nullable String authorization() {
    String header = request.headers().get(HttpHeaderNames.AUTHORIZATION, "");
    return header.isBlank() ? null : header;
  }

  /** Copies the request's body; while the handler is being called. */
  public byte[] body() {
    return ByteBufUtil.getBytes(request.content());
  }

  /** Returns the length of the request's body, in octets; while the handler is being called. */
  public int bodyLength() {
    return request.content().readableBytes();
  }

  /**
   * Returns whether the listener's origins admit the web page that makes the request; true when
   * none does.
   */
  public boolean isPageAdmitted() {
    return count(connection.pages().admit(request.headers(), connectionInfo));
  }

  /**
   * Returns whether the web page that makes the request may use what its browser remembers of its
   * user, such as a password: only a page of the router itself may, and one that the listener's
   * origins name. True when no page makes it.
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
   * Counts the request among messages that are not whole, while it cannot be handled yet.
   *
   * @return gives the room back, from any thread, and does nothing when it is run again; null when
   *     there is no room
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

  /** Returns the event loop of the connection: whoever answers on it wakes up nobody else. */
  public EventLoop eventLoop() {
    return connection.loop().eventLoop();
  }

  /** Returns the client's address, after trusted proxies; null for Unix sockets. */
  public @Nullable String address() {
    return connectionInfo.address();
  }

  /** Returns where the request comes from, for a session that acts for it. */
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
    // A proxy that ends TLS does not always say so.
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

  /**
   * Returns the scheme of the address that the client has called, which may be that of a trusted
   * proxy.
   */
  public String scheme() {
    return connectionInfo.isByHttps() ? "https" : "http";
  }

  /** Sets the headers that tell a service who has sent this request, and removes forged ones. */
  public void setForwardingHeaders(HttpHeaders forwarded) {
    ForwardedHeaders.write(request, connectionInfo, forwarded);
  }

  /** Returns the subject of the client's verified TLS certificate, or null. */
  public @Nullable String certificate() {
    return connectionInfo.certificate();
  }

  /** Responds with a text. */
  public void respond(HttpResponseStatus status, String text) {
    respond(status, TEXT, text);
  }

  /** Responds with a text of a media type. */
  public void respond(HttpResponseStatus status, String mediaType, String text) {
    ByteBuf body = Unpooled.copiedBuffer(text, StandardCharsets.UTF_8);
    FullHttpResponse response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, body);
    response.headers().set(HttpHeaderNames.CONTENT_TYPE, mediaType);
    respond(response);
  }

  /**
   * Responds; the length of the body and what belongs to the connection are set here.
   *
   * @param response taken over, also its reference
   * @throws IllegalStateException when there was a response already
   */
  public void respond(FullHttpResponse response) {
    if (!responded.compareAndSet(false, true)) {
      response.release();
      throw new IllegalStateException("the request already has a response");
    }
    connection.responses().respond(response);
  }

  /** Responds as {@link #respond(FullHttpResponse)}, and tells whether it was delivered. */
  void respond(FullHttpResponse response, HttpLink.Delivery delivery) {
    if (!responded.compareAndSet(false, true)) {
      response.release();
      throw new IllegalStateException("the request already has a response");
    }
    connection.responses().respond(response, delivery);
  }

  /**
   * Responds with a body that {@link #write} brings and {@link #end} ends. Its length is told when
   * {@code head} has it.
   *
   * @throws IllegalStateException when there was a response already
   */
  public void begin(HttpResponse head) {
    if (!responded.compareAndSet(false, true)) {
      throw new IllegalStateException("the request already has a response");
    }
    connection.responses().begin(request, head);
  }

  /**
   * Writes octets of a body that was begun, which are taken over; from any thread. The connection
   * is closed when the client does not take them within {@code limits.unfinished-timeout}.
   *
   * @return whether they have left, once that is known: whoever waits for it before they write more
   *     needs no memory for a client that is slow
   */
  public CompletableFuture<Boolean> write(ByteBuf octets) {
    return writeWatched(octets, Payer.CONNECTION);
  }

  /** Writes octets of a body that was begun, which are taken over. */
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

  /** Writes octets that count towards {@code limits.outbound-size} until they have left. */
  void writeCharged(ByteBuf octets, HttpLink.Delivery delivery) {
    connection.responses().write(request, octets, delivery, Payer.OUTBOUND_LIMIT);
  }

  /** Ends a body that was begun. */
  public void end() {
    connection.responses().end(request);
  }

  /**
   * Closes the connection without ending the body, so that the client learns that it lacks some.
   */
  public void cut() {
    connection.responses().cut(request);
  }

  /**
   * Runs something when the client goes before it has the whole response, or at once when it has
   * gone; from any thread.
   */
  public void onAbandoned(Runnable action) {
    connection.responses().onAbandoned(request, action);
  }

  /**
   * Sets the one watcher of the response; while the handler is being called, before it responds.
   */
  public void watch(ResponseWatcher watcher) {
    connection.responses().setWatcher(watcher);
  }

  /** Returns the request itself; while the handler is being called. */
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
