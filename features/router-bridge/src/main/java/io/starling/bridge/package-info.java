/**
 * Bridges to other clusters. A document says which topics and procedures cross. For each of its
 * realms, one node of the cluster has a {@link io.starling.bridge.Span}: a client with one end in
 * the realm here and the other in the realm there.
 *
 * <p>Start here: {@link io.starling.bridge.BridgeFeature}, {@link io.starling.bridge.Span}.
 *
 * <p>Threads: each span has a virtual thread of its own, which may wait. What crosses is handed on
 * by the event loop that it has come on.
 */
@NullMarked
package io.starling.bridge;

import org.jspecify.annotations.NullMarked;
