/**
 * The interfaces between the core and other modules, with their settings and counters.
 *
 * <p>Start here: {@link io.starling.router.port.Link}, {@link
 * io.starling.router.port.Authenticator}, {@link io.starling.router.port.Authorizer}.
 */
@NullMarked
package io.starling.router.port;

import org.jspecify.annotations.NullMarked;
