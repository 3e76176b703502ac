/**
 * Handles other cluster nodes: dispatches their messages, fetches missed events from them, and ends
 * the sessions of a dead node.
 *
 * <p>Start here: {@link io.starling.router.node.OtherNodes}, {@link
 * io.starling.router.node.NodeInbox}.
 *
 * <p>Threads: everything belongs to one loop, except for {@link io.starling.router.node.OtherNodes}
 * and {@link io.starling.router.node.Guardian}.
 */
@NullMarked
package io.starling.router.node;

import org.jspecify.annotations.NullMarked;
