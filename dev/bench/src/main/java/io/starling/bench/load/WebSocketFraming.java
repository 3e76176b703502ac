package io.starling.bench.load;

import io.netty.buffer.ByteBuf;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;

/** A WebSocket client without compression or fragmented messages. */
record WebSocketFraming(InetSocketAddress address, String path, String subprotocol, boolean isText)
    implements Framing {

  // A frame's first byte: the FIN bit and the opcode.
  private static final int TEXT = 0x81;
  private static final int BINARY = 0x82;
  private static final int CLOSE = 0x88;
  private static final int PING = 0x89;
  private static final int PONG = 0x8a;

  // A frame's second byte.
  private static final int MASKED = 0x80;
  private static final int LENGTH_16_BITS = 126;
  private static final int LENGTH_64_BITS = 127;

  static Framing forWamp(Endpoint endpoint, Serializer serializer) {
    return new WebSocketFraming(
        endpoint.address(), endpoint.path(), serializer.subprotocol, serializer == Serializer.JSON);
  }

  @Override
  public void writeHandshake(ByteBuf out) {
    String host = NetUtil.toSocketAddressString(address);
    String request =
        String.format(
            Locale.ROOT,
            """
            GET %s HTTP/1.1\r
            Host: %s\r
            Upgrade: websocket\r
            Connection: Upgrade\r
            Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r
            Sec-WebSocket-Version: 13\r
            Sec-WebSocket-Protocol: %s\r
            \r
            """,
            path,
            host,
            subprotocol);
    out.writeBytes(Bytes.of(request));
  }

  @Override
  public int readHandshake(byte[] bytes, int from, int to) {
    String response = Bytes.text(bytes, from, to);
    int headLength = response.indexOf("\r\n\r\n");
    if (headLength < 0) {
      return from;
    }
    if (!response.startsWith("HTTP/1.1 101")) {
      String status = response.substring(0, response.indexOf('\r'));
      throw new IllegalStateException("the WebSocket handshake was refused: " + status);
    }
    return from + headLength + 4;
  }

  @Override
  public void writeHeader(ByteBuf out, int messageLength) {
    startFrame(out, isText ? TEXT : BINARY, messageLength);
  }

  private static ByteBuf startFrame(ByteBuf out, int type, int length) {
    out.writeByte(type);
    if (length < LENGTH_16_BITS) {
      out.writeByte(MASKED | length);
    } else if (length <= 0xffff) {
      out.writeByte(MASKED | LENGTH_16_BITS).writeShort(length);
    } else {
      out.writeByte(MASKED | LENGTH_64_BITS).writeLong(length);
    }
    return out.writeInt(ThreadLocalRandom.current().nextInt());
  }

  /** Masks the message with the key that precedes it. */
  @Override
  public void finish(ByteBuf out, int messageLength) {
    int end = out.writerIndex();
    int at = end - messageLength;
    long key = out.getUnsignedInt(at - Integer.BYTES);
    key |= key << Integer.SIZE;
    for (; at + Long.BYTES <= end; at += Long.BYTES) {
      out.setLong(at, out.getLong(at) ^ key);
    }
    for (; at < end; at++) {
      key = Long.rotateLeft(key, Byte.SIZE);
      out.setByte(at, out.getByte(at) ^ (int) key);
    }
  }

  @Override
  public int readFrame(byte[] bytes, int from, int to, Receiver receiver) {
    if (to - from < 2) {
      return from;
    }
    int lengthBytes =
        switch (bytes[from + 1]) {
          case LENGTH_16_BITS -> Short.BYTES;
          case LENGTH_64_BITS -> Long.BYTES;
          default -> 0;
        };
    int start = from + 2 + lengthBytes;
    if (start > to) {
      return from;
    }
    int length =
        lengthBytes == 0 ? bytes[from + 1] : (int) Bytes.bigEndian(bytes, from + 2, lengthBytes);
    if (length > to - start) {
      return from;
    }
    switch (bytes[from] & 0xff) {
      case TEXT, BINARY -> receiver.message(bytes, start, start + length);
      case PING ->
          finish(startFrame(receiver.out(), PONG, length).writeBytes(bytes, start, length), length);
      case CLOSE -> {} // The server closes the connection next.
      default -> throw new IllegalStateException("a WebSocket frame is fragmented or unknown");
    }
    return start + length;
  }
}
