package io.starling.router.port;

/**
 * Marks an event whose sender waits for slow subscribers on all nodes.
 *
 * @param intake the id of the event's batch, chosen by the sending node
 * @param patienceMillis how long the sender waits for a subscriber
 */
public record IngressWait(long intake, long patienceMillis) {}
