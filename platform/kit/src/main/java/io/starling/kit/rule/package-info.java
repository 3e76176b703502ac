/**
 * Shared code of the bridges to message brokers: their rules, and the path from a realm's events to
 * an outbox. A bridge adds only its protocol.
 *
 * <p>Start here: {@link io.starling.kit.rule.BrokerDriver}, {@link
 * io.starling.kit.rule.OutgoingEvents}.
 *
 * <p>Threads: safe for all, unless a class says otherwise.
 */
@NullMarked
package io.starling.kit.rule;

import org.jspecify.annotations.NullMarked;
