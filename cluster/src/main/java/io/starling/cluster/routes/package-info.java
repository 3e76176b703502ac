/**
 * The routes that nodes tell each other: what this node has to offer goes out, what others have
 * goes into the router's tables, which are the only place that keeps it.
 *
 * <pre>
 *   RemoteRoutes.changed -> OwnRoutes -> RouteFeed (one for each link) -> link
 *   link -> RouteIntake (one for each link) -> Core.install
 *   OwnRouteCheck and RemoteRouteCheck compare both ends of this path with the router's tables
 * </pre>
 *
 * <p>Start here: {@link io.starling.cluster.routes.OwnRoutes}.
 */
@NullMarked
package io.starling.cluster.routes;

import org.jspecify.annotations.NullMarked;
