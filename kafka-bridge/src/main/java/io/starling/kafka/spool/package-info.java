/**
 * The disk queue for records while Kafka is unreachable.
 *
 * <p>Start here: {@link io.starling.kafka.spool.Spool}.
 */
@NullMarked
package io.starling.kafka.spool;

import org.jspecify.annotations.NullMarked;
