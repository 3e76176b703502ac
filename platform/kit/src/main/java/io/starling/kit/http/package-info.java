/**
 * Requests to HTTP services behind the gateway, over connections that are used again.
 *
 * <p>Start here: {@link io.starling.kit.http.Upstreams}.
 *
 * <p>Threads: everything is safe for all; the connections share an event loop of their own.
 */
@NullMarked
package io.starling.kit.http;

import org.jspecify.annotations.NullMarked;
