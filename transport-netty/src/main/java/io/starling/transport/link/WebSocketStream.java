package io.starling.transport.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.util.ReferenceCountUtil;
import io.starling.transport.metrics.TransportCounter;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Carries the bytes of a {@link StreamLink} in binary WebSocket messages. The boundaries of
 * messages mean nothing: a message can hold several packets, or a part of one.
 *
 * <p>Threads: confined to its loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // What fails closes the channel, and that is seen.
final class WebSocketStream extends ChannelDuplexHandler implements WebSocketDecoder.Events {

  private static final int FINAL = 0x80;
  private static final int HEADER_MAX = 10;

  private final StreamLink link;
  private final WebSocketDecoder decoder;
  private @Nullable ChannelHandlerContext context;
  private int closeCode = WebSocketCodes.NORMAL;

  WebSocketStream(StreamLink link) {
    this.link = link;
    this.decoder = new WebSocketDecoder(this, link.loop.allocator(), false, false);
  }

  @Override
  public void handlerAdded(ChannelHandlerContext added) {
    context = added;
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext removed) {
    decoder.release();
  }

  @Override
  public void channelRead(ChannelHandlerContext ignored, Object message) {
    try {
      if (message instanceof ByteBuf in) {
        link.loop.readClock();
        decoder.decode(in);
      }
    } finally {
      ReferenceCountUtil.release(message);
    }
  }

  @Override
  public void write(ChannelHandlerContext next, Object message, ChannelPromise promise) {
    if (message instanceof ByteBuf bytes && bytes.isReadable()) {
      next.write(header(WebSocketDecoder.BINARY, bytes.readableBytes()), next.voidPromise());
    }
    next.write(message, promise);
  }

  private ByteBuf header(int opcode, int length) {
    ByteBuf header = link.loop.newBuffer(HEADER_MAX).writeByte(FINAL | opcode);
    if (length < 126) {
      return header.writeByte(length);
    }
    return length <= 0xFFFF
        ? header.writeByte(126).writeShort(length)
        : header.writeByte(127).writeLong(length);
  }

  /** Sends the last frame, after all data. */
  ChannelFuture sendClose() {
    link.loop.counters().addCloseCode(closeCode);
    return context()
        .writeAndFlush(header(WebSocketDecoder.CLOSE, Short.BYTES).writeShort(closeCode));
  }

  @Override
  public boolean isReading() {
    return link.isOpen();
  }

  @Override
  public boolean rests() {
    return false;
  }

  @Override
  public int messageMax() {
    return link.receiveMax();
  }

  @Override
  public void unfinished(int memory) {
    link.framingHolds(memory);
  }

  @Override
  public int memoryFor(int size, int octets) {
    return link.loop.settings().receiving().memoryFor(size, octets);
  }

  @Override
  public void tooLong() {
    link.recordOversized();
    end(WebSocketCodes.TOO_BIG);
  }

  @Override
  public void message(ByteBuf in, int start, int end, boolean compressed) {
    context().fireChannelRead(in.retainedSlice(start, end - start));
  }

  @Override
  public void ping(ByteBuf in, int start, int length) {
    // A client that does not read gets an answer to a later ping (RFC 6455, section 5.5.3).
    if (link.channel.isWritable()) {
      context().writeAndFlush(header(WebSocketDecoder.PONG, length).writeBytes(in, start, length));
    }
  }

  @Override
  public void closed(int code) {
    end(WebSocketCodes.NORMAL);
  }

  @Override
  public void failed(int code, String reason) {
    link.loop.counters().add(TransportCounter.FRAMING_VIOLATIONS);
    end(code);
  }

  private void end(int code) {
    closeCode = code;
    link.end();
  }

  private ChannelHandlerContext context() {
    return Objects.requireNonNull(context);
  }
}
