/**
 * The requests that routers send to each other, and their encoding. It neither sends nor handles
 * them.
 *
 * <p>Start here: {@link io.starling.router.protocol.NodeRequest}.
 *
 * <p>Threads: safe for all.
 */
@NullMarked
package io.starling.router.protocol;

import org.jspecify.annotations.NullMarked;
