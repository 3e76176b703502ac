/**
 * MQTT 3.1, 3.1.1 and 5 as a feature of a node.
 *
 * <p>Start here: {@link io.starling.mqtt.MqttProvider}, {@link
 * io.starling.mqtt.session.MqttService}.
 */
@NullMarked
package io.starling.mqtt;

import org.jspecify.annotations.NullMarked;
