package io.starling.mqtt.packet;

/** A control packet that a remote broker sends to the bridge. */
public sealed interface BrokerPacket {

  /**
   * CONNACK.
   *
   * @param sessionExpirySeconds {@link MessageProperties#ABSENT} if the broker accepts the client's
   */
  record ConnAck(
      BrokerReason reason, boolean isSessionPresent, long sessionExpirySeconds, Limits limits)
      implements BrokerPacket {}

  /**
   * A broker's limits. MQTT 3.1.1 cannot announce any, so it gets the defaults of MQTT 5.
   *
   * @param keepAlive in seconds; 0 if the broker accepts the client's
   */
  record Limits(
      int receiveMaximum, int maximumPacketSize, int maximumQos, boolean retains, int keepAlive) {}

  /**
   * PUBLISH.
   *
   * @param packetId 0 at QoS 0
   */
  record Published(int packetId, MqttMessage message) implements BrokerPacket {}

  /**
   * A PUBLISH that is too large or malformed. The packets after it can still be read.
   *
   * @param packetId 0 if it has none, or if that is unreadable too
   */
  record Unreadable(int packetId, int qos, String reason) implements BrokerPacket {}

  /** PUBACK. */
  record PubAck(int packetId, BrokerReason reason) implements BrokerPacket {}

  /** PUBREC, with which a broker continues an old QoS 2 exchange that had this identifier. */
  record PubRec(int packetId) implements BrokerPacket {}

  /** PUBREL. */
  record PubRel(int packetId) implements BrokerPacket {}

  /** PUBCOMP. */
  record PubComp() implements BrokerPacket {}

  /** SUBACK for one filter. The code of a success is the granted QoS. */
  record SubAck(BrokerReason reason) implements BrokerPacket {}

  /** UNSUBACK for one filter. */
  record UnsubAck(BrokerReason reason) implements BrokerPacket {}

  /** PINGRESP. */
  record PingResponse() implements BrokerPacket {}

  /** DISCONNECT. */
  record Disconnected(BrokerReason reason) implements BrokerPacket {}
}
