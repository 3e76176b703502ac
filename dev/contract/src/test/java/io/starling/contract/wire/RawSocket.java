package io.starling.contract.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.serializer.ValueCodec;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Either end of a WAMP raw socket. */
public record RawSocket(Wire wire, SerializerFormat format) {

  public static final long HELLO = 1;
  public static final long WELCOME = 2;
  public static final long ABORT = 3;
  public static final long GOODBYE = 6;
  public static final long ERROR = 8;
  public static final long PUBLISH = 16;
  public static final long PUBLISHED = 17;
  public static final long SUBSCRIBE = 32;
  public static final long SUBSCRIBED = 33;
  public static final long EVENT = 36;
  public static final long RESULT = 50;
  public static final long REGISTER = 64;
  public static final long REGISTERED = 65;
  public static final long INVOCATION = 68;
  public static final long YIELD = 70;

  private static final int PING = 1;
  private static final int PONG = 2;

  /** Opens a connection without a session. */
  public static RawSocket connect(InetSocketAddress node, SerializerFormat format)
      throws IOException {
    RawSocket socket = new RawSocket(Wire.connect(node), format);
    socket.greet();
    socket.wire.read(4);
    return socket;
  }

  /** Opens a session of a trusted user. */
  public static RawSocket join(
      InetSocketAddress node, SerializerFormat format, String realm, String user)
      throws IOException {
    RawSocket socket = connect(node, format);
    Map<String, ?> roles =
        Map.of("publisher", Map.of(), "subscriber", Map.of(), "callee", Map.of());
    socket.send(
        HELLO, realm, Map.of("authid", user, "authmethods", List.of("trust"), "roles", roles));
    List<?> answer = socket.receive();
    if (!answer.getFirst().equals(WELCOME)) {
      throw new IOException("the login failed: " + answer);
    }
    return socket;
  }

  public static RawSocket accept(Wire wire) throws IOException {
    RawSocket socket = new RawSocket(wire, SerializerFormat.ofRawSocketId(wire.read(4)[1] & 0xF));
    socket.greet();
    return socket;
  }

  private void greet() throws IOException {
    wire.write(new byte[] {0x7F, (byte) (0xF0 | format.rawSocketId()), 0, 0});
  }

  public void send(Object... message) throws IOException {
    send(0, new ValueCodec(format).write(Arrays.asList(message)));
  }

  public void write(Message message) throws IOException {
    ByteBuf frame = Unpooled.buffer();
    new Serializers().of(format).write(message, frame);
    send(0, ByteBufUtil.getBytes(frame));
  }

  private void send(int type, byte[] frame) throws IOException {
    wire.write(ByteBuffer.allocate(4).putInt(type << 24 | frame.length).array(), frame);
  }

  public List<?> receive() throws IOException {
    while (true) {
      int header = wire.in().readInt();
      byte[] frame = wire.read(header & 0xFFFFFF);
      if (header >>> 24 != PING) {
        return (List<?>) new ValueCodec(format).read(frame, _ -> {});
      }
      send(PONG, frame);
    }
  }
}
