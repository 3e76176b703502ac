/**
 * The session resumption state that clients and routers share: message counters, and a replay
 * buffer of unacknowledged messages ({@code docs/internals/session-resumption.md}).
 *
 * <p>Start here: {@link io.starling.wamp.resumption.SentMessages}, {@link
 * io.starling.wamp.resumption.ReceivedMessages}. Objects belong to one thread.
 */
@NullMarked
package io.starling.wamp.resumption;

import org.jspecify.annotations.NullMarked;
