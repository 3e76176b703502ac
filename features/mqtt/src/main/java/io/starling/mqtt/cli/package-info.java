/**
 * The command {@code starling mqtt}.
 *
 * <p>Start here: {@link io.starling.mqtt.cli.MqttCommand}.
 */
@NullMarked
package io.starling.mqtt.cli;

import org.jspecify.annotations.NullMarked;
