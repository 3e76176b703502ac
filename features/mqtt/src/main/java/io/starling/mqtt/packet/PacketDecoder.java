package io.starling.mqtt.packet;

import static io.starling.mqtt.packet.PacketException.malformed;
import static io.starling.mqtt.packet.PacketException.protocolError;

import io.netty.buffer.ByteBuf;
import io.starling.mqtt.topic.Topic;
import io.starling.mqtt.topic.TopicFilter;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Decodes the packets that clients send. A packet copies what it needs, and keeps no reference to
 * the buffer. Bad input causes a {@link PacketException}.
 *
 * <p>Threads: belongs to one thread, and serves all of its connections.
 */
public final class PacketDecoder {

  /** The maximum number of topic filters in one packet, which bounds the memory to decode it. */
  static final int FILTERS_MAX = 10_000;

  private static final int LENGTH_BYTES_MAX = 4;
  static final int DUP = 0x08;

  private static final Set<Property> OF_PUBLISH =
      EnumSet.of(
          Property.PAYLOAD_FORMAT,
          Property.MESSAGE_EXPIRY,
          Property.CONTENT_TYPE,
          Property.RESPONSE_TOPIC,
          Property.CORRELATION_DATA,
          Property.TOPIC_ALIAS);
  private static final Set<Property> OF_ACK = EnumSet.of(Property.REASON_STRING);
  private static final Set<Property> OF_SUBSCRIBE = EnumSet.of(Property.SUBSCRIPTION_IDENTIFIER);
  private static final Set<Property> OF_DISCONNECT =
      EnumSet.of(Property.SESSION_EXPIRY, Property.REASON_STRING, Property.SERVER_REFERENCE);

  private static final Set<Integer> PUBLISH_REASONS =
      Set.of(0x10, 0x80, 0x83, 0x87, 0x90, 0x91, 0x97, 0x99);
  private static final Set<Integer> RELEASE_REASONS = Set.of(0x92);
  private static final Set<Integer> DISCONNECT_REASONS =
      Set.of(0x04, 0x80, 0x81, 0x82, 0x83, 0x8D, 0x90, 0x93, 0x94, 0x95, 0x96, 0x97, 0x98, 0x99);

  private static final List<Packet.RetainHandling> RETAIN_HANDLINGS =
      List.of(Packet.RetainHandling.values());

  private final FieldReader in = new FieldReader();

  /** Subscriptions keep their options, and there are only 36 without an identifier. */
  private final Map<Integer, Packet.SubscriptionOptions> sharedOptions = new HashMap<>();

  /** Creates a decoder. */
  public PacketDecoder() {}

  /** Returns the size of the packet at the reader index, or 0 if its header is incomplete. */
  public static int packetSize(ByteBuf bytes) {
    int length = 0;
    for (int i = 1; i <= LENGTH_BYTES_MAX; i++) {
      if (i >= bytes.readableBytes()) {
        return 0;
      }
      int octet = bytes.getByte(bytes.readerIndex() + i);
      length |= (octet & 0x7F) << (7 * (i - 1));
      if (octet >= 0) {
        return 1 + i + length;
      }
    }
    throw malformed("the remaining length has more than four bytes");
  }

  /** Returns the version of the CONNECT packet at the reader index, without consuming it. */
  public Version versionOf(ByteBuf bytes, int size) {
    in.begin(bytes, bytes.readerIndex(), size);
    if (in.readByte() != PacketType.CONNECT.firstByte()) {
      throw protocolError("the first packet is not CONNECT");
    }
    in.skipVarint();
    return ConnectDecoder.readProtocol(in).version();
  }

  /** Consumes one packet of the size that {@link #packetSize} returned. */
  public Packet decode(ByteBuf bytes, int size, Version version) {
    in.begin(bytes, bytes.readerIndex(), size);
    bytes.skipBytes(size);
    int first = in.readByte();
    if (version == Version.V5) {
      in.readVarint();
    } else {
      in.skipVarint();
    }
    PacketType type = PacketType.of(first);
    if (type == PacketType.PUBLISH) {
      return publish(first, version);
    }
    // MQTT 3.1 sets DUP on every packet that it repeats.
    if ((version == Version.V3_1 ? first & ~DUP : first) != type.firstByte()) {
      throw malformed(type + " has invalid flags");
    }
    Packet packet =
        switch (type) {
          case CONNECT -> ConnectDecoder.read(in);
          case PUBACK, PUBREC -> ack(type, version, PUBLISH_REASONS);
          case PUBREL, PUBCOMP -> ack(type, version, RELEASE_REASONS);
          case SUBSCRIBE -> subscribe(version);
          case UNSUBSCRIBE -> unsubscribe(version);
          case PINGREQ -> new Packet.PingRequest();
          case DISCONNECT -> disconnect(version);
          default -> throw protocolError("a client must not send " + type + " here");
        };
    in.expectEnd();
    return packet;
  }

  private Packet.Publish publish(int first, Version version) {
    int qos = (first >> 1) & 3;
    if (qos == 3) {
      throw malformed("PUBLISH has QoS 3");
    }
    if (qos == 0 && (first & DUP) != 0) {
      throw malformed("DUP is set at QoS 0");
    }
    Topic topic = in.readTopic();
    int packetId = qos == 0 ? 0 : packetId();
    MessageProperties properties = MessageProperties.NONE;
    int alias = 0;
    if (version == Version.V5) {
      PropertyList list = PropertyList.read(in, OF_PUBLISH);
      properties = list.ofMessage();
      alias = (int) list.number(Property.TOPIC_ALIAS, 0);
      if (alias == 0 && list.has(Property.TOPIC_ALIAS)) {
        throw new PacketException(ReasonCode.TOPIC_ALIAS_INVALID, "the topic alias is 0");
      }
    }
    if (topic == null && alias == 0) {
      throw protocolError("PUBLISH has neither a topic nor a topic alias");
    }
    return new Packet.Publish(
        packetId,
        qos,
        (first & 1) != 0,
        (first & DUP) != 0,
        topic,
        alias,
        properties,
        in.readBytes(in.remaining()));
  }

  private int packetId() {
    int id = in.readShort();
    if (id == 0) {
      throw protocolError("the packet identifier is 0");
    }
    return id;
  }

  private Packet.Ack ack(PacketType type, Version version, Set<Integer> reasons) {
    int packetId = packetId();
    int reason = reason(version, reasons);
    trailingProperties(version, OF_ACK);
    return new Packet.Ack(type, packetId, reason >= ReasonCode.FIRST_FAILURE);
  }

  private Packet.Disconnect disconnect(Version version) {
    int reason = reason(version, DISCONNECT_REASONS);
    PropertyList list = trailingProperties(version, OF_DISCONNECT);
    return new Packet.Disconnect(
        reason == 0, list.number(Property.SESSION_EXPIRY, MessageProperties.ABSENT));
  }

  private int reason(Version version, Set<Integer> allowed) {
    int reason = version == Version.V5 && in.remaining() > 0 ? in.readByte() : 0;
    if (reason != 0 && !allowed.contains(reason)) {
      throw protocolError("this packet cannot have the reason code " + reason);
    }
    return reason;
  }

  private PropertyList trailingProperties(Version version, Set<Property> allowed) {
    return in.remaining() > 0 ? properties(version, allowed) : PropertyList.EMPTY;
  }

  private PropertyList properties(Version version, Set<Property> allowed) {
    return version == Version.V5 ? PropertyList.read(in, allowed) : PropertyList.EMPTY;
  }

  private Packet.Subscribe subscribe(Version version) {
    int packetId = packetId();
    int identifier =
        (int) properties(version, OF_SUBSCRIBE).number(Property.SUBSCRIPTION_IDENTIFIER, 0);
    return new Packet.Subscribe(
        packetId, filters(() -> subscription(filter(), version, identifier)));
  }

  private Packet.Subscription subscription(String filter, Version version, int identifier) {
    int options = in.readByte();
    if ((options & (version == Version.V5 ? 0xC0 : 0xFC)) != 0) {
      throw malformed("a reserved bit of the subscription options is set");
    }
    int qos = options & 3;
    int handling = options >> 4;
    if (qos == 3 || handling == 3) {
      throw protocolError("QoS or Retain Handling is 3");
    }
    boolean noLocal = (options & 0x04) != 0;
    if (noLocal && filter.startsWith("$share/")) {
      throw protocolError("a shared subscription cannot have No Local");
    }
    Packet.SubscriptionOptions read =
        new Packet.SubscriptionOptions(
            qos, noLocal, (options & 0x08) != 0, RETAIN_HANDLINGS.get(handling), identifier);
    return new Packet.Subscription(
        filter, identifier == 0 ? sharedOptions.computeIfAbsent(options, _ -> read) : read);
  }

  private Packet.Unsubscribe unsubscribe(Version version) {
    int packetId = packetId();
    properties(version, Set.of());
    return new Packet.Unsubscribe(packetId, filters(this::filter));
  }

  private <T> List<T> filters(Supplier<T> next) {
    if (in.remaining() == 0) {
      throw protocolError("the packet has no topic filter");
    }
    List<T> all = new ArrayList<>();
    while (in.remaining() > 0) {
      if (all.size() == FILTERS_MAX) {
        throw new PacketException(
            ReasonCode.QUOTA_EXCEEDED, "a packet is limited to " + FILTERS_MAX + " topic filters");
      }
      all.add(next.get());
    }
    return all;
  }

  private String filter() {
    String filter = in.readString();
    if (!TopicFilter.isLegal(filter)) {
      throw malformed("a topic filter is empty, or has a misplaced + or #");
    }
    return filter;
  }
}
