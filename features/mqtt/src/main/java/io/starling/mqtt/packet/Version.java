package io.starling.mqtt.packet;

/** A version of the MQTT protocol. */
public enum Version {
  /** MQTT 3.1. */
  V3_1,
  /** MQTT 3.1.1. */
  V3_1_1,
  /** MQTT 5, which adds properties and reason codes. */
  V5
}
