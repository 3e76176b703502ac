package io.starling.router.port;

/**
 * Marks an event as its topic's retained event, on all nodes.
 *
 * @param stamp orders the events of a topic; the later one wins
 * @param millis the remaining lifetime; 0 for no limit
 * @param publisher the session that is excluded when it reads the event from a history, 0 for none
 * @param isNews whether it has just been published; otherwise it is only stored, not delivered
 */
public record Retained(long stamp, long millis, long publisher, boolean isNews) {}
