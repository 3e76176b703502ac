/**
 * The transport's per-loop counters.
 *
 * <p>Start here: {@link io.starling.transport.metrics.TransportCounters}.
 *
 * <p>Threads: written by one loop, read by any thread.
 */
@NullMarked
package io.starling.transport.metrics;

import org.jspecify.annotations.NullMarked;
