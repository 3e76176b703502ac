/**
 * The replicated state of persistent sessions. Changes can be repeated, and changes of different
 * origins can arrive in any order: nodes that have applied the same changes have the same state.
 *
 * <p>Start here: {@link io.starling.mqtt.persistent.state.SessionTable} and {@link
 * io.starling.mqtt.persistent.state.Change}.
 *
 * <p>Threads: records are immutable. Everything else belongs to the session store's thread.
 */
@NullMarked
package io.starling.mqtt.persistent.state;

import org.jspecify.annotations.NullMarked;
