package io.starling.client.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocketClientProtocolConfig;
import io.netty.handler.codec.http.websocketx.WebSocketClientProtocolHandler;
import io.netty.handler.codec.http.websocketx.WebSocketClientProtocolHandler.ClientHandshakeStateEvent;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import io.netty.handler.codec.http.websocketx.WebSocketVersion;
import io.starling.wamp.framing.WebSocketHeader;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.SerializerFormat;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A connection over WebSocket (RFC 6455). */
final class WebSocketChannel extends WampChannel {

  /** The first byte of a frame that is a whole binary message. */
  static final int WHOLE_BINARY = 0x82;

  private static final int WHOLE_TEXT = 0x81;
  private static final int MASKED_HEADER = WebSocketHeader.MIDDLE + Integer.BYTES;
  private static final int INITIAL_BYTES = 256;
  private static final int HANDSHAKE_BYTES_MAX = 16 * 1024;
  private static final long CLOSE_TIMEOUT_MILLIS = 2000;

  private final ConnectorSettings settings;
  private final DeflateOffers compression;
  private boolean isText;

  private WebSocketChannel(ConnectorSettings settings, TransportListener listener) {
    super(settings, listener);
    this.settings = settings;
    this.compression = new DeflateOffers(settings);
  }

  /** Adds the handlers of a WebSocket connection. */
  static void addTo(
      ChannelPipeline pipeline, ConnectorSettings settings, TransportListener listener) {
    WebSocketChannel channel = new WebSocketChannel(settings, listener);
    pipeline.addLast(new HttpClientCodec());
    pipeline.addLast(new HttpObjectAggregator(HANDSHAKE_BYTES_MAX));
    if (settings.compression()) {
      pipeline.addLast(channel.compression.handler());
    }
    pipeline.addLast(new WebSocketClientProtocolHandler(config(settings)));
    pipeline.addLast(new WebSocketFrameAggregator(settings.messageBytesMax()));
    pipeline.addLast(channel);
  }

  private static WebSocketClientProtocolConfig config(ConnectorSettings settings) {
    return WebSocketClientProtocolConfig.newBuilder()
        .webSocketUri(settings.endpoint().webSocketUrl())
        .version(WebSocketVersion.V13)
        .subprotocol(
            settings.serializers().stream()
                .map(SerializerFormat::subprotocol)
                .collect(Collectors.joining(",")))
        .generateOriginHeader(false) // Routers would take the client for a web page.
        .dropPongFrames(false)
        .allowExtensions(settings.compression())
        .maxFramePayloadLength(settings.messageBytesMax())
        .handshakeTimeoutMillis(settings.connectTimeout().toMillis())
        .forceCloseTimeoutMillis(CLOSE_TIMEOUT_MILLIS)
        .build();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) throws Exception {
    if (event == ClientHandshakeStateEvent.HANDSHAKE_COMPLETE) {
      String agreed =
          ctx.pipeline().get(WebSocketClientProtocolHandler.class).handshaker().actualSubprotocol();
      for (SerializerFormat format : settings.serializers()) {
        if (format.subprotocol().equals(agreed)) {
          isText = format.isText();
          if (!isText) {
            ctx.pipeline()
                .replace(
                    WebSocket13FrameDecoder.class,
                    null,
                    new WholeFrameDecoder(settings, this::read));
          }
          open(format);
          return;
        }
      }
      fail("the router chose the subprotocol " + agreed + ", which was not offered");
      return;
    }
    if (event == ClientHandshakeStateEvent.HANDSHAKE_TIMEOUT) {
      fail("the router did not answer the WebSocket handshake");
      return;
    }
    super.userEventTriggered(ctx, event);
  }

  @Override
  @Nullable ByteBuf content(Object frame) {
    if (frame instanceof TextWebSocketFrame || frame instanceof BinaryWebSocketFrame) {
      if (frame instanceof TextWebSocketFrame == isText) {
        return ((WebSocketFrame) frame).content();
      }
      fail(
          "the router sent a "
              + (isText ? "binary" : "text")
              + " WebSocket message, which the chosen serializer does not use");
    } else if (frame instanceof PongWebSocketFrame) {
      pongReceived();
    }
    return null;
  }

  @Override
  void appendFrame(Message message, ByteBuf out) {
    int start = out.writerIndex();
    out.writeZero(MASKED_HEADER);
    serializer().write(message, out);
    int mask = ThreadLocalRandom.current().nextInt();
    WebSocketHeader.completeMasked(
        out, start, MASKED_HEADER, isText ? WHOLE_TEXT : WHOLE_BINARY, mask);
  }

  @Override
  public void send(Message message) {
    if (settings.compression() || relay() != null) {
      sendThroughPipeline(message);
    } else {
      super.send(message);
    }
  }

  /** Lets Netty write the frames, which compression and fragments need. */
  private void sendThroughPipeline(Message message) {
    ByteBuf out = context().alloc().buffer(INITIAL_BYTES);
    Relay relay = relay();
    try {
      serializer().write(message, out);
      if (relay != null) {
        relay.requireFits(out.readableBytes());
      }
    } catch (RuntimeException e) {
      out.release();
      throw e;
    }
    sent(out.readableBytes());
    compression.beforeSending(message);
    if (relay == null) {
      write(firstFrame(true, out));
    } else {
      writeFragments(out, relay);
    }
  }

  /** Puts pings between the fragments of a large message: their pongs show its progress. */
  private void writeFragments(ByteBuf message, Relay relay) {
    for (boolean isFirst = true; message.isReadable(); isFirst = false) {
      int length = Math.min(message.readableBytes(), Liveness.PING_BYTES);
      ByteBuf part = message.readRetainedSlice(length);
      boolean isLast = !message.isReadable();
      write(isFirst ? firstFrame(isLast, part) : new ContinuationWebSocketFrame(isLast, 0, part));
      if (relay.sent(length)) {
        write(ping(context()));
      }
    }
    message.release();
  }

  private WebSocketFrame firstFrame(boolean isLast, ByteBuf content) {
    return isText
        ? new TextWebSocketFrame(isLast, 0, content)
        : new BinaryWebSocketFrame(isLast, 0, content);
  }

  private void write(Object frame) {
    ChannelFuture ignored = context().write(frame, context().voidPromise());
  }

  @Override
  Object ping(ChannelHandlerContext ctx) {
    return new PingWebSocketFrame();
  }
}
