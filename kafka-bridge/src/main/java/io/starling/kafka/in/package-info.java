/**
 * Consumes Kafka records and publishes them as events.
 *
 * <p>Start here: {@link io.starling.kafka.in.Reader}.
 */
@NullMarked
package io.starling.kafka.in;

import org.jspecify.annotations.NullMarked;
