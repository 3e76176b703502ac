package io.starling.kit.assignment;

import org.jspecify.annotations.Nullable;

/**
 * What a node has saved, for all nodes to read, about a key that it owns or has owned.
 *
 * @param node the node's name
 * @param epoch of the node's {@link Lease}; 0 if the node's version saves no epoch
 * @param isReleased whether the node has stopped working on the key
 * @param checkpoint the node's progress; null if there is none
 * @param <C> the type of the checkpoint
 */
public record Claim<C>(String node, long epoch, boolean isReleased, @Nullable C checkpoint) {}
