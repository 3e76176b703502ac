/**
 * The infrastructure for the router's built-in procedures and events (WAMP, "Meta API"). The
 * procedures themselves are in the packages session, dealer and broker.
 *
 * <p>Start here: {@link io.starling.router.meta.MetaProcedures}, {@link
 * io.starling.router.meta.MetaEvents}.
 *
 * <p>Threads: objects belong to one loop.
 */
@NullMarked
package io.starling.router.meta;

import org.jspecify.annotations.NullMarked;
