/**
 * Sends events to RabbitMQ, and publishes RabbitMQ's messages as events.
 *
 * <p>Start here: {@link io.starling.rabbitmq.RabbitProvider}.
 */
@SuppressWarnings("requires-automatic") // RabbitMQ's client has no module descriptor.
module io.starling.rabbitmq {
  requires static transitive org.jspecify;
  requires transitive io.starling.kit;
  requires transitive io.starling.settings;
  requires com.rabbitmq.client;
  requires info.picocli;
  requires io.starling.cli;
  requires io.starling.documents;
  requires io.starling.router;
  requires io.starling.wamp;
  requires org.slf4j;

  exports io.starling.rabbitmq;
}
