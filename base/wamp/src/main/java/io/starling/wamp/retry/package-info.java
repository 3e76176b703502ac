/**
 * When to try again after a failure. Time and randomness are arguments, so everything here runs in
 * a simulation as it does in a node or a client.
 *
 * <p>Start here: {@link io.starling.wamp.retry.Backoff}, {@link
 * io.starling.wamp.retry.CircuitBreaker}.
 *
 * <p>Threads: each class states its own rule.
 */
@NullMarked
package io.starling.wamp.retry;

import org.jspecify.annotations.NullMarked;
