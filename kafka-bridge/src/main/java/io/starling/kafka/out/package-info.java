/**
 * Writes events to Kafka.
 *
 * <pre>
 *   a loop of the router -> Outgoing: which rules want it -> Writer: a queue and a thread for each
 *   connection -> Kafka's producer
 * </pre>
 *
 * <p>Start here: {@link io.starling.kafka.out.Outgoing}.
 */
@NullMarked
package io.starling.kafka.out;

import org.jspecify.annotations.NullMarked;
