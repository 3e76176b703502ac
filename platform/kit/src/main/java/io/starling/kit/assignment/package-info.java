/**
 * Gives each key, such as a consumer, a bridge or a partition, one owning node.
 *
 * <p>Start here: {@link io.starling.kit.assignment.Assignments}.
 *
 * <p>Threads: each instance is confined to one thread. The package has no clock and does no I/O.
 */
@NullMarked
package io.starling.kit.assignment;

import org.jspecify.annotations.NullMarked;
