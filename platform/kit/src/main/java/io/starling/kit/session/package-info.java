/**
 * WAMP sessions that act for requests. Each requester is an ordinary client of the router, so
 * permissions, limits and lockout are implemented once.
 *
 * <p>Start here: {@link io.starling.kit.session.Door}, the entry point of requests; {@link
 * io.starling.kit.session.SessionPool}, which keeps one session per credential and address; {@link
 * io.starling.kit.session.ActingSession}.
 *
 * <p>Threads: everything is safe for all; a session lives on an event loop.
 */
@NullMarked
package io.starling.kit.session;

import org.jspecify.annotations.NullMarked;
