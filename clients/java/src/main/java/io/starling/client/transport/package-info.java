/**
 * The client's I/O layer: Netty connections over WebSocket, raw TCP and Unix sockets, each with one
 * serializer.
 *
 * <p>Start here: {@link io.starling.client.transport.Connector}, {@link
 * io.starling.client.transport.NettyConnector}.
 *
 * <p>Threads: a connection and its listener are confined to their client's event loop.
 */
@NullMarked
package io.starling.client.transport;

import org.jspecify.annotations.NullMarked;
