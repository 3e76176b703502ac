package io.starling.mqtt.packet;

import static io.starling.mqtt.packet.PacketException.malformed;
import static io.starling.mqtt.packet.PacketException.protocolError;

import io.netty.buffer.ByteBuf;
import io.starling.mqtt.topic.Topic;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the packets that a remote broker sends. It accepts whatever has a clear meaning, because
 * a broker would send a refused packet again on the next connection. Only a packet whose meaning is
 * unclear, and which is not a PUBLISH, causes a {@link PacketException}.
 *
 * <p>Threads: belongs to one thread, and serves all of its connections.
 */
public final class BrokerPacketDecoder {

  private static final int RECEIVE_MAXIMUM_DEFAULT = 0xFFFF;

  /** The meanings of the return codes in the CONNACK of MQTT 3.1.1. */
  private static final List<ReasonCode> RETURN_CODES =
      List.of(
          ReasonCode.SUCCESS,
          ReasonCode.UNSUPPORTED_PROTOCOL_VERSION,
          ReasonCode.CLIENT_IDENTIFIER_NOT_VALID,
          ReasonCode.SERVER_UNAVAILABLE,
          ReasonCode.BAD_USER_NAME_OR_PASSWORD,
          ReasonCode.NOT_AUTHORIZED);

  private final FieldReader in = new FieldReader();

  /** Creates a decoder. */
  public BrokerPacketDecoder() {}

  /** Consumes one packet of the size that {@link PacketDecoder#packetSize} returned. */
  public BrokerPacket decode(ByteBuf bytes, int size, Version version) {
    ByteBuf packet = bytes.readSlice(size);
    in.begin(packet, 1, size - 1);
    in.skipVarint();
    PacketType type = PacketType.of(packet.getUnsignedByte(0));
    return switch (type) {
      case PUBLISH -> publish(packet, version);
      case CONNACK -> connAck(version);
      case PUBACK -> new BrokerPacket.PubAck(in.readShort(), reason(version));
      case PUBREC -> pubRec(in.readShort(), reason(version));
      case PUBREL -> new BrokerPacket.PubRel(in.readShort());
      case PUBCOMP -> new BrokerPacket.PubComp();
      case SUBACK -> new BrokerPacket.SubAck(filterReason(version));
      case UNSUBACK -> new BrokerPacket.UnsubAck(filterReason(version));
      case PINGRESP -> new BrokerPacket.PingResponse();
      case DISCONNECT -> new BrokerPacket.Disconnected(reason(version));
      default -> throw protocolError("unexpected " + type);
    };
  }

  private static BrokerPacket pubRec(int packetId, BrokerReason reason) {
    return reason.isFailure()
        ? new BrokerPacket.PubAck(packetId, reason)
        : new BrokerPacket.PubRec(packetId);
  }

  private BrokerPacket publish(ByteBuf packet, Version version) {
    try {
      return message(packet.getUnsignedByte(0), version);
    } catch (PacketException malformed) {
      return Objects.requireNonNull(skipHead(packet, malformed.text()));
    }
  }

  private BrokerPacket.Published message(int first, Version version) {
    int qos = qosOf(first);
    if (qos == 3) {
      throw malformed("PUBLISH has QoS 3");
    }
    Topic topic = in.readTopic();
    if (topic == null) { // The bridge allows no topic aliases.
      throw malformed("it has no topic");
    }
    int packetId = qos == 0 ? 0 : in.readShort();
    MessageProperties properties =
        version == Version.V5 ? PropertyList.readValid(in).ofMessage() : MessageProperties.NONE;
    return new BrokerPacket.Published(
        packetId,
        new MqttMessage(topic, qos, (first & 1) != 0, properties, in.readBytes(in.remaining())));
  }

  private static int qosOf(int firstByte) {
    return (firstByte >> 1) & 3;
  }

  /**
   * Consumes a PUBLISH up to its packet identifier, if it has one. The caller skips the rest.
   *
   * @return null if the identifier has not arrived yet
   */
  public static BrokerPacket.@Nullable Unreadable skipHead(ByteBuf bytes, String reason) {
    int size = PacketDecoder.packetSize(bytes);
    int qos = qosOf(bytes.getUnsignedByte(bytes.readerIndex()));
    if (OversizedPublish.needsAcknowledgement(bytes)) {
      int head = OversizedPublish.headSize(bytes);
      if (head != 0 && head <= Math.min(size, bytes.readableBytes())) {
        int packetId = bytes.skipBytes(head - Short.BYTES).readUnsignedShort();
        return new BrokerPacket.Unreadable(packetId, qos, reason);
      }
      if (bytes.readableBytes() < size && head <= size) {
        return null;
      }
    }
    return new BrokerPacket.Unreadable(0, qos, reason);
  }

  /** A broker without MQTT 5 refuses that version with a CONNACK of MQTT 3.1.1. */
  private BrokerPacket.ConnAck connAck(Version version) {
    boolean isSessionPresent = (in.readByte() & 1) != 0;
    int code = in.readByte();
    if (code < ReasonCode.FIRST_FAILURE) {
      code =
          (code < RETURN_CODES.size() ? RETURN_CODES.get(code) : ReasonCode.UNSPECIFIED_ERROR)
              .code();
    }
    PropertyList list = properties(version);
    long sizeMax = list.number(Property.MAXIMUM_PACKET_SIZE, PacketEncoder.PACKET_SIZE_MAX);
    return new BrokerPacket.ConnAck(
        reasonOf(code, list),
        isSessionPresent,
        list.number(Property.SESSION_EXPIRY, MessageProperties.ABSENT),
        new BrokerPacket.Limits(
            (int) list.number(Property.RECEIVE_MAXIMUM, RECEIVE_MAXIMUM_DEFAULT),
            (int) Math.min(sizeMax, PacketEncoder.PACKET_SIZE_MAX),
            (int) list.number(Property.MAXIMUM_QOS, 2),
            list.number(Property.RETAIN_AVAILABLE, 1) == 1,
            (int) list.number(Property.SERVER_KEEP_ALIVE, 0)));
  }

  private BrokerReason reason(Version version) {
    int code = optionalCode();
    try {
      return reasonOf(code, properties(version));
    } catch (PacketException _) {
      return reasonOf(code, PropertyList.EMPTY); // The code alone decides.
    }
  }

  private BrokerReason filterReason(Version version) {
    in.readShort();
    PropertyList list = properties(version);
    return reasonOf(optionalCode(), list);
  }

  private static BrokerReason reasonOf(int code, PropertyList list) {
    return new BrokerReason(
        code, list.string(Property.REASON_STRING), list.string(Property.SERVER_REFERENCE));
  }

  private int optionalCode() {
    return in.remaining() > 0 ? in.readByte() : 0;
  }

  private PropertyList properties(Version version) {
    return version == Version.V5 && in.remaining() > 0
        ? PropertyList.readValid(in)
        : PropertyList.EMPTY;
  }
}
