/**
 * Durable consumers: a procedure of a client is called with each event of a durable history, until
 * it has done the event.
 *
 * <pre>
 *   procedures -> store -> Consumers, on all nodes: one of them drives a consumer
 *                              |
 *   Router.follow -> Dispatch -> Intake -> Window -> Router.call -> what is done -> store, once a second
 * </pre>
 *
 * <p>Start here: {@link io.starling.events.consumer.Consumers}, {@link
 * io.starling.events.consumer.Dispatch}, {@link io.starling.events.consumer.Window}.
 */
@NullMarked
package io.starling.events.consumer;

import org.jspecify.annotations.NullMarked;
