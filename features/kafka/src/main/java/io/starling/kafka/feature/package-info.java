/**
 * The part of the Kafka bridge that every node loads: its settings, its procedures, and the
 * interface to the rest of the bridge. Nothing here uses Kafka's libraries.
 *
 * <p>Start here: {@link io.starling.kafka.feature.KafkaFeature}.
 */
@NullMarked
package io.starling.kafka.feature;

import org.jspecify.annotations.NullMarked;
