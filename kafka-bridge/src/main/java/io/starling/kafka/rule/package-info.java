/**
 * The bridge's rule documents. They use the format of Bondy's broker bridge, extended for reading
 * from Kafka.
 *
 * <p>Start here: {@link io.starling.kafka.rule.RuleReader} parses a document into a {@code
 * RuleDocument}.
 */
@NullMarked
package io.starling.kafka.rule;

import org.jspecify.annotations.NullMarked;
