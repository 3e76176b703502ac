/**
 * HTTP services as WAMP procedures, and outgoing webhooks.
 *
 * <p>Start here: {@link io.starling.connectors.ConnectorProvider}.
 *
 * <p>Threads: safe for all.
 */
@NullMarked
package io.starling.connectors;

import org.jspecify.annotations.NullMarked;
