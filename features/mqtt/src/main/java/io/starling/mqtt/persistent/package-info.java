/**
 * Persistent sessions, shared subscriptions, and one connection per client id in the cluster. The
 * package has no sockets, clocks or threads. {@code docs/internals/mqtt-sessions.md} explains the
 * design.
 *
 * <p>Start here: {@link io.starling.mqtt.persistent.SessionStore}.
 *
 * <p>Threads: everything belongs to the session store's thread, unless it says otherwise.
 */
@NullMarked
package io.starling.mqtt.persistent;

import org.jspecify.annotations.NullMarked;
