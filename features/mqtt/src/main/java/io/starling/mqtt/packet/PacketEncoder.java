package io.starling.mqtt.packet;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.starling.mqtt.topic.Topic;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the packets that the server sends to one client.
 *
 * <p>Threads: immutable.
 *
 * @param sizeMax the client's Maximum Packet Size. Reason strings are omitted to stay within it
 * @param explainsAcks whether acknowledgements can have reason strings
 */
public record PacketEncoder(Version version, int sizeMax, boolean explainsAcks) {

  /** The largest packet that MQTT can encode. */
  public static final int PACKET_SIZE_MAX = 268_435_460;

  /** The bytes that a topic alias can add to PUBLISH, including longer length fields. */
  public static final int ALIAS_BYTES = 5;

  private static final int REASON_CHARS_MAX = 200;
  private static final byte[] NO_BYTES = {};

  /**
   * What CONNACK announces to an MQTT 5 client.
   *
   * @param sessionExpirySeconds {@link MessageProperties#ABSENT} to accept the client's
   * @param assignedClientId null if the client chose its own
   * @param keepAlive in seconds, or {@link MessageProperties#ABSENT} to accept the client's
   */
  public record Terms(
      boolean isSessionPresent,
      long sessionExpirySeconds,
      int receiveMaximum,
      int maximumPacketSize,
      int topicAliasMaximum,
      @Nullable String assignedClientId,
      int keepAlive) {}

  /**
   * The fields of PUBLISH that depend on the state of the connection.
   *
   * @param alias 0 for none
   * @param omitsTopic whether the client already knows the alias
   * @param expirySeconds what is left of the message's expiry interval, or {@link
   *     MessageProperties#ABSENT}
   */
  public record Envelope(int packetId, int alias, boolean omitsTopic, long expirySeconds) {}

  /** Returns an encoder for a client that has announced no limits. */
  public static PacketEncoder of(Version version) {
    return new PacketEncoder(version, PACKET_SIZE_MAX, true);
  }

  private boolean isV5() {
    return version == Version.V5;
  }

  /** Appends a CONNACK that accepts the client. */
  public void accept(ByteBuf out, Terms terms) {
    ByteBuf properties = Unpooled.buffer();
    if (terms.sessionExpirySeconds() != MessageProperties.ABSENT) {
      properties
          .writeByte(Property.SESSION_EXPIRY.id())
          .writeInt((int) terms.sessionExpirySeconds());
    }
    properties.writeByte(Property.RECEIVE_MAXIMUM.id()).writeShort(terms.receiveMaximum());
    properties.writeByte(Property.MAXIMUM_PACKET_SIZE.id()).writeInt(terms.maximumPacketSize());
    properties.writeByte(Property.TOPIC_ALIAS_MAXIMUM.id()).writeShort(terms.topicAliasMaximum());
    writeString(properties, Property.ASSIGNED_CLIENT_IDENTIFIER, terms.assignedClientId());
    if (terms.keepAlive() != MessageProperties.ABSENT) {
      properties.writeByte(Property.SERVER_KEEP_ALIVE.id()).writeShort(terms.keepAlive());
    }
    byte flags = (byte) (terms.isSessionPresent() && version != Version.V3_1 ? 1 : 0);
    write(
        out, PacketType.CONNACK, new byte[] {flags, 0}, ByteBufUtil.getBytes(properties), NO_BYTES);
  }

  /** Appends a CONNACK that refuses the client, unless its version has no code for the reason. */
  public void refuse(ByteBuf out, ReasonCode reason, String text) {
    int code = isV5() ? reason.inConnack().code() : reason.returnCode();
    if (code > 0) {
      writeExplained(out, PacketType.CONNACK, new byte[] {0, (byte) code}, text, NO_BYTES);
    }
  }

  /** Appends DISCONNECT, which only MQTT 5 servers send. */
  public void disconnect(ByteBuf out, ReasonCode reason, String text) {
    if (isV5()) {
      writeExplained(out, PacketType.DISCONNECT, new byte[] {(byte) reason.code()}, text, NO_BYTES);
    }
  }

  /** Appends PINGRESP. */
  public void pingResponse(ByteBuf out) {
    out.writeByte(PacketType.PINGRESP.firstByte()).writeByte(0);
  }

  /** Appends PUBACK, PUBREC, PUBREL or PUBCOMP. */
  public void ack(ByteBuf out, PacketType type, int packetId, ReasonCode reason, String text) {
    if (reason == ReasonCode.SUCCESS || !isV5()) {
      out.writeInt(type.firstByte() << 24 | Short.BYTES << 16 | packetId);
    } else {
      byte[] head = {(byte) (packetId >> 8), (byte) packetId, (byte) reason.code()};
      writeExplained(out, type, head, explainsAcks ? text : "", NO_BYTES);
    }
  }

  /** Appends SUBACK or UNSUBACK, with one reason for each filter. */
  public void filterAck(
      ByteBuf out, PacketType type, int packetId, List<ReasonCode> reasons, String text) {
    byte[] codes = new byte[isV5() || type == PacketType.SUBACK ? reasons.size() : 0];
    for (int i = 0; i < codes.length; i++) {
      int code = reasons.get(i).code();
      codes[i] = (byte) (isV5() ? code : Math.min(code, ReasonCode.FIRST_FAILURE));
    }
    byte[] head = {(byte) (packetId >> 8), (byte) packetId};
    writeExplained(out, type, head, explainsAcks ? text : "", codes);
  }

  private void writeExplained(ByteBuf out, PacketType type, byte[] head, String text, byte[] tail) {
    ByteBuf reason = Unpooled.buffer();
    String shown =
        text.length() > REASON_CHARS_MAX ? text.substring(0, REASON_CHARS_MAX) + "..." : text;
    if (!shown.isEmpty() && Topic.isMqttString(shown)) {
      writeString(reason, Property.REASON_STRING, shown);
    }
    if (!write(out, type, head, ByteBufUtil.getBytes(reason), tail)) {
      write(out, type, head, NO_BYTES, tail);
    }
  }

  /** Returns false, and appends nothing, if the packet is too large for the client. */
  private boolean write(ByteBuf out, PacketType type, byte[] head, byte[] properties, byte[] tail) {
    int length = head.length + (isV5() ? withLength(properties.length) : 0) + tail.length;
    if (1 + withLength(length) > sizeMax) {
      return false;
    }
    writeVarint(out.writeByte(type.firstByte()), length).writeBytes(head);
    if (isV5()) {
      writeVarint(out, properties.length).writeBytes(properties);
    }
    out.writeBytes(tail);
    return true;
  }

  // PUBLISH.

  /** Returns the size of a delivery's packet without a topic alias. */
  public int publishSize(Delivery delivery) {
    int topic = delivery.message().topic().utf8().length;
    return 1 + withLength(publishLength(delivery, topic, propertiesLength(delivery, 0)));
  }

  /** Appends PUBLISH, up to its payload. The message's payload must follow. */
  public void publishHeader(ByteBuf out, Delivery delivery, Envelope envelope) {
    byte[] topic = envelope.omitsTopic() ? NO_BYTES : delivery.message().topic().utf8();
    int properties = propertiesLength(delivery, envelope.alias());
    out.writeByte(
        PacketType.PUBLISH.firstByte() | delivery.qos() << 1 | (delivery.retain() ? 1 : 0));
    writeVarint(out, publishLength(delivery, topic.length, properties));
    out.writeShort(topic.length).writeBytes(topic);
    if (delivery.qos() > 0) {
      out.writeShort(envelope.packetId());
    }
    if (isV5()) {
      writeVarint(out, properties);
    }
    if (properties > 0) {
      writeProperties(out, delivery, envelope);
    }
  }

  /** Sets the DUP flag of the PUBLISH that starts at an index. */
  public static void markDuplicate(ByteBuf out, int start) {
    out.setByte(start, out.getByte(start) | PacketDecoder.DUP);
  }

  private static void writeProperties(ByteBuf out, Delivery delivery, Envelope envelope) {
    if (envelope.expirySeconds() != MessageProperties.ABSENT) {
      out.writeByte(Property.MESSAGE_EXPIRY.id()).writeInt((int) envelope.expirySeconds());
    }
    if (envelope.alias() != 0) {
      out.writeByte(Property.TOPIC_ALIAS.id()).writeShort(envelope.alias());
    }
    for (int id : delivery.subscriptionIds()) {
      writeVarint(out.writeByte(Property.SUBSCRIPTION_IDENTIFIER.id()), id);
    }
    out.writeBytes(delivery.message().encodedProperties());
  }

  private int publishLength(Delivery delivery, int topic, int properties) {
    return Short.BYTES
        + topic
        + (delivery.qos() > 0 ? Short.BYTES : 0)
        + (isV5() ? withLength(properties) : 0)
        + delivery.message().payload().length;
  }

  private int propertiesLength(Delivery delivery, int alias) {
    if (!isV5()) {
      return 0;
    }
    MqttMessage message = delivery.message();
    int length = message.encodedProperties().length;
    length +=
        message.properties().expirySeconds() == MessageProperties.ABSENT ? 0 : 1 + Integer.BYTES;
    length += alias == 0 ? 0 : 1 + Short.BYTES;
    for (int id : delivery.subscriptionIds()) {
      length += 1 + varintSize(id);
    }
    return length;
  }

  /** Encodes the properties that are the same for all receivers. */
  static byte[] encode(MessageProperties properties) {
    if (properties.isEmpty()) {
      return NO_BYTES;
    }
    ByteBuf out = Unpooled.buffer();
    if (properties.payloadFormat() != MessageProperties.ABSENT) {
      out.writeByte(Property.PAYLOAD_FORMAT.id()).writeByte(properties.payloadFormat());
    }
    writeString(out, Property.CONTENT_TYPE, properties.contentType());
    writeString(out, Property.RESPONSE_TOPIC, properties.responseTopic());
    byte[] correlation = properties.correlationData();
    if (correlation != null) {
      writeBinary(out.writeByte(Property.CORRELATION_DATA.id()), correlation);
    }
    for (MessageProperties.UserProperty user : properties.user()) {
      writeString(out, Property.USER_PROPERTY, user.name());
      writeBinary(out, user.value().getBytes(UTF_8));
    }
    return ByteBufUtil.getBytes(out);
  }

  // Fields.

  private static void writeString(ByteBuf out, Property property, @Nullable String value) {
    if (value != null) {
      writeBinary(out.writeByte(property.id()), value.getBytes(UTF_8));
    }
  }

  static void writeBinary(ByteBuf out, byte[] value) {
    out.writeShort(value.length).writeBytes(value);
  }

  static ByteBuf writeVarint(ByteBuf out, int value) {
    int rest = value;
    for (; rest >= 0x80; rest >>>= 7) {
      out.writeByte(rest | 0x80);
    }
    return out.writeByte(rest);
  }

  private static int varintSize(int value) {
    return value < 1 << 7 ? 1 : value < 1 << 14 ? 2 : value < 1 << 21 ? 3 : 4;
  }

  /** Returns the size of a section together with the length that precedes it. */
  private static int withLength(int length) {
    return varintSize(length) + length;
  }
}
