/**
 * The state of MQTT connections. Each is an ordinary session of the router, on its own event loop,
 * so permissions, limits and diagnostics apply to it as they do to WAMP clients.
 *
 * <p>Start here: {@link io.starling.mqtt.session.MqttService}, then {@code MqttSession}.
 *
 * <p>Threads: the parts of a session belong to its loop. The router must not be called while it is
 * sending to a session, so work that follows from a router's message is deferred with {@link
 * io.starling.transport.link.StreamLink#execute}.
 */
@NullMarked
package io.starling.mqtt.session;

import org.jspecify.annotations.NullMarked;
