package io.starling.cluster.port;

import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;

/**
 * A snapshot of this node's connectivity.
 *
 * @param linked the nodes to which a link is up
 * @param stopped the nodes that have just shut down, or were just removed or replaced
 * @param currentAsOf a {@link System#nanoTime} up to which this node has the store and the routes
 *     of all members that are up; empty while it has no link or is catching up
 */
public record Contact(Set<UUID> linked, Set<UUID> stopped, OptionalLong currentAsOf) {}
