/**
 * Runs {@link io.starling.cluster.antientropy} on a node's store and links. Start here: {@link
 * io.starling.cluster.durable.Replicator}.
 */
@NullMarked
package io.starling.cluster.durable;

import org.jspecify.annotations.NullMarked;
