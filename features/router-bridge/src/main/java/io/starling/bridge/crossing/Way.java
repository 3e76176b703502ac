package io.starling.bridge.crossing;

import io.starling.bridge.document.Names;

/**
 * The way of some topics or procedures over a bridge.
 *
 * @param from the end where events are published, or procedures called
 * @param to the end where they go
 * @param names as they are called at either end
 */
public record Way(End from, End to, Names names, Traffic traffic) {}
