/**
 * On-demand links. In a large cluster, an idle link closes its connections but keeps its state. Its
 * control messages then travel through the nodes that are still connected.
 *
 * <p>Start here: {@link io.starling.cluster.relay.OnDemandLink}.
 *
 * <p>Threads: one at a time. The classes have no clock and no socket, and count time in ticks.
 */
@NullMarked
package io.starling.cluster.relay;

import org.jspecify.annotations.NullMarked;
