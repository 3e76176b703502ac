package io.starling.router.port;

/**
 * That an event is the retained one of its topic, on all nodes alike.
 *
 * @param stamp tells which of two events is the later one
 * @param millis for how long it is retained from now on; 0 for ever
 * @param publisher the session that does not read it from a history, 0 for none
 * @param isNews whether it has just been published; else subscribers have had it, and it is only
 *     kept
 */
public record Retained(long stamp, long millis, long publisher, boolean isNews) {}
