/**
 * An asynchronous WAMP client. It publishes, subscribes, calls and registers over WebSocket, raw
 * TCP and Unix sockets, and can reconnect after a lost connection.
 *
 * <p>Start here: {@link io.starling.client.WampClient}, {@link io.starling.client.ClientConfig},
 * {@link io.starling.client.Invocation}.
 *
 * <p>Threads: the public methods may be called from any thread and never block, except {@link
 * io.starling.client.WampClient#close()} and proxy methods that return no future. Futures are
 * completed and handlers are called on the client's executor. A direct executor runs them on the
 * event loop; see {@link io.starling.client.WampClient}.
 */
@NullMarked
package io.starling.client;

import org.jspecify.annotations.NullMarked;
