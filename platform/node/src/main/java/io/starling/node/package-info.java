/**
 * A running node, as started by {@code starling start}.
 *
 * <p>Start here: {@link io.starling.node.Node}, which wires configuration, router and transport
 * with plain constructors.
 *
 * <p>Threads: starting and stopping belong to one thread; event loops serve the admin requests and
 * may read the metrics.
 */
@NullMarked
package io.starling.node;

import org.jspecify.annotations.NullMarked;
