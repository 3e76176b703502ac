package io.starling.contract.partner;

import io.starling.client.WampClient;
import io.starling.contract.Member;
import io.starling.contract.wire.AmqpBroker;
import io.starling.contract.wire.Wire;
import java.io.IOException;
import java.util.List;

/** A RabbitMQ rule with one entry. */
final class RabbitJob extends FakePartnerJob implements AmqpBroker.Handler {

  static final String IN = "in: [{queue: orders, topic: %s}]";
  static final String OUT = "out: [{topic: %s, exchange: '', routing_key: orders}]";

  private final String entry;

  RabbitJob(Cell cell, String entry) throws IOException {
    super(cell);
    this.entry = entry;
  }

  @Override
  public List<String> settings() {
    String key = "rabbitmq.connections." + cell.name();
    String urls = key + ".urls=" + route.url("amqp");
    return cell.usesTls()
        ? List.of(urls, key + ".tls.ca=" + cell.certificates().authority())
        : List.of(urls);
  }

  @Override
  public void load(Member node) {
    String rule =
        "{name: %1$s, realm: shop, connection: %1$s, %2$s}"
            .formatted(cell.name(), entry.formatted(cell.topic()));
    node.call("rabbitmq.load", rule).orFail();
  }

  @Override
  public void send(Member node, WampClient client) {
    client.publish(cell.topic(), 1).join();
  }

  @Override
  void serve(Wire wire) throws IOException {
    new AmqpBroker(wire).serve(this);
  }

  @Override
  public String refusal(Failure failure) {
    return failure == Failure.TARGET_MISSING ? "NOT_FOUND|no queue is bound" : "ACCESS_REFUSED";
  }

  @Override
  public String refusal(String credentials) {
    return route.current().refusesLogin() ? "ACCESS_REFUSED" : null;
  }

  @Override
  public boolean isPermitted() {
    return route.current() != Failure.PERMISSION_REFUSED;
  }

  @Override
  public boolean hasQueue() {
    return route.current() != Failure.TARGET_MISSING;
  }

  @Override
  public void published(String routingKey, byte[] body) {
    worked();
  }

  @Override
  public void consuming(AmqpBroker connection) {
    worked();
  }
}
