package io.starling.mqtt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.starling.mqtt.packet.PacketType;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Builds and parses packets for tests, independently of the codec under test. */
final class Wire {

  static final int CLEAN = 0x02;
  static final int WILL = 0x04;
  static final int WILL_RETAIN = 0x20;
  static final int PASSWORD = 0x40;
  static final int USER = 0x80;

  static final int RETAIN = 0x01;
  static final int DUP = 0x08;
  static final int NO_LOCAL = 0x04;
  static final int RETAIN_AS_PUBLISHED = 0x08;

  static final int PAYLOAD_FORMAT = 0x01;
  static final int EXPIRY = 0x02;
  static final int CONTENT_TYPE = 0x03;
  static final int RESPONSE_TOPIC = 0x08;
  static final int CORRELATION = 0x09;
  static final int SUBSCRIPTION_ID = 0x0B;
  static final int SESSION_EXPIRY = 0x11;
  static final int ASSIGNED_ID = 0x12;
  static final int SERVER_KEEP_ALIVE = 0x13;
  static final int AUTH_METHOD = 0x15;
  static final int PROBLEM_INFORMATION = 0x17;
  static final int WILL_DELAY = 0x18;
  static final int REASON = 0x1F;
  static final int RECEIVE_MAXIMUM = 0x21;
  static final int ALIAS_MAXIMUM = 0x22;
  static final int ALIAS = 0x23;
  static final int USER_PROPERTY = 0x26;
  static final int PACKET_SIZE = 0x27;
  static final int SHARED_AVAILABLE = 0x2A;

  private Wire() {}

  /** An Integer is one byte, a Short two and a Long four. A String has its length in front. */
  static byte[] bytes(Object... fields) {
    ByteBuf out = Unpooled.buffer();
    for (Object field : fields) {
      switch (field) {
        case Integer one -> out.writeByte(one);
        case Short two -> out.writeShort(two);
        case Long four -> out.writeInt(four.intValue());
        case String text -> out.writeShort(utf8(text).length).writeBytes(utf8(text));
        default -> out.writeBytes((byte[]) field);
      }
    }
    return ByteBufUtil.getBytes(out);
  }

  /** Returns fields with their total length in front, as properties have it. */
  static byte[] sized(Object... fields) {
    byte[] body = bytes(fields);
    ByteArrayOutputStream length = new ByteArrayOutputStream();
    int rest = body.length;
    do {
      length.write(rest % 128 + (rest >= 128 ? 128 : 0));
      rest /= 128;
    } while (rest > 0);
    return bytes(length.toByteArray(), body);
  }

  static byte[] packet(int firstByte, Object... fields) {
    return bytes(firstByte, sized(fields));
  }

  static byte[] utf8(String text) {
    return text.getBytes(UTF_8);
  }

  static byte[] hex(String digits) {
    return HexFormat.of().parseHex(digits.replace(" ", ""));
  }

  /**
   * A packet from the server.
   *
   * @param properties values by identifier; strings, binary data and pairs as text
   * @param rest the payload, or the reason codes
   */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Reply(
      int firstByte,
      int packetId,
      String topic,
      int code,
      Map<Integer, List<Object>> properties,
      byte[] rest,
      int size) {

    static Reply read(ByteBuf in, boolean isV5) {
      int start = in.readerIndex();
      int first = in.readUnsignedByte();
      ByteBuf body = in.readSlice(varint(in));
      PacketType type = PacketType.of(first);
      String topic = type == PacketType.PUBLISH ? string(body) : "";
      boolean hasId =
          type == PacketType.PUBLISH
              ? (first & 6) != 0
              : type != PacketType.DISCONNECT && type != PacketType.PINGRESP;
      // The flags and the code of CONNACK are read as one number, so Session Present is 0x100.
      int id = hasId ? body.readUnsignedShort() : 0;
      boolean hasCode = (first >= 0x40 && first < 0x80) || type == PacketType.DISCONNECT;
      int code =
          type == PacketType.CONNACK
              ? id
              : hasCode && body.isReadable() ? body.readUnsignedByte() : 0;
      Map<Integer, List<Object>> properties = new TreeMap<>();
      ByteBuf list = body.readSlice(isV5 && body.isReadable() ? varint(body) : 0);
      while (list.isReadable()) {
        int property = list.readByte();
        properties.computeIfAbsent(property, _ -> new ArrayList<>()).add(value(property, list));
      }
      return new Reply(
          first, id, topic, code, properties, ByteBufUtil.getBytes(body), in.readerIndex() - start);
    }

    private static Object value(int property, ByteBuf in) {
      return switch (property) {
        case PAYLOAD_FORMAT, SHARED_AVAILABLE -> (int) in.readByte();
        case SERVER_KEEP_ALIVE, RECEIVE_MAXIMUM, ALIAS_MAXIMUM, ALIAS -> in.readUnsignedShort();
        case EXPIRY, SESSION_EXPIRY, PACKET_SIZE -> in.readInt();
        case SUBSCRIPTION_ID -> varint(in);
        case USER_PROPERTY -> string(in) + "=" + string(in);
        case CONTENT_TYPE, RESPONSE_TOPIC, CORRELATION, ASSIGNED_ID, REASON -> string(in);
        default -> throw new AssertionError("the server sent the property " + property);
      };
    }

    private static String string(ByteBuf in) {
      return in.readCharSequence(in.readUnsignedShort(), UTF_8).toString();
    }

    private static int varint(ByteBuf in) {
      int octet = in.readUnsignedByte();
      if (octet < 128) {
        return octet;
      }
      int higher = varint(in);
      assertThat(higher).as("the rest of a variable byte integer").isPositive();
      return octet - 128 + 128 * higher;
    }

    PacketType type() {
      return PacketType.of(firstByte);
    }

    int qos() {
      return firstByte >> 1 & 3;
    }

    String text() {
      return new String(rest, UTF_8);
    }

    List<Object> property(int id) {
      return properties.getOrDefault(id, List.of());
    }

    /** Returns a summary such as {@code a/b q1 retained: text} or {@code PUBACK 7 0x87}. */
    @Override
    public String toString() {
      String reason = code == 0 ? "" : " 0x" + Integer.toHexString(code);
      return switch (type()) {
        case PUBLISH ->
            topic
                + " q"
                + qos()
                + ((firstByte & RETAIN) == 0 ? "" : " retained")
                + ((firstByte & DUP) == 0 ? "" : " dup")
                + ": "
                + text();
        case SUBACK, UNSUBACK ->
            (type() + " " + packetId + " " + HexFormat.of().formatHex(rest)).strip();
        case CONNACK, DISCONNECT, PINGRESP -> type() + reason;
        default -> type() + " " + packetId + reason;
      };
    }
  }
}
