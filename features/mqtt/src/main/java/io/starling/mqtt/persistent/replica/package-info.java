/**
 * Stores the session table on disk and replicates it to the other nodes. The disk, the network and
 * the clocks are interfaces, so a whole cluster can run in one thread from a seed.
 *
 * <p>Start here: {@link io.starling.mqtt.persistent.replica.Replica}.
 *
 * <p>Threads: everything belongs to the session store's thread.
 */
@NullMarked
package io.starling.mqtt.persistent.replica;

import org.jspecify.annotations.NullMarked;
