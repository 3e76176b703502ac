/**
 * Bridges to other clusters. A document lists the topics and procedures to forward. For each of its
 * realms, one node of the cluster runs a {@link io.starling.bridge.Span}, which has a session in
 * the local realm and one in the remote realm.
 *
 * <p>Start here: {@link io.starling.bridge.BridgeFeature}, {@link io.starling.bridge.Span}.
 *
 * <p>Threads: each span has its own virtual thread, which may block. A message is forwarded by the
 * event loop that received it.
 */
@NullMarked
package io.starling.bridge;

import org.jspecify.annotations.NullMarked;
