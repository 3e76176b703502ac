/**
 * The node's HTTP client. All outbound requests share one allow-list, proxy and trust store, and
 * each partner has a circuit breaker.
 *
 * <p>Start here: {@link io.starling.kit.http.Upstreams}, {@link
 * io.starling.kit.http.OutboundPolicy}, {@link io.starling.kit.http.TokenSource}.
 *
 * <p>Threads: public types are thread-safe. A connection stays on the event loop of its requests.
 */
@NullMarked
package io.starling.kit.http;

import org.jspecify.annotations.NullMarked;
