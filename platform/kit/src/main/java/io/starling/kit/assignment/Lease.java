package io.starling.kit.assignment;

import org.jspecify.annotations.Nullable;

/**
 * This node's ownership of a key.
 *
 * @param epoch higher than the epoch of every claim that this node knows, so it can fence off the
 *     writes of earlier owners; the first epoch is 1
 * @param checkpoint where the previous owner stopped; null if no owner has saved a checkpoint
 * @param <C> the type of the checkpoint
 */
public record Lease<C>(long epoch, @Nullable C checkpoint) {}
