/**
 * Message framing without I/O: the raw socket handshake and frames, and WebSocket subprotocols and
 * batching (WAMP, "Transports").
 *
 * <p>Start here: {@link io.starling.wamp.framing.RawSocketHandshake}, {@link
 * io.starling.wamp.framing.RawSocketFrame}, {@link io.starling.wamp.framing.Batching}.
 *
 * <p>Threads: everything is immutable or stateless except {@link
 * io.starling.wamp.framing.Batching}, which belongs to one connection.
 */
@NullMarked
package io.starling.wamp.framing;

import org.jspecify.annotations.NullMarked;
