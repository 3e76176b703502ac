/**
 * Each protocol by which nodes agree on control state is a {@link io.starling.cluster.plane.Plane}:
 * a state machine that is fed events and the time. A test can therefore run a cluster of any size
 * in one thread from a seed, and replay a failure exactly.
 */
@NullMarked
package io.starling.cluster.plane;

import org.jspecify.annotations.NullMarked;
