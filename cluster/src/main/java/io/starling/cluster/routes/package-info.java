/**
 * Route exchange: sends this node's subscriptions and registrations, and installs those of other
 * nodes. Only the router's tables store remote routes.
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
