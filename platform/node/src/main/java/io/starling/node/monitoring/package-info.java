/** Alarms, metric names, and the monitors for a node's memory, clock and event loops. */
@NullMarked
package io.starling.node.monitoring;

import org.jspecify.annotations.NullMarked;
