package io.starling.transport.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.util.ReferenceCountUtil;
import io.starling.router.loop.Timer;
import io.starling.transport.link.ConnectionAccount;
import io.starling.transport.link.ListenerContext;
import io.starling.transport.link.NettyLoop;
import io.starling.transport.metrics.TransportCounter;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One HTTP/1.1 connection, or one HTTP/2 stream with its single request. It passes requests to its
 * {@link RequestDispatcher} one at a time, and enforces the timeouts between them. {@link
 * ResponseWriter} writes the responses.
 *
 * <p>Threads: confined to its loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Failures surface as a closed channel.
final class HttpConnection extends ChannelInboundHandlerAdapter {

  private static final Logger log = LoggerFactory.getLogger(HttpConnection.class);

  static final String SUSPENDED = "this listener is not accepting new clients";

  static final String TOO_MANY = "too many connections from this address";
  static final String TOO_LONG = "payload_size_exceeded";
  static final String BODY_TOO_LONG = "the body is too long";

  private final NettyLoop loop;
  private final Channel channel;
  private final ListenerContext listenerContext;
  private final HttpSettings settings;
  private final Pages pages;
  private final List<HttpTransports<?>> transports;
  private final Timer timer = new RequestTimer();
  private final Runnable leave = this::leave;
  private final RequestHeadMemory heads;
  private final RequestsAhead ahead;
  private final ResponseWriter responses;
  private final BodyGate gate;
  private final RequestDispatcher dispatcher;
  private @Nullable FullHttpRequest current;

  /** Whether the first bytes of the next request have arrived. */
  private boolean hasBegun;

  /** Whether the final response is being sent. Further requests are ignored. */
  private boolean isEnding;

  /** Whether to close after the current response, so that the client moves to another node. */
  private boolean isLast;

  HttpConnection(
      NettyLoop loop, Channel channel, ListenerContext listenerContext, HttpService service) {
    this.loop = loop;
    this.channel = channel;
    this.listenerContext = listenerContext;
    this.settings = service.settings();
    this.pages = service.pages();
    this.transports = service.transports();
    this.heads = new RequestHeadMemory(ConnectionAccount.of(channel));
    this.ahead = new RequestsAhead(loop, this::serve, () -> closeWith(withoutRoom()));
    this.responses = new ResponseWriter(this, loop, channel);
    this.gate = new BodyGate(loop, service, heads, new UnfinishedRequests());
    this.dispatcher = new RequestDispatcher(this, loop, channel, listenerContext, service);
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    schedule(settings.requestTimeout());
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    heads.release();
    loop.forget(leave);
    loop.timers().cancel(timer);
    ahead.discard();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    loop.timers().cancel(timer);
    ahead.discard();
    responses.closed();
  }

  /** Starts the request timeout at the first bytes of a request. */
  void received() {
    if (!hasBegun && current == null && !isEnding) {
      schedule(settings.requestTimeout());
    }
    hasBegun = true;
  }

  /** Notes that a request has begun before this handler was added. */
  void markBegun() {
    hasBegun = true;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (isEnding || !(message instanceof FullHttpRequest request)) {
      ReferenceCountUtil.release(message);
      return;
    }
    if (current != null) {
      channel.config().setAutoRead(false); // The rest can wait in the socket.
    }
    ahead.add(request);
  }

  private void serve(FullHttpRequest request) {
    if (ahead.isEmpty() && !channel.config().isAutoRead()) {
      channel.config().setAutoRead(true);
    }
    current = request;
    hasBegun = false;
    isLast = false;
    loop.timers().cancel(timer);
    loop.counters().add(TransportCounter.HTTP_REQUESTS);
    try {
      heads.serve(request);
      dispatcher.dispatch(request);
    } finally {
      request.release();
    }
  }

  /** Closes after the current response, so that the client's next request reaches another node. */
  void sendAway() {
    isLast = true;
    if (channel instanceof Http2StreamChannel stream) {
      Http2Connection.of(stream).leave();
    }
  }

  FullHttpResponse error(HttpResponseStatus status, String code, String text) {
    FullHttpResponse response =
        transports.isEmpty()
            ? JsonErrors.ofAdministration(status, code, text)
            : JsonErrors.ofTransports(status, code, text);
    pages.letRead(response.headers(), knownHeaders());
    return response;
  }

  /** Returns the current or incoming request's headers. A malformed request has none. */
  private HttpHeaders knownHeaders() {
    FullHttpRequest request = current;
    if (request == null) {
      return gate.head();
    }
    return request.decoderResult().isSuccess() ? request.headers() : EmptyHttpHeaders.INSTANCE;
  }

  void closeWhenLeaving() {
    loop.onLeaving(leave);
  }

  /** Called when the node shuts down. */
  private void leave() {
    if (current == null) {
      channel.close();
    }
  }

  /** Returns the request that is being served, if any. */
  @Nullable FullHttpRequest current() {
    return current;
  }

  /** Returns whether another request can follow the current one. */
  boolean takesMore() {
    return !loop.isLeaving() && !isLast && listenerContext.keepsIdleConnections();
  }

  /** Periodically checks that the receiver of a long response is still alive. */
  void watchPeer() {
    if (loop.vanishedPeers().canInclude(channel)) {
      schedule(loop.vanishedPeers().interval());
    }
  }

  /** Ends the current request, before the end of its response is written. */
  void answered(boolean staysOpen) {
    current = null;
    heads.answered();
    if (!staysOpen) {
      isEnding = true;
      loop.timers().cancel(timer); // The rest may take long.
    }
  }

  ResponseWriter responses() {
    return responses;
  }

  RequestHeadMemory heads() {
    return heads;
  }

  ConnectionAccount account() {
    return ConnectionAccount.of(channel);
  }

  BodyGate gate() {
    return gate;
  }

  NettyLoop loop() {
    return loop;
  }

  Pages pages() {
    return pages;
  }

  /** Starts the idle timeout, and serves pipelined requests until one responds asynchronously. */
  void awaitNext() {
    schedule(settings.idleTimeout());
    if (!isEnding) {
      ahead.proceed();
    }
  }

  FullHttpResponse bodyTooLong() {
    return error(HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE, TOO_LONG, BODY_TOO_LONG);
  }

  private FullHttpResponse withoutRoom() {
    return error(
        HttpResponseStatus.SERVICE_UNAVAILABLE,
        "no_room",
        "there is no memory for the rest of the request; retry later, or raise"
            + " limits.unfinished-size");
  }

  private void schedule(Duration delay) {
    loop.timers().schedule(timer, System.nanoTime() + delay.toNanos());
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (!(cause instanceof IOException)) {
      log.atDebug().setCause(cause).log("an HTTP connection failed and is closed");
    }
    loop.counters().add(TransportCounter.of(cause));
    channel.close();
  }

  /** Responds without a current request, and closes. */
  void closeWith(FullHttpResponse response) {
    isEnding = true;
    response.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
    channel.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
  }

  /** Extends the timeout while a body arrives, and responds to requests that are refused early. */
  private final class UnfinishedRequests implements BodyGate.Events {

    @Override
    public void goesOn() {
      if (current == null) {
        schedule(loop.unfinishedTimeout());
      }
    }

    @Override
    public void tooLong() {
      answer(bodyTooLong());
    }

    @Override
    public void noRoom() {
      loop.counters().add(TransportCounter.UNFINISHED_REFUSED);
      answer(withoutRoom());
    }

    private void answer(FullHttpResponse response) {
      HttpUtil.setContentLength(response, response.content().readableBytes());
      response.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
      channel.writeAndFlush(response, channel.voidPromise());
    }
  }

  private final class RequestTimer extends Timer {
    @Override
    public void expired(long nowNanos) {
      if (current != null) {
        receivesPieces();
        return;
      }
      loop.counters().add(TransportCounter.HANDSHAKES_TIMED_OUT);
      if (hasBegun && !gate.isRefused()) {
        channel.config().setAutoRead(false);
        closeWith(
            error(
                HttpResponseStatus.REQUEST_TIMEOUT,
                "request_timeout",
                "the request did not arrive in time"));
      } else {
        channel.close();
      }
    }

    /** Closes the connection if the client has vanished during a long response. */
    private void receivesPieces() {
      if (loop.vanishedPeers().include(channel)) {
        loop.counters().add(TransportCounter.DEAD_PEERS);
        channel.close();
      } else {
        schedule(loop.vanishedPeers().interval());
      }
    }
  }
}
