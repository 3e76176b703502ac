/**
 * The wire format of MQTT 3.1, 3.1.1 and 5, as a server reads and writes it. The decoder checks
 * every rule that does not depend on the state of a session.
 *
 * <p>Start here: {@link io.starling.mqtt.packet.PacketDecoder}, {@link
 * io.starling.mqtt.packet.PacketEncoder}. There is no I/O in this package.
 */
@NullMarked
package io.starling.mqtt.packet;

import org.jspecify.annotations.NullMarked;
