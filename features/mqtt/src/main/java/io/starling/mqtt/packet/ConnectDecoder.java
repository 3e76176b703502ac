package io.starling.mqtt.packet;

import static io.starling.mqtt.packet.PacketException.malformed;
import static io.starling.mqtt.packet.PacketException.protocolError;

import io.starling.mqtt.topic.Topic;
import java.util.EnumSet;
import java.util.Set;

/** Decodes CONNECT. */
final class ConnectDecoder {

  private static final int BRIDGE = 0x80;

  private static final int RESERVED = 0x01;
  private static final int CLEAN_START = 0x02;
  private static final int WILL = 0x04;
  private static final int WILL_QOS = 0x18;
  private static final int WILL_RETAIN = 0x20;
  private static final int PASSWORD = 0x40;
  private static final int USER_NAME = 0x80;

  private static final Set<Property> OF_CONNECT =
      EnumSet.of(
          Property.SESSION_EXPIRY,
          Property.RECEIVE_MAXIMUM,
          Property.MAXIMUM_PACKET_SIZE,
          Property.TOPIC_ALIAS_MAXIMUM,
          Property.REQUEST_RESPONSE_INFORMATION,
          Property.REQUEST_PROBLEM_INFORMATION,
          Property.AUTHENTICATION_METHOD,
          Property.AUTHENTICATION_DATA);
  private static final Set<Property> OF_WILL =
      EnumSet.of(
          Property.WILL_DELAY,
          Property.PAYLOAD_FORMAT,
          Property.MESSAGE_EXPIRY,
          Property.CONTENT_TYPE,
          Property.RESPONSE_TOPIC,
          Property.CORRELATION_DATA);

  private ConnectDecoder() {}

  /** The protocol name and level with which CONNECT starts. */
  record Protocol(Version version, boolean isBridge) {}

  static Protocol readProtocol(FieldReader in) {
    String name = in.readString();
    if (!name.equals("MQTT") && !name.equals("MQIsdp")) {
      throw malformed("the protocol name is not MQTT");
    }
    int level = in.readByte();
    Version version =
        switch (name + " " + (level & ~BRIDGE)) {
          case "MQIsdp 3" -> Version.V3_1;
          case "MQTT 4" -> Version.V3_1_1;
          case "MQTT 5" -> Version.V5;
          default ->
              throw new PacketException(
                  ReasonCode.UNSUPPORTED_PROTOCOL_VERSION, "unknown protocol level " + level);
        };
    return new Protocol(version, (level & BRIDGE) != 0);
  }

  static Packet.Connect read(FieldReader in) {
    Protocol protocol = readProtocol(in);
    Version version = protocol.version();
    int flags = in.readByte();
    checkFlags(flags, version);
    int keepAlive = in.readShort();
    Packet.ConnectProperties properties = properties(propertiesIn(in, version, OF_CONNECT));
    String clientId = in.readString();
    Packet.Will will = (flags & WILL) == 0 ? null : readWill(in, version, flags);
    String userName = (flags & USER_NAME) == 0 ? null : in.readString();
    byte[] password = (flags & PASSWORD) == 0 ? null : in.readBinary();
    return new Packet.Connect(
        version,
        protocol.isBridge(),
        (flags & CLEAN_START) != 0,
        keepAlive,
        clientId,
        will,
        userName,
        password,
        properties);
  }

  private static void checkFlags(int flags, Version version) {
    if ((flags & RESERVED) != 0) {
      throw malformed("the reserved connect flag is set");
    }
    if ((flags & WILL) == 0 && (flags & (WILL_QOS | WILL_RETAIN)) != 0) {
      throw malformed("will QoS or will retain is set without a will");
    }
    if ((flags & WILL_QOS) == WILL_QOS) {
      throw malformed("the will has QoS 3");
    }
    if (version != Version.V5 && (flags & (USER_NAME | PASSWORD)) == PASSWORD) {
      throw malformed("there is a password without a user name");
    }
  }

  private static PropertyList propertiesIn(FieldReader in, Version version, Set<Property> allowed) {
    return version == Version.V5 ? PropertyList.read(in, allowed) : PropertyList.EMPTY;
  }

  private static Packet.ConnectProperties properties(PropertyList list) {
    if (list.has(Property.AUTHENTICATION_DATA) && !list.has(Property.AUTHENTICATION_METHOD)) {
      throw protocolError("there is authentication data without an authentication method");
    }
    return new Packet.ConnectProperties(
        list.number(Property.SESSION_EXPIRY, 0),
        (int) list.number(Property.RECEIVE_MAXIMUM, 0xFFFF),
        (int)
            Math.min(
                list.number(Property.MAXIMUM_PACKET_SIZE, Long.MAX_VALUE),
                PacketEncoder.PACKET_SIZE_MAX),
        (int) list.number(Property.TOPIC_ALIAS_MAXIMUM, 0),
        list.number(Property.REQUEST_PROBLEM_INFORMATION, 1) == 1,
        list.string(Property.AUTHENTICATION_METHOD));
  }

  private static Packet.Will readWill(FieldReader in, Version version, int flags) {
    PropertyList list = propertiesIn(in, version, OF_WILL);
    Topic topic = in.readTopic();
    if (topic == null) {
      throw new PacketException(ReasonCode.TOPIC_NAME_INVALID, "the will topic is empty");
    }
    int qos = (flags & WILL_QOS) >> 3;
    return new Packet.Will(
        new MqttMessage(topic, qos, (flags & WILL_RETAIN) != 0, list.ofMessage(), in.readBinary()),
        list.number(Property.WILL_DELAY, 0));
  }
}
