/**
 * The RabbitMQ bridge. Each rule runs on one node. Each of its entries has its own connection and
 * its own virtual thread, so a failure affects only that entry.
 *
 * <p>Start here: {@code RabbitBridge}, {@code Sender} and {@code Receiver}.
 */
@NullMarked
package io.starling.rabbitmq;

import org.jspecify.annotations.NullMarked;
