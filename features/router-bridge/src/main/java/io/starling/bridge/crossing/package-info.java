/**
 * Forwards events and calls between the two ends of one connection.
 *
 * <p>Start here: {@link io.starling.bridge.crossing.Crossings}.
 */
@NullMarked
package io.starling.bridge.crossing;

import org.jspecify.annotations.NullMarked;
