/**
 * The two-way Kafka bridge.
 *
 * <p>Start here: {@link io.starling.kafka.KafkaBridge} connects the parts. {@code rule} parses rule
 * documents, {@code out} writes events to Kafka, and {@code in} publishes Kafka's records.
 */
@NullMarked
package io.starling.kafka;

import org.jspecify.annotations.NullMarked;
