package io.starling.cli.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/**
 * As much of an MQTT 3.1.1 client as {@link MqttLoad} needs. It counts the messages that it
 * receives, and acknowledges them.
 *
 * <p>Threads: belongs to the thread of its selector.
 */
final class MqttConnection {

  private static final int CONNECT = 0x10;
  private static final int CONNACK = 0x20;
  private static final int PUBLISH = 0x30;
  private static final int PUBACK = 0x40;
  private static final int SUBSCRIBE = 0x82;
  private static final int SUBACK = 0x90;
  private static final int HEADER_MAX = 5;
  private static final int BUFFER = 64 << 10;

  private final SocketChannel socket;
  private final SelectionKey key;
  private ByteBuffer in = ByteBuffer.allocateDirect(BUFFER);
  private ByteBuffer out = ByteBuffer.allocateDirect(BUFFER);
  private int unansweredRequests;
  private long received;
  private long acknowledged;

  MqttConnection(InetSocketAddress broker, Selector selector) throws IOException {
    socket = SocketChannel.open(broker);
    socket.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
    key = socket.register(selector, SelectionKey.OP_READ, this);
  }

  void connect(String clientId, @Nullable String user, @Nullable String password) {
    int flags = 0x02 | (user == null ? 0 : 0x80) | (password == null ? 0 : 0x40);
    byte[] start = {0, 4, 'M', 'Q', 'T', 'T', 4, (byte) flags, 0, 0};
    append(CONNECT, start, string(clientId), string(user), string(password));
    unansweredRequests++;
  }

  void subscribe(String topic, int qos) {
    append(SUBSCRIBE, new byte[] {0, 1}, string(topic), new byte[] {(byte) qos});
    unansweredRequests++;
  }

  /** Appends a message whose topic {@link #string} has encoded. */
  void publish(byte[] topic, int qos, int packetId, byte[] payload) {
    byte[] id = qos == 0 ? new byte[0] : new byte[] {(byte) (packetId >> 8), (byte) packetId};
    append(PUBLISH | qos << 1, topic, id, payload);
  }

  static byte[] string(@Nullable String text) {
    if (text == null) {
      return new byte[0];
    }
    byte[] bytes = text.getBytes(UTF_8);
    return ByteBuffer.allocate(2 + bytes.length).putShort((short) bytes.length).put(bytes).array();
  }

  private void append(int firstByte, byte[]... parts) {
    int length = 0;
    for (byte[] part : parts) {
      length += part.length;
    }
    out = withRoom(out, HEADER_MAX + length).put((byte) firstByte);
    for (; length >= 0x80; length >>>= 7) {
      out.put((byte) (length | 0x80));
    }
    out.put((byte) length);
    for (byte[] part : parts) {
      out.put(part);
    }
  }

  private static ByteBuffer withRoom(ByteBuffer buffer, int bytes) {
    return buffer.remaining() >= bytes
        ? buffer
        : ByteBuffer.allocateDirect(2 * buffer.capacity() + bytes).put(buffer.flip());
  }

  /** Writes as much as the socket takes. */
  void flush() throws IOException {
    if (out.position() > 0) {
      socket.write(out.flip());
      key.interestOps(SelectionKey.OP_READ | (out.hasRemaining() ? SelectionKey.OP_WRITE : 0));
      out.compact();
    }
  }

  /** Handles the packets that have arrived. */
  void read() throws IOException {
    in = withRoom(in, 1);
    if (socket.read(in) < 0) {
      throw new IOException("the broker closed the connection");
    }
    in.flip();
    for (int end = packetEnd(); end > 0; end = packetEnd()) {
      handle(in.get() & 0xFF);
      in.position(end);
    }
    in.compact();
  }

  /** Returns where the next packet ends, or 0 if it is incomplete. */
  private int packetEnd() {
    int length = 0;
    for (int i = 1; i < Math.min(HEADER_MAX, in.remaining()); i++) {
      int octet = in.get(in.position() + i);
      length |= (octet & 0x7F) << (7 * (i - 1));
      if (octet >= 0) {
        return 1 + i + length <= in.remaining() ? in.position() + 1 + i + length : 0;
      }
    }
    return 0;
  }

  private void handle(int firstByte) throws IOException {
    int lengthByte;
    do {
      lengthByte = in.get();
    } while (lengthByte < 0);
    int body = in.position();
    switch (firstByte & 0xF0) {
      case PUBLISH -> {
        received++;
        if ((firstByte & 0x06) != 0) {
          short packetId = in.getShort(body + 2 + Short.toUnsignedInt(in.getShort(body)));
          out = withRoom(out, Integer.BYTES).put((byte) PUBACK).put((byte) 2).putShort(packetId);
        }
      }
      case PUBACK -> acknowledged++;
      case CONNACK -> answered(in.get(body + 1) == 0, "the login, with code " + in.get(body + 1));
      case SUBACK -> answered(in.get(body + 2) >= 0, "the subscription");
      default ->
          throw new IOException("the broker sent the unexpected packet type " + (firstByte >> 4));
    }
  }

  private void answered(boolean isAccepted, String request) throws IOException {
    if (!isAccepted) {
      throw new IOException("the broker refused " + request);
    }
    unansweredRequests--;
  }

  boolean isReady() {
    return unansweredRequests == 0;
  }

  long received() {
    return received;
  }

  long acknowledged() {
    return acknowledged;
  }

  void close() throws IOException {
    socket.close();
  }
}
