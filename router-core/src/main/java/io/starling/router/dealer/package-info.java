/**
 * Remote procedure calls.
 *
 * <p>The caller's loop owns a call: its timeout, its cancellation and its single final answer. The
 * callee's loop assigns the invocation id, and only maps it to the call. Every posted offer gets a
 * reply, even if the callee is gone.
 *
 * <p>Start here: {@link io.starling.router.dealer.Dealer}, {@link
 * io.starling.router.dealer.PendingCall}, {@link io.starling.router.dealer.Procedures}.
 *
 * <p>Threads: a {@code Dealer} belongs to one loop; {@code Procedures} is shared.
 */
@NullMarked
package io.starling.router.dealer;

import org.jspecify.annotations.NullMarked;
