package io.starling.mqtt.packet;

import io.starling.mqtt.topic.Topic;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A control packet that a client sends. Absent MQTT 5 properties have their default values. */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public sealed interface Packet {

  /**
   * CONNECT.
   *
   * @param isBridge whether the client is a Mosquitto bridge, which wants no echo of its own
   *     messages, and the retain flag as published
   * @param keepAlive in seconds, 0 for none
   */
  record Connect(
      Version version,
      boolean isBridge,
      boolean cleanStart,
      int keepAlive,
      String clientId,
      @Nullable Will will,
      @Nullable String userName,
      byte @Nullable [] password,
      ConnectProperties properties)
      implements Packet {}

  /** The message that the server publishes when a connection ends without DISCONNECT. */
  record Will(MqttMessage message, long delaySeconds) {}

  /** The properties of CONNECT that the server uses. */
  record ConnectProperties(
      long sessionExpirySeconds,
      int receiveMaximum,
      int maximumPacketSize,
      int topicAliasMaximum,
      boolean wantsProblemInformation,
      @Nullable String authenticationMethod) {}

  /**
   * PUBLISH.
   *
   * @param packetId 0 at QoS 0
   * @param topic null if only the alias names it
   * @param alias 0 for none
   */
  record Publish(
      int packetId,
      int qos,
      boolean retain,
      boolean isDuplicate,
      @Nullable Topic topic,
      int alias,
      MessageProperties properties,
      byte[] payload)
      implements Packet {}

  /** PUBACK, PUBREC, PUBREL or PUBCOMP. */
  record Ack(PacketType type, int packetId, boolean isFailure) implements Packet {}

  /** SUBSCRIBE. */
  record Subscribe(int packetId, List<Subscription> subscriptions) implements Packet {}

  /** One legal topic filter of SUBSCRIBE, with its options. */
  record Subscription(String filter, SubscriptionOptions options) {}

  /**
   * The options of a subscription.
   *
   * @param identifier the subscription identifier, 0 for none
   */
  record SubscriptionOptions(
      int qos,
      boolean noLocal,
      boolean retainAsPublished,
      RetainHandling retainHandling,
      int identifier) {}

  /** When a subscription gets retained messages, in the order of the codes. */
  enum RetainHandling {
    ALWAYS,
    IF_NEW,
    NEVER
  }

  /** UNSUBSCRIBE. */
  record Unsubscribe(int packetId, List<String> filters) implements Packet {}

  /** PINGREQ. */
  record PingRequest() implements Packet {}

  /**
   * DISCONNECT.
   *
   * @param isNormal whether the will is discarded
   * @param sessionExpirySeconds {@link MessageProperties#ABSENT} if it does not change
   */
  record Disconnect(boolean isNormal, long sessionExpirySeconds) implements Packet {}
}
