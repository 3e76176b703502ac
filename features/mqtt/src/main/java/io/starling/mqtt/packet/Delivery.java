package io.starling.mqtt.packet;

/**
 * A message on its way to one client.
 *
 * @param qos at most the message's QoS
 * @param subscriptionIds the identifiers of the matching subscriptions
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record Delivery(MqttMessage message, int qos, boolean retain, int[] subscriptionIds) {}
