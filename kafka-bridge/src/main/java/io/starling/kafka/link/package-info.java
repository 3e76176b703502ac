/**
 * Kafka connections, their clients and their counters.
 *
 * <p>Start here: {@link io.starling.kafka.link.Connection}.
 */
@NullMarked
package io.starling.kafka.link;

import org.jspecify.annotations.NullMarked;
