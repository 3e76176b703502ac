package io.starling.contract.driver;

import io.starling.contract.node.Tenant;
import io.starling.contract.wire.KafkaBroker;
import io.starling.documents.json.Json;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Rules that write events to Kafka topics. Receivers alternate between two Kafka connections. */
final class KafkaDriver implements Driver, KafkaBroker.Handler {

  private static final String RULE =
      """
      id: %s
      subscriptions:
        - match: {realm: shop, topic: %s}
          action: {topic: %s, headers: {v: v%d}, options: {client_id: %s}}
      """;

  private final Map<String, Inbox> topics = new ConcurrentHashMap<>();
  private final Set<String> offline = ConcurrentHashMap.newKeySet();
  private final KafkaBroker broker = new KafkaBroker(this);
  private volatile boolean hasEchoed;
  private int receivers;

  @Override
  public String name() {
    return "kafka";
  }

  @Override
  public String feature() {
    return "kafka";
  }

  @Override
  public String valueFormat() {
    return "WAMP";
  }

  @Override
  public String configuration() {
    return """
    kafka:
      clients:
        default: {brokers: ["%1$s"], properties: {max.request.size: "8000000"}}
        odd: {brokers: ["%1$s"], properties: {max.request.size: "8000000"}}
        echo:
          brokers: ["%1$s"]
          login: {mechanism: plain, username: echo, password: {file: secret}}
    """
        .formatted(broker.address());
  }

  @Override
  public Receiver add(Tenant tenant, Inbox inbox) {
    String name = inbox.name();
    String topic = name + "-" + ++receivers; // The records of a deleted rule still go to its topic.
    String connection = receivers % 2 == 0 ? "default" : "odd";
    topics.put(topic, inbox);
    tenant.onEnd(() -> offline.remove(topic));
    return new Job(
        tenant, "kafka", name, v -> RULE.formatted(name, inbox.topic(0), topic, v, connection)) {
      @Override
      public void delete() {
        super.delete();
        reconnect();
      }

      @Override
      public void disconnect() { // Pausing a rule would not stop its writing.
        offline.add(topic);
      }

      @Override
      public void reconnect() {
        offline.remove(topic);
      }
    };
  }

  @Override
  public List<Object> leakSecrets(Tenant tenant) {
    new Job(tenant, "kafka", "echo", v -> RULE.formatted("echo", Tenant.TOPIC, "echo", v, "echo"));
    tenant.publish(1);
    tenant.await().until(() -> hasEchoed);
    return List.of();
  }

  @Override
  public void produced(String topic, byte[] value) throws IOException {
    if (offline.contains(topic)) {
      throw new IOException("the broker is offline");
    }
    Inbox inbox = topics.get(topic);
    inbox.awaitReading();
    inbox.accept(0, ((List<?>) ((Map<?, ?>) Json.read(value, _ -> {})).get("args")).getFirst());
  }

  @Override
  public String refusal(String credentials) {
    hasEchoed = true;
    return Echo.quote("wrong login " + credentials);
  }

  @Override
  public void close() {
    broker.close();
  }
}
