package io.starling.transport.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufHolder;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.FullHttpMessage;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.handler.codec.http2.Http2StreamFrameToHttpObjectCodec;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import io.starling.router.loop.Timer;
import io.starling.transport.link.ConnectionInfo;
import io.starling.transport.link.HttpLink;
import io.starling.transport.link.ListenerContext;
import io.starling.transport.link.NettyLoop;
import io.starling.transport.link.UnreadResponses;
import io.starling.transport.metrics.TransportCounter;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One HTTP/1.1 connection: reads requests one after the other, hands each to its {@link
 * RequestDispatcher} and writes the response, or turns into a WebSocket and leaves the pipeline. A
 * stream of HTTP/2 is served likewise; it has one request.
 *
 * <p>Threads: confined to its loop, but for {@link #respond}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // What fails closes the channel, and that is seen.
public final class HttpConnection extends ChannelInboundHandlerAdapter {

  private static final Logger log = LoggerFactory.getLogger(HttpConnection.class);

  static final int LINE_MAX = 8 << 10;

  /** The most that the headers of a request may have, in octets. */
  static final int HEADERS_MAX = 16 << 10;

  private static final String CODEC = "http";
  private static final String AGGREGATOR = "body";
  private static final String GATE = "gate";
  private static final String BEGINNING = "beginning";
  private static final String DATE = "date";

  static final String SUSPENDED = "this listener is not accepting new clients";

  static final String TOO_LONG = "payload_size_exceeded";
  static final String BODY_TOO_LONG = "the body is too long";

  private final NettyLoop loop;
  private final Channel channel;
  private final HttpSettings settings;
  private final Pages pages;
  private final List<HttpTransports<?>> transports;
  private final Timer timer = new RequestTimer();
  private final Runnable leave = this::leave;
  private final RequestsAhead ahead;
  private final UnreadResponses unread;
  private final BodyGate gate;
  private final RequestDispatcher dispatcher;
  private @Nullable FullHttpRequest current;

  /** Whether the client has sent something of the request that is waited for. */
  private boolean hasBegun;

  /** Whether requests that were sent ahead are being served. */
  private boolean goesOn;

  /** Whether the last answer is on its way: nothing that follows is a request. */
  private boolean isEnding;

  /** Whether the connection ends with the current answer, so that its client goes elsewhere. */
  private boolean isLast;

  /** Runs when the client goes before the current request has been answered. */
  private @Nullable Runnable abandoned;

  private HttpConnection(
      NettyLoop loop, Channel channel, ListenerContext listenerContext, HttpService service) {
    this.loop = loop;
    this.channel = channel;
    this.settings = service.settings();
    this.pages = service.pages();
    this.transports = service.transports();
    this.ahead = new RequestsAhead(loop);
    this.unread = new UnreadResponses(loop, channel);
    this.gate = new BodyGate(loop, service, new UnfinishedRequests());
    this.dispatcher = new RequestDispatcher(this, loop, channel, listenerContext, service);
  }

  /** Makes a connection speak HTTP; for the listeners of this module. */
  @SuppressWarnings("exports")
  public static void install(
      NettyLoop loop, Channel channel, ListenerContext listenerContext, HttpService service) {
    HttpConnection connection = new HttpConnection(loop, channel, listenerContext, service);
    loop.onLeaving(connection.leave);
    channel
        .pipeline()
        .addLast(BEGINNING, connection.new Beginning())
        .addLast(
            CODEC,
            new HttpServerCodec(
                new HttpDecoderConfig()
                    .setMaxInitialLineLength(LINE_MAX)
                    .setMaxHeaderSize(HEADERS_MAX)))
        .addLast(DATE, DateHeader.INSTANCE)
        .addLast(GATE, connection.gate)
        .addLast(AGGREGATOR, connection.new Bodies(service.bodyMax(loop)))
        .addLast(connection);
  }

  /** Makes a stream of HTTP/2 serve its request as an HTTP/1.1 connection does. */
  static void installOnStream(
      NettyLoop loop, Channel stream, ListenerContext listenerContext, HttpService service) {
    HttpConnection connection = new HttpConnection(loop, stream, listenerContext, service);
    connection.hasBegun = true;
    stream
        .pipeline()
        .addLast(new Http2StreamFrameToHttpObjectCodec(true))
        .addLast(DateHeader.INSTANCE)
        .addLast(connection.gate)
        .addLast(connection.new Bodies(service.bodyMax(loop)))
        .addLast(connection);
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    schedule(settings.requestTimeout());
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    loop.forget(leave);
    loop.timers().cancel(timer);
    ahead.release();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    loop.timers().cancel(timer);
    ahead.release();
    Runnable present = abandoned;
    if (present != null) {
      abandoned = null;
      present.run();
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (isEnding || !(message instanceof FullHttpRequest request)) {
      ReferenceCountUtil.release(message);
      return;
    }
    if (current == null) {
      serve(request);
      return;
    }
    // The rest can wait where it is, until this one's turn has come.
    channel.config().setAutoRead(false);
    if (!ahead.add(request)) {
      loop.counters().add(TransportCounter.UNFINISHED_REFUSED);
    }
  }

  private void serve(FullHttpRequest request) {
    current = request;
    hasBegun = false;
    isLast = false;
    loop.timers().cancel(timer);
    loop.counters().add(TransportCounter.HTTP_REQUESTS);
    try {
      dispatcher.dispatch(request);
    } finally {
      request.release();
    }
  }

  /** The client needs another connection for its next request, and so gets to another node. */
  void sendAway() {
    isLast = true;
    if (channel instanceof Http2StreamChannel stream) {
      Http2Connection.of(stream).leave();
    }
  }

  /** Completes the upgrade, and leaves the pipeline to the WebSocket. */
  void becomeWebSocket(
      WebSocketUpgrade.Agreed agreed, ConnectionInfo connectionInfo, Map<String, String> kept) {
    FullHttpResponse response =
        new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.SWITCHING_PROTOCOLS);
    response.headers().set(agreed.headers());
    channel.write(response, channel.voidPromise());

    ChannelPipeline pipeline = channel.pipeline();

    pipeline.remove(this);
    pipeline.remove(DATE);
    pipeline.remove(GATE);
    pipeline.remove(AGGREGATOR);
    pipeline.remove(BEGINNING);
    agreed.installer().install(loop, channel, connectionInfo, kept);
    channel.flush();
    // Removing the codec hands over what the client sent behind its request.
    pipeline.remove(CODEC);
  }

  // Responses.

  FullHttpResponse error(HttpResponseStatus status, String code, String text) {
    FullHttpResponse response =
        transports.isEmpty()
            ? JsonErrors.ofAdministration(status, code, text)
            : JsonErrors.ofTransports(status, code, text);
    pages.letRead(response.headers(), knownHeaders());
    return response;
  }

  /** Returns the headers of the request that is served or is coming; none of a malformed one. */
  private HttpHeaders knownHeaders() {
    FullHttpRequest request = current;
    if (request == null) {
      return gate.head();
    }
    return request.decoderResult().isSuccess() ? request.headers() : EmptyHttpHeaders.INSTANCE;
  }

  /** Responds to the current request; from any thread. */
  void respond(FullHttpResponse response) {
    respond(response, null);
  }

  /**
   * Responds to the current request; from any thread.
   *
   * @param delivery is told whether the response was handed to the network; null if nobody asks
   */
  void respond(FullHttpResponse response, HttpLink.@Nullable Delivery delivery) {
    onLoop(
        () -> {
          FullHttpRequest request = current;
          if (request == null || !channel.isActive()) {
            drop(response, delivery);
          } else {
            respond(request, response, delivery);
          }
        },
        () -> drop(response, delivery));
  }

  private void respond(
      FullHttpRequest request, FullHttpResponse response, HttpLink.@Nullable Delivery delivery) {
    boolean keep =
        HttpUtil.isKeepAlive(request)
            && !loop.isLeaving()
            && !isLast
            && request.decoderResult().isSuccess()
            && !response.headers().contains(HttpHeaderNames.CONNECTION, "close", true);
    boolean isHead = request.method().equals(HttpMethod.HEAD);
    // Without its body, an answer has the length that it would have with it, if that is known.
    if (response.content().isReadable()
        || !(isHead || response.status().equals(HttpResponseStatus.NOT_MODIFIED))) {
      HttpUtil.setContentLength(response, response.content().readableBytes());
    }
    HttpUtil.setKeepAlive(response.headers(), request.protocolVersion(), keep);
    FullHttpResponse sent = response;
    if (isHead) {
      sent = response.replace(Unpooled.EMPTY_BUFFER);
      response.release();
    }
    finish(sent, keep, delivery);
  }

  /** The node stops. */
  private void leave() {
    if (current == null) {
      channel.close();
    }
  }

  /** Writes what ends a response, and goes on with the next request or closes. */
  private void finish(HttpContent last, boolean keep, HttpLink.@Nullable Delivery delivery) {
    current = null;
    abandoned = null;
    if (keep) {
      writeLast(last, delivery);
      schedule(settings.idleTimeout());
      next();
    } else {
      isEnding = true;
      loop.timers().cancel(timer); // The rest may take long.
      writeLast(last, delivery).addListener(ChannelFutureListener.CLOSE);
    }
  }

  /** A response with a delivery belongs to a WAMP session, whose queue is charged already. */
  private ChannelFuture writeLast(HttpContent last, HttpLink.@Nullable Delivery delivery) {
    return delivery == null
        ? writeCharged(last, channel.newPromise())
        : channel.writeAndFlush(last, promise(delivery));
  }

  private ChannelFuture writeCharged(HttpContent content, ChannelPromise promise) {
    int size = content.content().readableBytes();
    unread.add(channel.writeAndFlush(content, promise), size);
    return promise;
  }

  private ChannelPromise promise(HttpLink.Delivery delivery) {
    ChannelPromise promise = channel.newPromise();
    promise.addListener(
        written -> delivery.ended(written.isSuccess() ? HttpLink.Fate.SENT : HttpLink.Fate.LOST));
    return promise;
  }

  private static void drop(ByteBufHolder response, HttpLink.@Nullable Delivery delivery) {
    response.release();
    if (delivery != null) {
      delivery.ended(HttpLink.Fate.UNSENT);
    }
  }

  // Responses that come in pieces. Each names its request: it may not be the current one any more.

  /** Begins a response; from any thread. */
  void begin(FullHttpRequest request, HttpResponse head) {
    onLoop(
        () -> {
          if (isServed(request)) {
            if (!HttpUtil.isContentLengthSet(head)) {
              boolean chunked = request.protocolVersion().equals(HttpVersion.HTTP_1_1);
              HttpUtil.setTransferEncodingChunked(head, chunked);
            }
            HttpUtil.setKeepAlive(head.headers(), request.protocolVersion(), isKept(request));
            channel.writeAndFlush(head, channel.voidPromise());
            if (loop.vanishedPeers().canInclude(channel)) {
              schedule(loop.vanishedPeers().interval());
            }
          }
        },
        () -> {});
  }

  /**
   * Writes a piece of a response; from any thread.
   *
   * @param isCharged false if the writer bounds what is unread, or charges it itself
   */
  void write(
      FullHttpRequest request, ByteBuf octets, HttpLink.Delivery delivery, boolean isCharged) {
    HttpContent piece = new DefaultHttpContent(octets);
    onLoop(
        () -> {
          if (!isServed(request)) {
            drop(piece, delivery);
          } else if (isCharged) {
            writeCharged(piece, promise(delivery));
          } else {
            channel.writeAndFlush(piece, promise(delivery));
          }
        },
        () -> drop(piece, delivery));
  }

  /**
   * Closes the connection when a piece that was written does not leave in time; from any thread.
   */
  void closeIfStalled(CompletableFuture<Boolean> sent) {
    onLoop(() -> watch(sent), () -> {});
  }

  private void watch(CompletableFuture<Boolean> sent) {
    if (!sent.isDone()) {
      long patience = loop.unfinishedTimeout().toNanos();
      Future<?> late =
          loop.eventLoop().schedule(() -> closeStalled(sent), patience, TimeUnit.NANOSECONDS);
      sent.whenComplete((_, _) -> late.cancel(false));
    }
  }

  private void closeStalled(CompletableFuture<Boolean> sent) {
    if (loop.vanishedPeers().hasTaken(channel, loop.unfinishedTimeout())) {
      watch(sent); // The kernel takes more only when a third of what it has is gone: a megabyte.
    } else {
      loop.counters().add(TransportCounter.UNFINISHED_STALLED);
      channel.close();
    }
  }

  /** Ends a response; from any thread. */
  void end(FullHttpRequest request) {
    onLoop(
        () -> {
          if (isServed(request)) {
            finish(LastHttpContent.EMPTY_LAST_CONTENT, isKept(request), null);
          }
        },
        () -> {});
  }

  /** Closes the connection when it still serves a request; from any thread. */
  void cut(FullHttpRequest request) {
    onLoop(
        () -> {
          if (isServed(request)) {
            channel.close();
          }
        },
        () -> {});
  }

  @SuppressWarnings("ReferenceEquality") // This request, not one like it.
  private boolean isServed(FullHttpRequest request) {
    return current == request && channel.isActive();
  }

  /** The end of a body can only be told by chunks or by closing. */
  private boolean isKept(FullHttpRequest request) {
    return request.protocolVersion().equals(HttpVersion.HTTP_1_1)
        && HttpUtil.isKeepAlive(request)
        && !loop.isLeaving()
        && !isLast;
  }

  /** Does something on the loop, or otherwise when that has ended. */
  private void onLoop(Runnable work, Runnable otherwise) {
    if (loop.eventLoop().inEventLoop()) {
      work.run();
      return;
    }
    try {
      loop.eventLoop().execute(work);
    } catch (RejectedExecutionException stopped) {
      otherwise.run();
    }
  }

  /**
   * Runs something when the client goes before it has the whole answer to a request; from any
   * thread. What is too late for that is done at once.
   */
  void onAbandoned(FullHttpRequest request, Runnable action) {
    onLoop(
        () -> {
          if (isServed(request)) {
            Runnable before = abandoned;
            abandoned =
                before == null
                    ? action
                    : () -> {
                      before.run();
                      action.run();
                    };
          } else {
            action.run();
          }
        },
        action);
  }

  NettyLoop loop() {
    return loop;
  }

  Pages pages() {
    return pages;
  }

  /** Serves what was sent ahead, until an answer takes its time. */
  private void next() {
    if (goesOn) {
      return; // The loop below does, where this was called from.
    }
    goesOn = true;
    FullHttpRequest request = null;
    while (current == null && !isEnding && (request = ahead.poll()) != null) {
      if (ahead.isEmpty()) {
        channel.config().setAutoRead(true);
      }
      serve(request);
    }
    goesOn = false;
    if (current == null && !isEnding && ahead.isRefused()) {
      closeWith(withoutRoom());
    }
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

  /** Answers before there is a request, and closes. */
  private void closeWith(FullHttpResponse response) {
    isEnding = true;
    response.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
    channel.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
  }

  /**
   * Sees the first octets of requests: whoever sends none has made no request to be answered. What
   * is kept until the rest has come, or its turn, shall not hold the whole buffer that it was read
   * into.
   */
  private final class Beginning extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if (!hasBegun && current == null && !isEnding) {
        schedule(settings.requestTimeout());
      }
      hasBegun = true;
      context.fireChannelRead(message instanceof ByteBuf in ? fitting(in) : message);
    }

    private ByteBuf fitting(ByteBuf in) {
      int size = in.readableBytes();
      if (in.capacity() <= 2 * size) {
        return in;
      }
      try {
        return loop.newBuffer(size).writeBytes(in);
      } finally {
        in.release();
      }
    }
  }

  /** Gathers the bodies of requests, and answers those that are too long. */
  private final class Bodies extends HttpObjectAggregator {

    Bodies(int most) {
      super(most);
    }

    @Override
    protected Object newContinueResponse(HttpMessage start, int most, ChannelPipeline pipeline) {
      Object usual = super.newContinueResponse(start, most, pipeline);
      return usual instanceof HttpResponse response
              && response.status().equals(HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE)
          ? tooLong()
          : usual;
    }

    @Override
    protected void handleOversizedMessage(ChannelHandlerContext context, HttpMessage oversized) {
      if (HttpUtil.isKeepAlive(oversized) && !(oversized instanceof FullHttpMessage)) {
        // The rest of the body is read and dropped, or the client would not see the answer.
        channel.writeAndFlush(tooLong(), channel.voidPromise());
      } else {
        closeWith(tooLong());
      }
    }

    private FullHttpResponse tooLong() {
      return error(HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE, TOO_LONG, BODY_TOO_LONG);
    }
  }

  /** Gives a body that goes on its time, and answers requests that are refused before their end. */
  private final class UnfinishedRequests implements BodyGate.Events {

    @Override
    public void goesOn() {
      if (current == null) {
        schedule(loop.unfinishedTimeout());
      }
    }

    @Override
    public void tooLong() {
      answer(error(HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE, TOO_LONG, BODY_TOO_LONG));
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

    /** A response may take long: whether its client is still there. */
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
