package io.starling.transport.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.util.ReferenceCountUtil;
import io.starling.transport.metrics.TransportCounter;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Carries the bytes of a {@link StreamLink} in binary WebSocket messages. The boundaries of
 * messages mean nothing: a message can hold several packets, or a part of one. For a {@linkplain
 * StreamProtocol#isText text protocol}, each message is one packet, and the link's output already
 * consists of frames.
 *
 * <p>Threads: confined to its loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Failures surface as a closed channel.
final class WebSocketStream extends ChannelDuplexHandler implements WebSocketDecoder.Events {

  private static final int FINAL = 0x80;
  private static final int HEADER_MAX = 10;
  private static final int REASON_MAX = 123;

  private final StreamLink link;
  private final boolean isText;
  private final WebSocketDecoder decoder;
  private @Nullable ChannelHandlerContext context;
  private int closeCode = WebSocketCodes.NORMAL;
  private String closeReason = "";

  WebSocketStream(StreamLink link, StreamProtocol protocol) {
    this.link = link;
    this.isText = protocol.isText();
    this.decoder = new WebSocketDecoder(this, link.loop.allocator(), isText, false);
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
    if (!isText && message instanceof ByteBuf bytes && bytes.isReadable()) {
      next.write(header(WebSocketDecoder.BINARY, bytes.readableBytes()), next.voidPromise());
    }
    next.write(message, promise);
  }

  private ByteBuf header(int opcode, int length) {
    return writeHeader(link.loop.newBuffer(HEADER_MAX), opcode, length);
  }

  private static ByteBuf writeHeader(ByteBuf header, int opcode, int length) {
    header.writeByte(FINAL | opcode);
    if (length < 126) {
      return header.writeByte(length);
    }
    return length <= 0xFFFF
        ? header.writeByte(126).writeShort(length)
        : header.writeByte(127).writeLong(length);
  }

  /** Queues a whole frame after the link's other output. */
  void append(int opcode, ByteBuf payload) {
    ByteBuf out = link.beginPacket(HEADER_MAX + payload.readableBytes());
    link.endPacket(writeHeader(out, opcode, payload.readableBytes()).writeBytes(payload));
  }

  void closeWith(int code, String reason) {
    closeCode = code;
    closeReason = reason;
  }

  /** Sends the last frame, after all data. */
  ChannelFuture sendClose() {
    ByteBuffer reason = ByteBuffer.allocate(REASON_MAX); // Encoding stops at a whole character.
    StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(closeReason), reason, true);
    ByteBuf frame = header(WebSocketDecoder.CLOSE, Short.BYTES + reason.position());
    return context().writeAndFlush(frame.writeShort(closeCode).writeBytes(reason.flip()));
  }

  @Override
  public boolean isReading() {
    return link.isOpen() && !link.isEndDeferred();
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
    if (!link.channel.isWritable()) {
      return;
    }
    if (isText) { // The link may have written only a part of a frame.
      append(WebSocketDecoder.PONG, in.slice(start, length));
    } else {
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
