/**
 * Runs the session store in a node: its thread, its disk, its losses and its procedures.
 *
 * <p>Start here: {@link io.starling.mqtt.node.StoreThread}.
 *
 * <p>Threads: safe for all.
 */
@NullMarked
package io.starling.mqtt.node;

import org.jspecify.annotations.NullMarked;
