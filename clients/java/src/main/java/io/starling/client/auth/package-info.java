/**
 * The client's authentication methods (WAMP, "Authentication Methods").
 *
 * <p>Start here: {@link io.starling.client.auth.Authentication}.
 *
 * <p>Threads: everything here is immutable. Key derivation is slow, so challenges are answered on
 * the client's executor. A direct executor answers them on the event loop.
 */
@NullMarked
package io.starling.client.auth;

import org.jspecify.annotations.NullMarked;
