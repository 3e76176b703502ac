package io.starling.bridge.crossing;

import java.util.function.BooleanSupplier;

/**
 * Where a durable entry puts events that the receiving side can never accept.
 *
 * @param end the local end, whose connection has no size limit
 * @param isDurable whether the topic has a durable history now; without one it would lose them
 */
public record DeadLetters(End end, String topic, BooleanSupplier isDurable) {}
