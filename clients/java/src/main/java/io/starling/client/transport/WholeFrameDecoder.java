package io.starling.client.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.starling.wamp.framing.WebSocketHeader;
import java.util.List;
import java.util.function.Consumer;

/**
 * Passes on a small binary message straight from the read buffer, if it has arrived as one whole,
 * uncompressed frame. Netty decodes and checks all other frames, and copies each into a new buffer.
 */
final class WholeFrameDecoder extends WebSocket13FrameDecoder {

  private final int lengthMax;
  private final Consumer<ByteBuf> messages;

  /** Whether Netty has begun a frame, or has stopped decoding. */
  private boolean isInFrame;

  private boolean isInFragments;

  WholeFrameDecoder(ConnectorSettings settings, Consumer<ByteBuf> messages) {
    super(false, settings.compression(), settings.messageBytesMax());
    this.lengthMax = settings.messageBytesMax();
    this.messages = messages;
  }

  @Override
  protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) throws Exception {
    if (!isInFrame && !isInFragments && readWhole(in)) {
      return;
    }
    isInFrame = true;
    super.decode(ctx, in, out);
    if (!out.isEmpty() && out.getLast() instanceof WebSocketFrame frame) {
      isInFrame = frame instanceof CloseWebSocketFrame;
      if (!(frame instanceof PingWebSocketFrame || frame instanceof PongWebSocketFrame)) {
        isInFragments = !frame.isFinalFragment();
      }
    }
  }

  private boolean readWhole(ByteBuf in) {
    int start = in.readerIndex();
    if (in.readableBytes() < WebSocketHeader.MIDDLE
        || in.getUnsignedByte(start) != WebSocketChannel.WHOLE_BINARY) {
      return false;
    }
    int length = in.getUnsignedByte(start + 1);
    int header = WebSocketHeader.SHORT;
    if (length >= 126) {
      // Netty gets long and masked frames, and lengths that are not in their shortest form.
      if (length > 126 || in.getUnsignedShort(start + 2) < 126) {
        return false;
      }
      length = in.getUnsignedShort(start + 2);
      header = WebSocketHeader.MIDDLE;
    }
    if (length > lengthMax || in.readableBytes() < header + length) {
      return false;
    }
    messages.accept(in.skipBytes(header).readSlice(length));
    return true;
  }
}
