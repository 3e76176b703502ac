package io.starling.bench.load;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.NetUtil;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * An HTTP/2 connection without TLS, whose streams are WebSockets with JSON (RFC 8441). It has only
 * what mostly idle sessions need: it opens its own flow-control windows once, and never sends
 * enough to exhaust the server's.
 */
final class Http2Socket extends Connection {

  private static final byte[] PREFACE = Bytes.of("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
  private static final int FRAME_HEADER = 9;

  // Frame types.
  private static final int DATA = 0;
  private static final int HEADERS = 1;
  private static final int SETTINGS = 4;
  private static final int WINDOW_UPDATE = 8;

  // Flags.
  private static final int ACK = 1;
  private static final int END_STREAM = 1;
  private static final int END_HEADERS = 4;

  private static final int SETTING_INITIAL_WINDOW = 4;
  private static final int WINDOW = 1 << 30;

  /** The entry of HPACK's static table for {@code :status: 200}. */
  private static final byte STATUS_OK = (byte) 0x88;

  private static final byte[] NO_BYTES = {};

  /** One WebSocket. */
  abstract static class Stream {

    /** The start of a WebSocket frame that continues in the next DATA frame. */
    private byte[] unfinished = NO_BYTES;

    /** Called when the server has accepted the WebSocket. Replies go through the socket. */
    abstract void opened(Http2Socket socket);

    abstract void message(Http2Socket socket, byte[] bytes, int from, int to);
  }

  private final Endpoint endpoint;
  private final Framing framing;
  private final List<? extends Stream> streams;
  private final Consumer<Throwable> onFailure;
  private final Framing.Receiver receiver = new CurrentStream();

  /** The id of the stream whose frame is being handled. */
  private int current;

  /** Where the DATA frame with that stream's replies starts in the output, or -1. */
  private int replyStart = -1;

  Http2Socket(
      Loop loop,
      Channel channel,
      Endpoint endpoint,
      List<? extends Stream> streams,
      Consumer<Throwable> onFailure) {
    super(loop, channel);
    this.endpoint = endpoint;
    this.framing = WebSocketFraming.forWamp(endpoint, Serializer.JSON);
    this.streams = streams;
    this.onFailure = onFailure;
  }

  /** Sends a message on the stream whose callback is running. */
  void reply(byte[] message) {
    framing.writeMessage(receiver.out(), message);
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    out().writeBytes(PREFACE);
    startFrame(Short.BYTES + Integer.BYTES, SETTINGS, 0, 0)
        .writeShort(SETTING_INITIAL_WINDOW)
        .writeInt(WINDOW);
    startFrame(Integer.BYTES, WINDOW_UPDATE, 0, 0).writeInt(WINDOW);
  }

  private ByteBuf startFrame(int length, int type, int flags, int stream) {
    return out().writeMedium(length).writeByte(type).writeByte(flags).writeInt(stream);
  }

  @Override
  int readFrame(byte[] bytes, int from, int to) {
    int start = from + FRAME_HEADER;
    int end = start > to ? start : start + (int) Bytes.bigEndian(bytes, from, 3);
    if (end > to) {
      return from;
    }
    int type = bytes[from + 3];
    int flags = bytes[from + 4];
    current = (int) Bytes.bigEndian(bytes, from + 5, Integer.BYTES);
    switch (type) {
      case DATA -> {
        readData(bytes, start, end);
        require((flags & END_STREAM) == 0, "the server ended a WebSocket");
      }
      case HEADERS -> {
        require(bytes[start] == STATUS_OK, "the server refused a WebSocket");
        currentStream().opened(this);
      }
      case SETTINGS -> {
        if ((flags & ACK) == 0) {
          startFrame(0, SETTINGS, ACK, 0);
          openStreams();
        }
      }
      case WINDOW_UPDATE -> {}
      default -> throw new IllegalStateException("unexpected HTTP/2 frame type " + type);
    }
    finishReply();
    return end;
  }

  private static void require(boolean condition, String problem) {
    if (!condition) {
      throw new IllegalStateException(problem);
    }
  }

  private Stream currentStream() {
    return streams.get(current / 2);
  }

  private void openStreams() {
    ByteArrayOutputStream block = new ByteArrayOutputStream();
    writeHeader(block, ":method", "CONNECT");
    writeHeader(block, ":protocol", "websocket");
    writeHeader(block, ":scheme", "http");
    writeHeader(block, ":path", endpoint.path());
    writeHeader(block, ":authority", NetUtil.toSocketAddressString(endpoint.address()));
    writeHeader(block, "sec-websocket-version", "13");
    writeHeader(block, "sec-websocket-protocol", Serializer.JSON.subprotocol);
    byte[] headers = block.toByteArray();
    for (int i = 0; i < streams.size(); i++) {
      startFrame(headers.length, HEADERS, END_HEADERS, 2 * i + 1).writeBytes(headers);
    }
  }

  /** Writes an HPACK literal without indexing. Both strings are shorter than 127 bytes. */
  private static void writeHeader(ByteArrayOutputStream block, String name, String value) {
    block.write(0);
    for (String text : List.of(name, value)) {
      block.write(text.length());
      block.writeBytes(Bytes.of(text));
    }
  }

  private void readData(byte[] bytes, int from, int to) {
    Stream stream = currentStream();
    int before = stream.unfinished.length;
    if (before == 0) {
      stream.unfinished = readMessages(bytes, from, to);
    } else {
      byte[] joined = Arrays.copyOf(stream.unfinished, before + to - from);
      System.arraycopy(bytes, from, joined, before, to - from);
      stream.unfinished = readMessages(joined, 0, joined.length);
    }
  }

  /** Handles the complete WebSocket frames, and returns the rest. */
  private byte[] readMessages(byte[] bytes, int from, int to) {
    for (int position = from; position < to; ) {
      int end = framing.readFrame(bytes, position, to, receiver);
      if (end == position) {
        return Arrays.copyOfRange(bytes, position, to);
      }
      position = end;
    }
    return NO_BYTES;
  }

  private void finishReply() {
    if (replyStart >= 0) {
      out().setMedium(replyStart, out().writerIndex() - replyStart - FRAME_HEADER);
      replyStart = -1;
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    onFailure.accept(new IOException("the server closed a connection"));
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    onFailure.accept(cause);
    close();
  }

  private final class CurrentStream implements Framing.Receiver {

    @Override
    public void message(byte[] bytes, int from, int to) {
      currentStream().message(Http2Socket.this, bytes, from, to);
    }

    @Override
    public ByteBuf out() {
      ByteBuf out = Http2Socket.this.out();
      if (replyStart < 0) {
        replyStart = out.writerIndex();
        startFrame(0, DATA, 0, current);
      }
      return out;
    }
  }
}
