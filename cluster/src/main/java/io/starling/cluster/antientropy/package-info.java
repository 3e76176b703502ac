/**
 * Keeps the stores of all nodes equal, without a leader. Gossip of vector clocks finds missing
 * writes, and Merkle repair finds damaged entries. Nothing here uses a thread, a socket or a disk.
 *
 * <p>Start here: {@link io.starling.cluster.antientropy.Replication}.
 */
@NullMarked
package io.starling.cluster.antientropy;

import org.jspecify.annotations.NullMarked;
