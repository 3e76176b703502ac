/**
 * Runs the calls of connectors: limits, logins, requests, and the mapping of responses.
 *
 * <p>Start here: {@link io.starling.connectors.call.RunningConnector}.
 *
 * <p>Threads: a call starts on the caller's loop, and ends on its connection's loop.
 */
@NullMarked
package io.starling.connectors.call;

import org.jspecify.annotations.NullMarked;
