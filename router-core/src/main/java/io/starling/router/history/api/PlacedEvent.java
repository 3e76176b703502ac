package io.starling.router.history.api;

import io.starling.router.memory.KeptEvent;

/**
 * An event of a durable history, as somebody reads it who goes on from a {@link Place}.
 *
 * @param sequence tells which node has written it
 * @param number its number in that sequence
 * @param unixMillis when it was published, in milliseconds since 1970 in UTC
 */
public record PlacedEvent(long sequence, long number, long unixMillis, KeptEvent event) {}
