/**
 * Failure detection: decides which links carry heartbeats, and when a silent link is dead.
 *
 * <p>Start here: {@link io.starling.cluster.liveness.RingMonitor}.
 *
 * <p>Threads: one at a time. The classes have no clock; times are nanoseconds of any origin.
 */
@NullMarked
package io.starling.cluster.liveness;

import org.jspecify.annotations.NullMarked;
