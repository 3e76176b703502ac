package io.starling.contract.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.contract.node.Tenant;
import io.starling.contract.node.Testbed;
import io.starling.contract.wire.AmqpBroker;
import io.starling.contract.wire.Partner;
import io.starling.documents.json.Json;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Rules that send durable events to RabbitMQ queues. */
final class RabbitDriver implements Driver, AmqpBroker.Handler {

  private static final String OUT =
      """
      name: %1$s
      realm: shop
      out: [{topic: %2$s, exchange: "", routing_key: %1$s, durable: true, headers: {v: v%3$d}}]
      """;

  private static final String IN = "{name: source, realm: shop, in: [{queue: source, topic: %s}]}";

  private static final String WITH_SECRETS =
      "{name: echo, realm: shop, connection: echo, in: [{queue: echo, topic: com.news}]}";

  private final Map<String, Inbox> queues = new ConcurrentHashMap<>();
  private final Partner broker = new Partner(wire -> new AmqpBroker(wire).serve(this));
  private volatile CompletableFuture<AmqpBroker> consumer = new CompletableFuture<>();

  @Override
  public String name() {
    return "rabbitmq";
  }

  @Override
  public String feature() {
    return "rabbitmq";
  }

  @Override
  public String valueFormat() {
    return "WAMP";
  }

  @Override
  public String configuration() {
    return """
    rabbitmq:
      connections:
        default: {urls: ["amqp://%1$s"]}
        echo: {urls: ["amqp://%1$s"], login: {username: echo, password: {file: secret}}}
    """
        .formatted(broker.address());
  }

  @Override
  public Receiver add(Tenant tenant, Inbox inbox) {
    tenant.keepHistory();
    queues.put(inbox.name(), inbox);
    String name = inbox.name();
    return new Job(
        tenant, "rabbitmq", name, version -> OUT.formatted(name, inbox.topic(0), version));
  }

  @Override
  public Sender sender(Tenant tenant) {
    consumer = new CompletableFuture<>();
    new Job(tenant, "rabbitmq", "source", _ -> IN.formatted(Tenant.TOPIC));
    AmqpBroker connection = Testbed.get(consumer);
    return value -> {
      connection.deliver(Json.write(value).getBytes(UTF_8));
      return true;
    };
  }

  @Override
  public Sender senderToOwnReceivers(Tenant tenant) {
    return Sender.ofService(tenant);
  }

  @Override
  public List<Object> leakSecrets(Tenant tenant) {
    Job job = new Job(tenant, "rabbitmq", "echo", _ -> WITH_SECRETS);
    tenant.await().until(() -> job.status().toString().contains("wrong login"));
    return List.of();
  }

  @Override
  public void published(String routingKey, byte[] body) {
    Inbox inbox = queues.get(routingKey);
    inbox.awaitReading();
    inbox.accept(0, Json.read(body, _ -> {}));
  }

  @Override
  public void consuming(AmqpBroker connection) {
    consumer.complete(connection);
  }

  @Override
  public String refusal(String credentials) {
    return credentials.contains(Testbed.SECRET) ? Echo.quote("wrong login " + credentials) : null;
  }

  @Override
  public void close() {
    broker.close();
  }
}
