/**
 * The types that this module's packages share with each other and with other modules: settings,
 * node identity, cluster status, and the port to the router.
 *
 * <p>Start here: {@link io.starling.cluster.port.ClusterSettings}, {@link
 * io.starling.cluster.port.ClusterStatus}, {@link io.starling.cluster.port.Core}.
 */
@NullMarked
package io.starling.cluster.port;

import org.jspecify.annotations.NullMarked;
