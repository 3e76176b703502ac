package io.starling.cluster.liveness;

import java.util.UUID;

/**
 * A report that a node is overdue or lost.
 *
 * @param number identifies the report, which arrives from several neighbours
 */
public record Suspicion(UUID node, long number) {}
