/**
 * Connections, sessions and realms: the handling of a message before the broker or dealer.
 *
 * <p>Start here: {@link io.starling.router.session.Connection} and its phases, {@link
 * io.starling.router.session.Phase}.
 *
 * <p>Threads: everything belongs to one loop, except {@link io.starling.router.session.Realm}.
 */
@NullMarked
package io.starling.router.session;

import org.jspecify.annotations.NullMarked;
