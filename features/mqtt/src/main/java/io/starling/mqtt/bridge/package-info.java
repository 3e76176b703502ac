/**
 * The bridge to other MQTT brokers. A rule has one connection, which lives on one event loop.
 *
 * <p>Start here: {@code MqttRuleJob}, {@code OutgoingFlow} and {@code IncomingFlow}.
 */
@NullMarked
package io.starling.mqtt.bridge;

import org.jspecify.annotations.NullMarked;
