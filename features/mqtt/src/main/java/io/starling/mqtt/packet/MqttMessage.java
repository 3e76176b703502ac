package io.starling.mqtt.packet;

import io.starling.mqtt.topic.Topic;

/**
 * An application message. One instance serves all receivers, on all loops.
 *
 * <p>Threads: immutable, provided that the arrays are not changed.
 *
 * @param encodedProperties all properties but the expiry interval, which differs between receivers
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record MqttMessage(
    Topic topic,
    int qos,
    boolean retain,
    MessageProperties properties,
    byte[] encodedProperties,
    byte[] payload) {

  private static final int OVERHEAD_BYTES = 96;
  private static final int USER_PROPERTY_BYTES = 256;

  /** Creates a message, and encodes its properties. */
  public MqttMessage(
      Topic topic, int qos, boolean retain, MessageProperties properties, byte[] payload) {
    this(topic, qos, retain, properties, PacketEncoder.encode(properties), payload);
  }

  /** Returns the approximate memory that the message takes in a queue, in bytes. */
  public int memory() {
    return OVERHEAD_BYTES
        + topic.utf8().length
        + 2 * encodedProperties.length
        + USER_PROPERTY_BYTES * properties.user().size()
        + payload.length;
  }
}
