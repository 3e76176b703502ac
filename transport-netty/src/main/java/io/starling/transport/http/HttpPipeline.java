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
@SuppressWarnings("FutureReturnValueIgnored") // Failures surface as a closed channel.
public final class HttpPipeline {

  static final int LINE_MAX = 8 << 10;

  /** Maximum size of a request's headers, in bytes. */
  static final int HEADERS_MAX = 16 << 10;

  private static final String CODEC = "http";
  private static final String AGGREGATOR = "body";
  private static final String GATE = "gate";
  private static final String BEGINNING = "beginning";
  private static final String DATE = "date";

  private HttpPipeline() {}

  /** Installs HTTP/1.1 on a connection. Only this module's listeners call it. */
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

  /** Installs the same request handling on an HTTP/2 stream. */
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
    // Removing the codec passes on the bytes that followed the request.
    pipeline.remove(CODEC);
  }

  /**
   * Notes when a request's first bytes arrive, because a client that has sent nothing gets no
   * timeout response. Also copies small reads, so that a waiting request does not pin a large read
   * buffer.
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

  /** Aggregates request bodies, and refuses oversized ones. */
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
        // The rest of the body is read and dropped, or the client would not see the response.
        context.channel().writeAndFlush(connection.bodyTooLong(), context.voidPromise());
      } else {
        connection.closeWith(connection.bodyTooLong());
      }
    }
  }
}
