/**
 * The bridge's rule documents. They use the format of Bondy's broker bridge, extended for reading
 * from Kafka.
 *
 * <p>Start here: {@link io.starling.kafka.rule.RuleReader} checks a document, {@link
 * io.starling.kafka.rule.Rules} keeps those that are in force.
 */
@NullMarked
package io.starling.kafka.rule;

import org.jspecify.annotations.NullMarked;
