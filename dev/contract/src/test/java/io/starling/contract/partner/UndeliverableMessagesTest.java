package io.starling.contract.partner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.starling.client.ClientConfig;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.contract.Exceptions;
import io.starling.contract.Member;
import io.starling.contract.wire.AmqpBroker;
import io.starling.contract.wire.MqttBrokerEnd;
import io.starling.contract.wire.Partner;
import io.starling.postgres.testing.PostgresServer;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Each job gets a message that it cannot deliver. The message must exist afterwards. */
@FullTier
class UndeliverableMessagesTest {

  private static final String CONFIGURATION =
      """
      outbound: {allow: [127.0.0.1/32]}
      realms:
        - uri: shop
          security_enabled: false
          event_history: [{uri: com., match: prefix, durable: true}]
      """;

  private static final String CONTRACT =
      "{name: numbers, topics: {'com.numbers.{source}': {payload: {type: integer}}}}";

  private static final String INVALID = "\"one\"";

  private record Row(String kind, String title, Executable check) {}

  private final Deque<AutoCloseable> resources = new ArrayDeque<>();
  private final List<String> settings = new ArrayList<>();
  private Path directory;
  private Certificates certificates;
  private Member node;
  private WampClient client;

  @BeforeEach
  void prepare(@TempDir Path temporary) throws Exception {
    directory = temporary;
    certificates = Certificates.create(directory);
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable resource : resources) {
      resource.close();
    }
  }

  private <T extends AutoCloseable> T closedLater(T resource) {
    resources.push(resource);
    return resource;
  }

  private List<Row> rows() throws IOException {
    return List.of(
        outgoing("bridge", new BridgeJob(cell("bridge"), "direction: out")),
        outgoing("mqtt_bridge", new MqttBridgeJob(cell("mqtt_bridge"), "out")),
        outgoing("rabbitmq", new RabbitJob(cell("rabbitmq"), RabbitJob.OUT)),
        webhook(),
        fromRabbitMq("field", "topic: com.numbers.field, args: ['{{message.body.id}}']"),
        fromRabbitMq("topic", "topic: '\"com {{message.body}}\"'"),
        fromRabbitMq("contract", "topic: com.numbers.contract"),
        fromMqttBroker("contract", "numbers/7"),
        fromMqttBroker("spelling", "numbers.7"),
        fromMqttBroker("topic", "numbers/" + "7".repeat(65_527)),
        outbox());
  }

  @Test
  void everyKindWithAPartnerHasARow() throws IOException {
    List<String> kinds = new ArrayList<>(PartnerFailuresTest.KINDS.keySet());
    kinds.removeAll(Exceptions.in("kinds without a partner"));
    List<String> tested =
        Stream.concat(rows().stream(), Stream.of(kafka())).map(Row::kind).toList();
    Exceptions.assertCovered("kinds without undeliverable messages", kinds, tested);
  }

  @TestFactory
  Stream<DynamicTest> anUndeliverableMessageIsKept() throws IOException {
    assumeTrue(PostgresServer.isInstalled(), "PostgreSQL is missing");
    return run(rows());
  }

  /** A real broker costs more than all other partners together. */
  @TestFactory
  @LongTier
  Stream<DynamicTest> anEventThatKafkaRefusesIsKept() throws IOException {
    return run(List.of(kafka()));
  }

  private Stream<DynamicTest> run(List<Row> rows) throws IOException {
    node =
        closedLater(
            Member.start(directory, "keeping", CONFIGURATION, settings.toArray(String[]::new)));
    String url = "ws://" + node.node().listeners().get("http").getFirst() + "/ws";
    client = closedLater(WampClient.connect(ClientConfig.builder(url, Cell.REALM).build()).join());
    node.call("contract.load", Cell.REALM, CONTRACT).orFail();
    node.call("validation.load", Cell.REALM, "{mode: enforce}").orFail();
    return rows.stream().map(row -> DynamicTest.dynamicTest(row.kind + " " + row.title, row.check));
  }

  private Cell cell(String name) {
    return new Cell(name, Failure.PERMISSION_REFUSED, certificates);
  }

  private static ConditionFactory slowly() {
    return await().pollInterval(Duration.ofMillis(200));
  }

  private void awaitText(String text, String procedure, Object... args) {
    slowly()
        .untilAsserted(
            () -> assertThat(node.call(procedure, args).orFail().toString()).containsPattern(text));
  }

  // --------------------------------------------------- events, which arrive after the repair

  private <T extends PartnerJob> T configured(T job) {
    settings.addAll(job.settings());
    return closedLater(job);
  }

  private Row outgoing(String kind, PartnerJob job) {
    configured(job);
    return new Row(
        kind,
        "refused event",
        () -> {
          job.load(node);
          awaitText("state=(open|idle)", kind + ".status");
          job.set(Failure.PERMISSION_REFUSED);
          job.send(node, client);
          awaitText(job.refusal(Failure.PERMISSION_REFUSED), kind + ".status");

          job.set(Failure.NONE);

          slowly().until(job::hasWorked);
        });
  }

  private Row webhook() throws IOException {
    WebhookJob job = configured(new WebhookJob(cell("hook")));
    return new Row(
        "connector",
        "refused event",
        () -> {
          job.set(Failure.PERMISSION_REFUSED);
          job.load(node);
          job.send(node, client);
          awaitText(job.refusal(Failure.PERMISSION_REFUSED), "connector.status", Cell.REALM);

          job.set(Failure.NONE);
          node.call("consumer.retry", Cell.REALM, "webhook-hook").orFail();

          slowly().until(job::hasWorked);
        });
  }

  /** Kafka is unreachable at first, so that the publisher is acknowledged before the refusal. */
  private Row kafka() throws IOException {
    KafkaServer server = closedLater(new KafkaServer(directory.resolve("broker")));
    Cell cell = cell("kafka");
    KafkaJob job = configured(new KafkaJob(cell, server, KafkaJob.OUT));
    return new Row(
        "kafka",
        "refused event",
        () -> {
          job.set(Failure.PERMISSION_REFUSED);
          job.route().set(Failure.UNREACHABLE);
          job.load(node);
          client.publish(cell.topic(), 1).join();
          job.route().set(Failure.PERMISSION_REFUSED);
          awaitText(job.refusal(Failure.PERMISSION_REFUSED), "kafka.status");

          job.set(Failure.NONE);

          slowly().until(job::hasWorked);
        });
  }

  // ------------------------------------------------- incoming messages, which are set aside

  private Row fromRabbitMq(String mistake, String keys) {
    Source source = new Source();
    Partner broker = closedLater(new Partner(wire -> new AmqpBroker(wire).serve(source)));
    settings.add("rabbitmq.connections." + mistake + ".urls=amqp://" + broker.address());
    String rule = "{name: %1$s, realm: shop, connection: %1$s, in: [{queue: orders, %2$s}]}";
    return new Row(
        "rabbitmq",
        "wrong " + mistake,
        () -> {
          node.call("rabbitmq.load", rule.formatted(mistake, keys)).orFail();
          await().until(source.consumer::isDone);

          source.consumer.join().deliver(INVALID.getBytes(UTF_8));

          await().until(() -> source.steps.stream().anyMatch(it -> it.endsWith("ed")));
          assertThat(source.steps).containsExactly("orders.dead " + INVALID, "acknowledged");
        });
  }

  private Row fromMqttBroker(String mistake, String remoteTopic) {
    Source source = new Source();
    Partner broker = closedLater(new Partner(wire -> new MqttBrokerEnd(wire).serve(source)));
    settings.add("mqtt-bridge.connections." + mistake + ".urls=mqtt://" + broker.address());
    String rule =
        """
        name: %1$s
        realm: shop
        connection: %1$s
        in: [{remote: numbers/, topic: com.numbers., match: prefix}]
        """;
    return new Row(
        "mqtt_bridge",
        "wrong " + mistake,
        () -> {
          String letters = "mqtt_bridge." + mistake + ".dead_letters";
          List<Object> events = new CopyOnWriteArrayList<>();
          for (String topic : List.of(letters, "com.numbers.8")) {
            client.subscribe(SubscribeRequest.to(topic), event -> events.add(event.value())).join();
          }
          node.call("mqtt_bridge.load", rule.formatted(mistake)).orFail();
          await().until(source.subscriber::isDone);

          source.subscriber.join().deliver(remoteTopic, INVALID.getBytes(UTF_8));
          source.subscriber.join().deliver("numbers/8", "2".getBytes(UTF_8));

          slowly().until(() -> readHistory(letters).contains("one"));
          assertThat(readHistory(letters)).contains(INVALID, "topic=" + remoteTopic, "error=");
          awaitText(letters + "[^}]*size=64MiB", "history.list", Cell.REALM);
          source.subscriber.join().deliver("numbers/8", "3".getBytes(UTF_8));
          await().untilAsserted(() -> assertThat(events).containsExactly(2L, 3L));
        });
  }

  private String readHistory(String topic) {
    return String.valueOf(node.call("history.read", Cell.REALM, topic).value());
  }

  private Row outbox() {
    PostgresServer database = closedLater(new PostgresServer());
    settings.add("postgres.connections.default.url=" + database.url("admin"));
    return new Row(
        "postgres",
        "wrong contract",
        () -> {
          database.createOutbox("starling_outbox");
          node.call("postgres.load", "{name: app, realm: shop}").orFail();

          database.run(
              "INSERT INTO starling_outbox (topic, args) VALUES ('com.numbers.row', '[\"one\"]')");

          String failed = "SELECT args ->> 0 FROM starling_outbox WHERE error IS NOT NULL";
          slowly().until(() -> database.run(failed), List.of("one")::equals);
        });
  }

  /** A broker that notes what the node does with its messages. */
  private static final class Source implements AmqpBroker.Handler, MqttBrokerEnd.Handler {
    final CompletableFuture<AmqpBroker> consumer = new CompletableFuture<>();
    final CompletableFuture<MqttBrokerEnd> subscriber = new CompletableFuture<>();
    final List<String> steps = new CopyOnWriteArrayList<>();

    @Override
    public void consuming(AmqpBroker connection) {
      consumer.complete(connection);
    }

    @Override
    public void subscribed(MqttBrokerEnd connection) {
      subscriber.complete(connection);
    }

    @Override
    public void published(String destination, byte[] body) {
      steps.add(destination + " " + new String(body, UTF_8));
    }

    @Override
    public void acknowledged(long tag) {
      steps.add("acknowledged");
    }

    @Override
    public void rejected() {
      steps.add("rejected");
    }

    @Override
    public String refusal(String credentials) {
      return null;
    }

    @Override
    public boolean isPermitted() {
      return true;
    }
  }
}
