/**
 * The data connections of a link, which carry calls and events. Each is a {@link
 * io.starling.cluster.lane.Lane} on one of the router's loops. The package {@code link} opens them.
 */
@NullMarked
package io.starling.cluster.lane;

import org.jspecify.annotations.NullMarked;
