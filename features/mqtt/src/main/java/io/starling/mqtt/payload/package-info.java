/**
 * The conversion between MQTT messages and the payloads and attributes of WAMP. It is reversible,
 * so a message that passed through a cluster link or a disk reaches MQTT clients unchanged.
 *
 * <p>Start here: {@link io.starling.mqtt.payload.MqttPayload}, {@link
 * io.starling.mqtt.payload.Conversion}. Threads: safe for all.
 */
@NullMarked
package io.starling.mqtt.payload;

import org.jspecify.annotations.NullMarked;
