/**
 * HTTP/1.1 and HTTP/2 on listeners: routes, the WebSocket upgrade, and the HTTP transports
 * (long-poll and server-sent events).
 *
 * <p>Start here: {@link io.starling.transport.http.HttpRoutes}, {@link
 * io.starling.transport.http.HttpPipeline}.
 *
 * <p>Threads: connections are confined to their loops; routes may be added from any thread.
 */
@NullMarked
package io.starling.transport.http;

import org.jspecify.annotations.NullMarked;
