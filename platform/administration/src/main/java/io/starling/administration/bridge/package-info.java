/**
 * What a node needs of a bridge to another messaging system. The bridges are modules that are
 * loaded only when they are configured.
 *
 * <p>Start here: {@link io.starling.administration.bridge.BrokerBridge}.
 */
@NullMarked
package io.starling.administration.bridge;

import org.jspecify.annotations.NullMarked;
