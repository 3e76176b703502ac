/**
 * The client's side of one WAMP session, as a state machine. It has no channel, clock or thread;
 * the time is passed as an argument.
 *
 * <p>Start here: {@link io.starling.client.session.ClientSession}, {@link
 * io.starling.client.session.SessionObserver}.
 *
 * <p>Threads: a session and its parts are confined to one thread at a time, the client's home loop.
 */
@NullMarked
package io.starling.client.session;

import org.jspecify.annotations.NullMarked;
