/**
 * Durable consumers: a procedure of a client is called with each event of a durable history, until
 * it has done the event.
 *
 * <pre>
 *   ConsumerEdits --> store --> Consumers, on all nodes
 *                       ^           |
 *                       |       Scheduler, on the owner --> Dispatch --> worker
 *                       +--- reports, once a second <---------+
 * </pre>
 *
 * <p>Start here: {@link io.starling.events.consumer.Scheduler}, {@link
 * io.starling.events.consumer.Dispatch}, {@link io.starling.events.consumer.Window}.
 */
@NullMarked
package io.starling.events.consumer;

import org.jspecify.annotations.NullMarked;
