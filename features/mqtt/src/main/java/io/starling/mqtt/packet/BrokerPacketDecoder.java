package io.starling.mqtt.packet;

import static io.starling.mqtt.packet.PacketException.protocolError;

import io.netty.buffer.ByteBuf;
import io.starling.mqtt.topic.Topic;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the packets that a remote broker sends. Bad input causes a {@link PacketException}.
 *
 * <p>Threads: belongs to one thread, and serves all of its connections.
 */
public final class BrokerPacketDecoder {

  private static final int RECEIVE_MAXIMUM_DEFAULT = 0xFFFF;

  /** A client gains nothing by refusing a property that is in the wrong packet. */
  private static final Set<Property> ANY = EnumSet.allOf(Property.class);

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
  private final PacketDecoder messages = new PacketDecoder();

  /** Creates a decoder. */
  public BrokerPacketDecoder() {}

  /** Consumes one packet of the size that {@link PacketDecoder#packetSize} returned. */
  public BrokerPacket decode(ByteBuf bytes, int size, Version version) {
    ByteBuf packet = bytes.readSlice(size);
    PacketType type = PacketType.of(packet.getUnsignedByte(0));
    if (type == PacketType.PUBLISH) {
      return publish(packet, version);
    }
    in.begin(packet, 1, size - 1);
    in.skipVarint();
    return switch (type) {
      case CONNACK -> connAck(version);
      case PUBACK -> new BrokerPacket.PubAck(in.readShort(), reason(version));
      case SUBACK -> new BrokerPacket.SubAck(filterReason(version));
      case UNSUBACK -> new BrokerPacket.UnsubAck(filterReason(version));
      case PINGRESP -> new BrokerPacket.PingResponse();
      case DISCONNECT -> new BrokerPacket.Disconnected(reason(version));
      default -> throw protocolError("unexpected " + type);
    };
  }

  /** Ending the connection for a malformed message would only make the broker send it again. */
  private BrokerPacket publish(ByteBuf packet, Version version) {
    Packet.Publish publish;
    try {
      publish = (Packet.Publish) messages.decode(packet, packet.readableBytes(), version);
    } catch (PacketException malformed) {
      BrokerPacket unreadable = skipHead(packet.readerIndex(0), malformed.text());
      if (unreadable == null) {
        throw malformed;
      }
      return unreadable;
    }
    if (publish.qos() > 1) {
      throw protocolError("a message has QoS 2, so another client has used this client id");
    }
    Topic topic = publish.topic();
    return topic == null
        ? new BrokerPacket.Unreadable(publish.packetId(), "it has only a topic alias")
        : new BrokerPacket.Published(
            publish.packetId(),
            new MqttMessage(
                topic, publish.qos(), publish.retain(), publish.properties(), publish.payload()));
  }

  /**
   * Consumes a PUBLISH up to its packet identifier, if it has one. The caller skips the rest.
   *
   * @return null if the identifier has not arrived yet
   */
  public static BrokerPacket.@Nullable Unreadable skipHead(ByteBuf bytes, String reason) {
    if (!OversizedPublish.needsAcknowledgement(bytes)) {
      return new BrokerPacket.Unreadable(0, reason);
    }
    int head = OversizedPublish.headSize(bytes);
    return head == 0 || head > bytes.readableBytes()
        ? null
        : new BrokerPacket.Unreadable(OversizedPublish.read(bytes, head).packetId(), reason);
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
        new BrokerReason(code, list.string(Property.REASON_STRING)),
        isSessionPresent,
        new BrokerPacket.Limits(
            (int) list.number(Property.RECEIVE_MAXIMUM, RECEIVE_MAXIMUM_DEFAULT),
            (int) Math.min(sizeMax, PacketEncoder.PACKET_SIZE_MAX),
            (int) list.number(Property.MAXIMUM_QOS, 2),
            list.number(Property.RETAIN_AVAILABLE, 1) == 1,
            (int) list.number(Property.SERVER_KEEP_ALIVE, 0)));
  }

  private BrokerReason reason(Version version) {
    int code = optionalCode();
    return new BrokerReason(code, properties(version).string(Property.REASON_STRING));
  }

  private BrokerReason filterReason(Version version) {
    in.readShort();
    String text = properties(version).string(Property.REASON_STRING);
    return new BrokerReason(optionalCode(), text);
  }

  private int optionalCode() {
    return in.remaining() > 0 ? in.readByte() : 0;
  }

  private PropertyList properties(Version version) {
    return version == Version.V5 && in.remaining() > 0
        ? PropertyList.read(in, ANY)
        : PropertyList.EMPTY;
  }
}
