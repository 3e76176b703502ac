package io.starling.transport.http;

import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2GoAwayFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.DefaultHttp2ResetFrame;
import io.netty.handler.codec.http2.DefaultHttp2WindowUpdateFrame;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.handler.codec.http2.HttpConversionUtil;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.util.ReferenceCountUtil;
import io.starling.router.loop.Timer;
import io.starling.transport.link.ConnectionAccount;
import io.starling.transport.link.ConnectionCosts;
import io.starling.transport.link.ConnectionInfo;
import io.starling.transport.link.Disconnects;
import io.starling.transport.link.Http2Streams;
import io.starling.transport.link.InputEnd;
import io.starling.transport.link.ListenerContext;
import io.starling.transport.link.NettyLoop;
import io.starling.transport.link.StreamProtocol;
import io.starling.transport.metrics.TransportCounter;
import java.io.IOException;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One HTTP/2 connection (RFC 9113). Each stream is either a request, which is served like an
 * HTTP/1.1 request, or a WebSocket (RFC 8441).
 *
 * <p>Threads: confined to its loop, and so are its streams.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Failures surface as a closed channel.
public final class Http2Connection extends ChannelInboundHandlerAdapter {

  private static final Logger log = LoggerFactory.getLogger(Http2Connection.class);

  private static final String WEB_SOCKET = "websocket";

  /**
   * The cap on the connection's flow-control window. Up to this size, it covers all streams'
   * windows, so that a paused stream does not block the others.
   */
  private static final long WINDOW_MAX = 16 << 20;

  /** Maximum number of stream flushes that are merged into one. */
  private static final int FLUSHES = 256;

  private final NettyLoop loop;
  private final Channel channel;
  private final ListenerContext listenerContext;
  private final HttpService service;
  private final HttpSettings settings;
  private final Timer timer = new IdleTimer();
  private final Runnable leave = this::leave;
  private final QueuedStreamInput queuedInput = new QueuedStreamInput();
  private int streams;
  private boolean isLeaving;

  private Http2Connection(
      NettyLoop loop, Channel channel, ListenerContext listenerContext, HttpService service) {
    this.loop = loop;
    this.channel = channel;
    this.listenerContext = listenerContext;
    this.service = service;
    this.settings = service.settings();
  }

  /** Installs HTTP/2 on a connection. Only this module's listeners call it. */
  @SuppressWarnings("exports")
  public static void install(
      NettyLoop loop, Channel channel, ListenerContext listenerContext, HttpService service) {
    loop.counters().add(TransportCounter.HTTP2_CONNECTIONS);
    Http2Connection connection = new Http2Connection(loop, channel, listenerContext, service);
    int most = Objects.requireNonNull(service.settings().http2()).streamsMax();
    channel
        .pipeline()
        .addLast(new Http2Frames(channel, loop.counters()))
        .addLast(new FlushConsolidationHandler(FLUSHES, true))
        .addLast(
            Http2FrameCodecBuilder.forServer()
                .initialSettings(
                    Http2Settings.defaultSettings()
                        .connectProtocolEnabled(true)
                        .maxConcurrentStreams(most)
                        .maxHeaderListSize(HttpPipeline.HEADERS_MAX))
                .build())
        .addLast(connection.queuedInput)
        .addLast(
            new Http2MultiplexHandler(
                new ChannelInitializer<Http2StreamChannel>() {
                  @Override
                  protected void initChannel(Http2StreamChannel stream) {
                    connection.opened(stream);
                  }
                }))
        .addLast(connection);
    ConnectionAccount.of(channel).addFixed(ConnectionCosts.HTTP2);
    long window = Math.min(WINDOW_MAX, (long) most * Http2CodecUtil.DEFAULT_WINDOW_SIZE);
    if (most > 1) {
      channel.writeAndFlush(
          new DefaultHttp2WindowUpdateFrame(
              Math.toIntExact(window - Http2CodecUtil.DEFAULT_WINDOW_SIZE)));
    }
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    scheduleIdle();
    loop.onLeaving(leave);
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    loop.forget(leave);
  }

  static Http2Connection of(Http2StreamChannel stream) {
    return stream.parent().pipeline().get(Http2Connection.class);
  }

  /** Refuses new streams, and closes after the last open one (RFC 9113, section 6.8). */
  void leave() {
    isLeaving = true;
    if (streams == 0) {
      channel.close();
    } else {
      channel.writeAndFlush(new DefaultHttp2GoAwayFrame(Http2Error.NO_ERROR));
    }
  }

  private void opened(Http2StreamChannel stream) {
    streams++;
    loop.timers().cancel(timer);
    stream.config().setAllocator(channel.alloc());
    stream.config().setWriteBufferWaterMark(channel.config().getWriteBufferWaterMark());
    stream.pipeline().addLast(new Beginning(stream));
    stream.closeFuture().addListener(_ -> closed());
    ConnectionAccount.of(channel).openStream(stream);
  }

  private void closed() {
    streams--;
    if (streams == 0 && channel.isActive()) {
      if (isLeaving) {
        channel.close();
      } else {
        scheduleIdle();
      }
    }
  }

  private void scheduleIdle() {
    loop.timers().schedule(timer, System.nanoTime() + settings.idleTimeout().toNanos());
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    // The codec has already handled connection-level frames.
    ReferenceCountUtil.release(message);
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    loop.timers().cancel(timer);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (!(cause instanceof IOException)) {
      log.atDebug().setCause(cause).log("an HTTP/2 connection failed and is closed");
    }
    loop.counters().add(TransportCounter.IO_ERRORS);
    channel.close();
  }

  private final class IdleTimer extends Timer {
    @Override
    public void expired(long nowNanos) {
      channel.close();
    }
  }

  // Streams.

  /** Picks a stream's handlers from its first headers, and then removes itself. */
  private final class Beginning extends ChannelInboundHandlerAdapter {

    private final Http2StreamChannel stream;

    Beginning(Http2StreamChannel stream) {
      this.stream = stream;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws Http2Exception {
      if (!channel.isActive()) { // The codec still decodes the rest of an evicted socket's read.
        ReferenceCountUtil.release(message);
        return;
      }
      if (message instanceof Http2HeadersFrame begun
          && HttpMethod.CONNECT.asciiName().contentEquals(begun.headers().method())
          && begun.headers().contains(Http2Headers.PseudoHeaderName.PROTOCOL.value())) {
        connect(begun);
      } else {
        HttpPipeline.installOnStream(loop, stream, listenerContext, service);
        context.fireChannelRead(message);
      }
      stream.pipeline().remove(this);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      loop.counters().add(TransportCounter.IO_ERRORS);
      stream.close();
    }

    /** Extended CONNECT (RFC 8441, section 4). */
    private void connect(Http2HeadersFrame begun) throws Http2Exception {
      loop.counters().add(TransportCounter.HTTP_REQUESTS);
      Http2Headers headers = begun.headers();
      CharSequence protocol = headers.get(Http2Headers.PseudoHeaderName.PROTOCOL.value());
      HttpHeaders request =
          HttpConversionUtil.toHttpRequest(stream.stream().id(), headers, true).headers();
      String path = headers.path() == null ? "" : path(headers.path());
      StreamProtocol other = service.routes().upgradeAt(path);
      if (!WEB_SOCKET.contentEquals(protocol)) {
        refuse(HttpResponseStatus.NOT_IMPLEMENTED, "CONNECT is supported only for WebSocket");
      } else if (other == null && !settings.upgradesAt(path)) {
        refuse(HttpResponseStatus.NOT_FOUND, "nothing here");
      } else if (begun.isEndStream()) {
        refuse(HttpResponseStatus.BAD_REQUEST, "a WebSocket request must not end its stream");
      } else if (listenerContext.isSuspended()) {
        leave();
        refuse(HttpResponseStatus.SERVICE_UNAVAILABLE, HttpConnection.SUSPENDED);
      } else {
        open(request, path, other);
      }
    }

    private static String path(CharSequence target) {
      try {
        return new QueryStringDecoder(target.toString()).path();
      } catch (IllegalArgumentException malformed) {
        return "";
      }
    }

    private void open(HttpHeaders request, String path, @Nullable StreamProtocol protocol) {
      ConnectionInfo connectionInfo =
          listenerContext.arrival(stream, ForwardedHeaders.hops(request));
      if (connectionInfo == null) {
        refuse(HttpResponseStatus.BAD_REQUEST, ForwardedHeaders.CONTRADICTION);
        return;
      }
      connectionInfo = LoginCookieHeaders.take(request, connectionInfo);
      switch (WebSocketUpgrade.judgeStream(
          request,
          connectionInfo,
          new WebSocketUpgrade.Endpoint(settings, service.pages(), protocol),
          ConnectionAccount.of(stream))) {
        case WebSocketUpgrade.Refused refused -> {
          loop.counters().add(TransportCounter.HANDSHAKES_REFUSED_WEBSOCKET);
          refuse(refused.status(), refused.reason());
        }
        case WebSocketUpgrade.Agreed agreed -> {
          if (!listenerContext.enter(stream, connectionInfo, loop)) {
            loop.counters().add(TransportCounter.HANDSHAKES_REFUSED_WEBSOCKET);
            refuse(HttpResponseStatus.SERVICE_UNAVAILABLE, "too many connections");
            return;
          }
          loop.counters().add(TransportCounter.HTTP2_WEBSOCKETS_OPENED);
          if (protocol == null) {
            connectionInfo =
                LoginCookieHeaders.issue(
                    service.routes(), request, connectionInfo, agreed.headers());
          }
          Http2Headers response = status(HttpResponseStatus.OK);
          agreed
              .headers()
              .forEach(header -> response.add(lower(header.getKey()), header.getValue()));
          stream.write(new DefaultHttp2HeadersFrame(response), stream.voidPromise());
          queuedInput.watch(stream);
          InputEnd.closeWith( // Ending sessions is costly, so it is paced.
              channel, socket -> Disconnects.closeHttp2(loop, socket, queuedInput::streams));
          Http2Streams.carryBytes(loop, stream);
          agreed
              .installer()
              .install(
                  loop,
                  stream,
                  service.pages().arrived(request, connectionInfo, true),
                  WebSocketUpgrade.keptHeaders(request, settings, path));
          stream.flush();
        }
      }
    }

    private static String lower(String name) {
      return name.toLowerCase(Locale.ROOT);
    }

    private static Http2Headers status(HttpResponseStatus status) {
      return new DefaultHttp2Headers().status(status.codeAsText());
    }

    private void refuse(HttpResponseStatus status, String reason) {
      Http2Headers headers = status(status).set("content-type", "text/plain; charset=utf-8");
      headers.set("date", DateHeader.INSTANCE.now());
      stream.write(new DefaultHttp2HeadersFrame(headers), stream.voidPromise());
      stream
          .writeAndFlush(
              new DefaultHttp2DataFrame(ByteBufUtil.writeUtf8(stream.alloc(), reason), true))
          .addListener(
              _ ->
                  // NO_ERROR tells the client to stop sending, without signaling a failure.
                  stream.writeAndFlush(
                      new DefaultHttp2ResetFrame(Http2Error.NO_ERROR), stream.voidPromise()));
    }
  }
}
