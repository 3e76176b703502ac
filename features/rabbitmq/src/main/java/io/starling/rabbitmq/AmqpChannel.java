package io.starling.rabbitmq;

import java.util.Map;

/**
 * The only channel of a connection. It is unusable after any {@link AmqpException}.
 *
 * <p>Threads: confined to one thread; all methods can block.
 */
public interface AmqpChannel extends AutoCloseable {

  /** Declares a durable exchange. */
  void declareExchange(String name, String type) throws AmqpException;

  /** Declares a durable queue. */
  void declareQueue(String name, Map<String, Object> arguments) throws AmqpException;

  /** Binds a queue to an exchange. */
  void bind(String queue, String exchange, String routingKey) throws AmqpException;

  /** Turns on publisher confirms, and checks that the exchange exists. */
  void beginPublishing(String exchange) throws AmqpException;

  /** Publishes with {@code mandatory}. The tags of the confirms count the messages from 1. */
  void publish(AmqpMessage message) throws AmqpException;

  /** Sends the published messages that are still buffered. */
  void flush() throws AmqpException;

  /** Starts deliveries, which have to be acknowledged. */
  void consume(String queue, int prefetch) throws AmqpException;

  /** Acknowledges all deliveries up to a tag. */
  void acknowledge(long tag) throws AmqpException;

  /** Rejects one delivery, without requeueing it. */
  void reject(long tag) throws AmqpException;

  @Override
  void close();
}
