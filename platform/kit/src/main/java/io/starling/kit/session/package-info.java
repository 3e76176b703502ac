/**
 * Sessions that act for requests: whoever makes a request is a client of the router like any other,
 * so rights, limits and lock-out exist once.
 *
 * <p>Start here: {@link io.starling.kit.session.Door}, by which requests come in; {@link
 * io.starling.kit.session.SessionPool}, which has a session for the same credentials from the same
 * address; {@link io.starling.kit.session.ActingSession}.
 *
 * <p>Threads: everything is safe for all; a session lives on an event loop.
 */
@NullMarked
package io.starling.kit.session;

import org.jspecify.annotations.NullMarked;
