/**
 * Connects a node to its cluster.
 *
 * <p>Start here: {@link io.starling.cluster.ClusterNode}. Its settings, status and callbacks are in
 * {@link io.starling.cluster.port}.
 */
@NullMarked
package io.starling.cluster;

import org.jspecify.annotations.NullMarked;
