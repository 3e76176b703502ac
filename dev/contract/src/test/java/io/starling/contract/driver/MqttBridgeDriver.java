package io.starling.contract.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.contract.node.Tenant;
import io.starling.contract.node.Testbed;
import io.starling.contract.wire.MqttBrokerEnd;
import io.starling.contract.wire.Partner;
import io.starling.documents.json.Json;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Rules that send durable events to a remote MQTT broker. */
final class MqttBridgeDriver implements Driver, MqttBrokerEnd.Handler {

  private static final String OUT =
      """
      name: %1$s
      realm: shop
      session_expiry: 1%3$ds
      out: [{topic: %2$s, remote: %1$s, durable: true}]
      """;

  private static final String IN = "{name: source, realm: shop, in: [{remote: source, topic: %s}]}";

  private static final String WITH_SECRETS =
      "{name: echo, realm: shop, connection: echo, in: [{remote: echo, topic: com.news}]}";

  private final Map<String, Inbox> topics = new ConcurrentHashMap<>();
  private final Partner broker = new Partner(wire -> new MqttBrokerEnd(wire).serve(this));
  private volatile CompletableFuture<MqttBrokerEnd> subscriber = new CompletableFuture<>();

  @Override
  public String name() {
    return "mqtt_bridge";
  }

  @Override
  public String feature() {
    return "mqtt-bridge";
  }

  @Override
  public String valueFormat() {
    return "MQTT";
  }

  @Override
  public String configuration() {
    return """
    mqtt-bridge:
      connections:
        default: {urls: ["mqtt://%1$s"]}
        echo: {urls: ["mqtt://%1$s"], login: {username: echo, password: {file: secret}}}
    """
        .formatted(broker.address());
  }

  @Override
  public Receiver add(Tenant tenant, Inbox inbox) {
    tenant.keepHistory();
    topics.put(inbox.name(), inbox);
    String name = inbox.name();
    return new Job(tenant, name(), name, version -> OUT.formatted(name, inbox.topic(0), version));
  }

  @Override
  public Sender sender(Tenant tenant) {
    subscriber = new CompletableFuture<>();
    new Job(tenant, name(), "source", _ -> IN.formatted(Tenant.TOPIC));
    MqttBrokerEnd connection = Testbed.get(subscriber);
    return value -> {
      connection.deliver(
          "source", value instanceof byte[] bytes ? bytes : Json.write(value).getBytes(UTF_8));
      return true;
    };
  }

  @Override
  public Sender senderToOwnReceivers(Tenant tenant) {
    return Sender.ofService(tenant);
  }

  @Override
  public List<Object> leakSecrets(Tenant tenant) {
    Job job = new Job(tenant, name(), "echo", _ -> WITH_SECRETS);
    tenant.await().until(() -> job.status().toString().contains("wrong login"));
    return List.of();
  }

  @Override
  public void published(String topic, byte[] payload) {
    Inbox inbox = topics.get(topic);
    inbox.awaitReading();
    inbox.accept(0, MqttDriver.value(ByteBuffer.wrap(payload)));
  }

  @Override
  public void subscribed(MqttBrokerEnd connection) {
    subscriber.complete(connection);
  }

  @Override
  public String refusal(String password) {
    return password.contains(Testbed.SECRET) ? Echo.quote("wrong login " + password) : null;
  }

  @Override
  public void close() {
    broker.close();
  }
}
