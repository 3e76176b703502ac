/** The code that uses RabbitMQ's Java client. It is loaded only if a connection is configured. */
@NullMarked
package io.starling.rabbitmq.library;

import org.jspecify.annotations.NullMarked;
