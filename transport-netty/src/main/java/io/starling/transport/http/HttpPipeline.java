package io.starling.transport.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.FullHttpMessage;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http2.Http2StreamFrameToHttpObjectCodec;
import io.starling.transport.link.ConnectionInfo;
import io.starling.transport.link.ListenerContext;
import io.starling.transport.link.NettyLoop;
import java.util.Map;

/**
 * Installs the handlers that decode requests for an {@link HttpConnection}, and removes them for a
 * WebSocket.
 *
 * <p>Threads: called on the channel's loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // What fails closes the channel, and that is seen.
public final class HttpPipeline {

  static final int LINE_MAX = 8 << 10;

  /** The most that the headers of a request may have, in octets. */
  static final int HEADERS_MAX = 16 << 10;

  private static final String CODEC = "http";
  private static final String AGGREGATOR = "body";
  private static final String GATE = "gate";
  private static final String BEGINNING = "beginning";
  private static final String DATE = "date";

  private HttpPipeline() {}

  /** Makes a connection speak HTTP; for the listeners of this module. */
  @SuppressWarnings("exports")
  public static void install(
      NettyLoop loop, Channel channel, ListenerContext listenerContext, HttpService service) {
    HttpConnection connection = new HttpConnection(loop, channel, listenerContext, service);
    connection.closeWhenLeaving();
    RequestHeadMemory heads = connection.heads();
    channel
        .pipeline()
        .addLast(BEGINNING, new Beginning(connection))
        .addLast(
            CODEC,
            new HttpServerCodec(
                new HttpDecoderConfig()
                    .setHeadersFactory(heads.watching(DefaultHttpHeadersFactory.headersFactory()))
                    .setTrailersFactory(heads.watching(DefaultHttpHeadersFactory.trailersFactory()))
                    .setMaxInitialLineLength(LINE_MAX)
                    .setMaxHeaderSize(HEADERS_MAX)))
        .addLast(DATE, DateHeader.INSTANCE)
        .addLast(GATE, connection.gate())
        .addLast(AGGREGATOR, new Bodies(connection, service.bodyMax(loop)))
        .addLast(connection);
  }

  /** Makes a stream of HTTP/2 serve its request as an HTTP/1.1 connection does. */
  static void installOnStream(
      NettyLoop loop, Channel stream, ListenerContext listenerContext, HttpService service) {
    HttpConnection connection = new HttpConnection(loop, stream, listenerContext, service);
    connection.markBegun();
    stream
        .pipeline()
        .addLast(new Http2StreamFrameToHttpObjectCodec(true))
        .addLast(DateHeader.INSTANCE)
        .addLast(connection.gate())
        .addLast(new Bodies(connection, service.bodyMax(loop)))
        .addLast(connection);
  }

  /** Completes the upgrade, and leaves the pipeline to the WebSocket. */
  static void becomeWebSocket(
      NettyLoop loop,
      Channel channel,
      WebSocketUpgrade.Agreed agreed,
      ConnectionInfo connectionInfo,
      Map<String, String> kept) {
    FullHttpResponse response =
        new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.SWITCHING_PROTOCOLS);
    response.headers().set(agreed.headers());
    channel.write(response, channel.voidPromise());

    ChannelPipeline pipeline = channel.pipeline();

    pipeline.remove(HttpConnection.class);
    pipeline.remove(DATE);
    pipeline.remove(GATE);
    pipeline.remove(AGGREGATOR);
    pipeline.remove(BEGINNING);
    agreed.installer().install(loop, channel, connectionInfo, kept);
    channel.flush();
    // Removing the codec hands over what the client sent behind its request.
    pipeline.remove(CODEC);
  }

  /**
   * Sees the first octets of requests: whoever sends none has made no request to be answered. What
   * is kept until the rest has come, or its turn, shall not hold the whole buffer that it was read
   * into.
   */
  private static final class Beginning extends ChannelInboundHandlerAdapter {
    private final HttpConnection connection;

    Beginning(HttpConnection connection) {
      this.connection = connection;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      connection.received();
      ByteBuf in = fitting((ByteBuf) message);
      int capacity = in.capacity();
      context.fireChannelRead(in.retain());
      boolean isKept = !in.release();
      connection.heads().afterRead(isKept ? capacity : 0);
    }

    private ByteBuf fitting(ByteBuf in) {
      int size = in.readableBytes();
      if (in.capacity() <= 2 * size) {
        return in;
      }
      try {
        return connection.loop().newBuffer(size).writeBytes(in);
      } finally {
        in.release();
      }
    }
  }

  /** Gathers the bodies of requests, and answers those that are too long. */
  private static final class Bodies extends HttpObjectAggregator {
    private final HttpConnection connection;

    Bodies(HttpConnection connection, int most) {
      super(most);
      this.connection = connection;
    }

    @Override
    protected Object newContinueResponse(HttpMessage start, int most, ChannelPipeline pipeline) {
      Object usual = super.newContinueResponse(start, most, pipeline);
      return usual instanceof HttpResponse response
              && response.status().equals(HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE)
          ? connection.bodyTooLong()
          : usual;
    }

    @Override
    protected void handleOversizedMessage(ChannelHandlerContext context, HttpMessage oversized) {
      if (HttpUtil.isKeepAlive(oversized) && !(oversized instanceof FullHttpMessage)) {
        // The rest of the body is read and dropped, or the client would not see the answer.
        context.channel().writeAndFlush(connection.bodyTooLong(), context.voidPromise());
      } else {
        connection.closeWith(connection.bodyTooLong());
      }
    }
  }
}
