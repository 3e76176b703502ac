package io.starling.rabbitmq;

import io.starling.kit.http.TlsMaterial;
import java.util.function.Consumer;

/**
 * Opens connections to RabbitMQ. It separates the feature from the client library's class loader.
 */
public interface AmqpClient {

  /**
   * The parameters of a connection.
   *
   * @param url one of the connection's URLs
   * @param name shown in RabbitMQ's management interface
   * @param bodyMax a larger body is skipped instead of being read into memory
   */
  record Target(
      ConnectionSettings settings, TlsMaterial tls, String url, String name, long bodyMax) {}

  /**
   * Opens a connection with one channel; blocks.
   *
   * @param events takes what the broker sends, in order. While it blocks, nothing more is read
   */
  AmqpChannel open(Target target, Consumer<AmqpEvent> events) throws AmqpException;
}
