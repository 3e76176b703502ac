package io.starling.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.PublishRequest;
import io.starling.documents.json.Json;
import io.starling.kafka.spool.Spool;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.MemorySecrets;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Events that are published while the broker is down. */
@FullTier
class OutageTest {

  private static final Duration SOON = Duration.ofMinutes(2);
  private static final String LONG_TEXT = "x".repeat(60_000);

  /** All events have one key, so they have one partition and an order. */
  private static final String RULES =
      """
      {"id": "log", "subscriptions": [{"match": {"realm": "realm1", "topic": "com.log"},
        "action": {"topic": "log", "key": "all", "value": "{{event.args}}",
          "options": {"acknowledge": true}}}]}
      """;

  private static final String DEFAULT_RULES = RULES.replace("\"acknowledge\": true", "");

  @TempDir Path directory;

  /** Events for a topic that no other test has. */
  private static String rulesFor(String topic) {
    return RULES.replace("\"topic\": \"log\"", "\"topic\": \"" + topic + "\"");
  }

  private BridgedRouter routerWithSpool(String address, long bytes) {
    return new BridgedRouter(
        address,
        new MemorySecrets(new SecurityDirectory()),
        directory.resolve("spool"),
        bytes,
        false);
  }

  private static void publish(BridgedRouter router, int from, int to) {
    for (int i = from; i < to; i++) {
      router.publishUnasked("com.log", List.of((long) i, LONG_TEXT));
    }
    router.publish("com.end", List.of(), Map.of()); // The router has handled all before it.
  }

  /** The numbers of the events, each where it came first. */
  private static List<Long> numbers(List<ConsumerRecord<byte[], byte[]>> records) {
    List<Long> numbers = new ArrayList<>();
    for (ConsumerRecord<byte[], byte[]> record : records) {
      List<?> args = (List<?>) Json.read(new String(record.value(), StandardCharsets.UTF_8));
      long number = (Long) args.getFirst();
      if (!numbers.contains(number)) {
        numbers.add(number);
      }
    }
    return numbers;
  }

  private static List<Long> upTo(int end) {
    return IntStream.range(0, end).mapToObj(i -> (long) i).toList();
  }

  /** What reads from Kafka goes on as well when the broker is back. */
  @Test
  void whatIsPublishedMeanwhileArrivesInOrder() {
    try (TestBroker broker = new TestBroker(directory.resolve("broker"));
        BridgedRouter router = new BridgedRouter(broker.address())) {
      router.load(RULES);
      router.load(
          """
          {"id": "back", "consumers": [{"topics": ["log"], "start": "earliest",
            "action": {"realm": "realm1", "topic": "com.back",
              "args": ["{{record.value |> head}}"]}}]}
          """);
      publish(router, 0, 20);
      broker.start();
      await().atMost(SOON).until(() -> router.measured("sent") == 20);
      await().atMost(SOON).until(() -> router.eventsOf("com.back").containsAll(upTo(20)));

      broker.kill();
      publish(router, 20, 319);
      await().atMost(SOON).until(() -> router.measured("spool.bytes") > 5_000_000);
      assertThatThrownBy(() -> router.publish("com.log", List.of(319L, "careful"), Map.of()))
          .hasMessageContaining("starling.error.deferred")
          .hasMessageContaining("will be delivered to Kafka later");
      assertThat(router.wrong("kafka_away")).containsOnlyKeys("default");
      broker.start();
      publish(router, 320, 340);

      try (OtherSide kafka = new OtherSide(broker.address())) {
        assertThat(numbers(kafka.read("log", 340))).isEqualTo(upTo(340));
      }
      await().atMost(SOON).until(() -> router.eventsOf("com.back").containsAll(upTo(340)));
      await().atMost(SOON).until(() -> router.measured("spool.bytes") == 0);
      await().atMost(SOON).until(() -> router.wrong("kafka_away").isEmpty());
      assertThat(router.measured("send.errors")).isZero();
    }
  }

  @Test
  void anEventForATopicThatCannotBeHoldsUpNoOthers() throws IOException {
    try (LateBroker broker = new LateBroker();
        BridgedRouter router = new BridgedRouter(broker.address())) {
      router.load(RULES.replace("\"topic\": \"log\"", "\"topic\": \"{{event.args |> head}}\""));

      assertThatThrownBy(() -> router.publish("com.log", List.of("x".repeat(70_000)), Map.of()))
          .hasMessageContaining("starling.error.kafka_failed");
      assertThatThrownBy(() -> router.publish("com.log", List.of("can-be"), Map.of()))
          .hasMessageContaining("starling.error.deferred");
      broker.start();

      try (OtherSide kafka = new OtherSide(broker.address())) {
        assertThat(kafka.read("can-be", 1)).hasSize(1);
      }
    }
  }

  @Test
  @LongTier
  void aTopicThatComesLateHoldsUpNoOthers() throws Exception {
    try (TestBroker broker =
            new TestBroker(directory.resolve("broker"), Map.of(), "auto.create.topics.enable=false")
                .start();
        Admin admin = Admin.create(Map.of("bootstrap.servers", broker.address()));
        BridgedRouter router = new BridgedRouter(broker.address());
        OtherSide kafka = new OtherSide(broker.address())) {
      admin.createTopics(List.of(new NewTopic("log", 1, (short) 1))).all().get();
      router.load(RULES);
      router.load(RULES.replace("log", "late"));
      for (long i = 0; i < 20; i++) {
        router.publishUnasked("com.late", List.of(i));
      }

      router.publish("com.log", List.of(1L), Map.of());
      assertThat(router.measured("spooled")).isZero();

      admin.createTopics(List.of(new NewTopic("late", 1, (short) 1))).all().get();
      assertThat(numbers(kafka.read("late", 20))).isEqualTo(upTo(20));
      assertThat(router.measured("send.errors")).isZero();
    }
  }

  @Test
  void whatWaitsOutlivesTheNode() throws IOException {
    MemorySecrets rules = new MemorySecrets(new SecurityDirectory());
    Path spool = directory.resolve("spool");
    try (LateBroker broker = new LateBroker()) {
      try (BridgedRouter router =
          new BridgedRouter(broker.address(), rules, spool, 1 << 30, false)) {
        router.load(rulesFor("outlives"));
        publish(router, 0, 50);
      }
      broker.start();
      try (BridgedRouter router =
              new BridgedRouter(broker.address(), rules, spool, 1 << 30, false);
          OtherSide kafka = new OtherSide(broker.address())) {
        publish(router, 50, 60);

        assertThat(numbers(kafka.read("outlives", 60))).isEqualTo(upTo(60));
      }
    }
  }

  private static void publishAcknowledged(BridgedRouter router, int from, int to) {
    upTo(to).subList(from, to).stream()
        .map(number -> PublishRequest.to("com.log").withArgs(number).withAcknowledge())
        .map(router.client()::publish)
        .toList()
        .forEach(CompletableFuture::join);
  }

  /** A copy of the folder stands for what a killed node leaves. */
  @Test
  @LongTier
  void acknowledgedEventsOutliveAKilledBrokerAndAKilledNode() throws IOException {
    MemorySecrets rules = new MemorySecrets(new SecurityDirectory());
    Path spool = directory.resolve("spool");
    Path left = directory.resolve("left");
    try (TestBroker broker = new TestBroker(directory.resolve("broker")).start()) {
      try (BridgedRouter router =
          new BridgedRouter(broker.address(), rules, spool, 1 << 30, false)) {
        router.load(DEFAULT_RULES);
        publishAcknowledged(router, 0, 20);
        await()
            .atMost(SOON)
            .until(() -> router.measured("sent") == 20 && router.measured("spool.bytes") == 0);
        broker.kill();
        publishAcknowledged(router, 20, 220);
        copy(spool.resolve("default"), left.resolve("default"));
      }
      broker.start();
      try (BridgedRouter router = new BridgedRouter(broker.address(), rules, left, 1 << 30, false);
          OtherSide kafka = new OtherSide(broker.address())) {
        publishAcknowledged(router, 220, 221);
        assertThat(numbers(kafka.read("log", 221))).isEqualTo(upTo(221));
      }
    }
  }

  /** The producer blocks for a second at a time, which must not pace the publisher. */
  @Test
  void eventsOfSeveralRulesAreOnDiskWhenTheyAreAcknowledged() throws IOException {
    MemorySecrets rules = new MemorySecrets(new SecurityDirectory());
    Path spool = directory.resolve("spool");
    Path left = directory.resolve("left");
    String first = DEFAULT_RULES.replace("\"topic\": \"log\"", "\"topic\": \"one\"");
    try (LateBroker broker = new LateBroker()) {
      try (BridgedRouter router =
          new BridgedRouter(broker.address(), rules, spool, 1 << 30, false)) {
        router.load(first);
        router.load(first.replace("\"log\"", "\"two\"").replace("\"one\"", "\"two\""));
        long begin = System.nanoTime();
        IntStream.range(0, 40).forEach(i -> publishAcknowledged(router, i, i + 1));
        copy(spool.resolve("default"), left.resolve("default"));
        assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(Duration.ofSeconds(30));
      }
      assertThat(Spool.isThere(left.resolve("default"))).isTrue();
      broker.start();
      try (BridgedRouter _ = new BridgedRouter(broker.address(), rules, left, 1 << 30, false);
          OtherSide kafka = new OtherSide(broker.address())) {
        assertThat(numbers(kafka.read("one", 40))).isEqualTo(upTo(40));
        assertThat(numbers(kafka.read("two", 40))).isEqualTo(upTo(40));
      }
    }
  }

  @Test
  void anEventThatCannotBecomeARecordFailsUnlessItComesFromMqtt() throws IOException {
    try (LateBroker broker = new LateBroker();
        BridgedRouter router = new BridgedRouter(broker.address())) {
      router.load(DEFAULT_RULES.replace("\"all\"", "\"{{event.kwargs.missing}}\""));

      assertThatThrownBy(() -> router.publish("com.log", List.of(1L), Map.of()))
          .hasMessageContaining("starling.error.kafka_failed");
      PublishRequest ofDevice =
          PublishRequest.to("com.log").withAttributes(Map.of("x_mqtt", Map.of("qos", 1)));
      router.client().publish(ofDevice.withAcknowledge()).join();
      assertThat(router.lost("log")).isEqualTo(Map.of("send_failed", 2L));
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    Files.createDirectories(to);
    try (Stream<Path> files = Files.list(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(file.getFileName()));
      }
    }
  }

  @Test
  void aFullSpoolRefusesPublications() throws IOException {
    try (LateBroker broker = new LateBroker();
        BridgedRouter router = routerWithSpool(broker.address(), 1 << 20)) {
      router.load(RULES);
      publish(router, 0, 40);
      await().atMost(SOON).until(() -> router.measured("spool.bytes") > 1 << 20);

      await()
          .atMost(SOON)
          .untilAsserted(
              () ->
                  assertThatThrownBy(() -> router.publish("com.log", List.of(1L), Map.of()))
                      .hasMessageContaining("unavailable"));
      assertThat(router.measured("refused")).isPositive();

      router.load(RULES.replace("\"id\": \"log\"", "\"id\": \"copy\""));
      double before = router.measured("refused");
      assertThatThrownBy(() -> router.publish("com.log", List.of(2L), Map.of()))
          .hasMessageContaining("unavailable");
      assertThat(router.measured("refused")).as("one for each rule").isEqualTo(before + 2);
    }
  }

  /** A folder that is gone stands for a full disk. */
  @Test
  void whatTheDiskDoesNotTakeStaysInMemoryAndNoMoreComes() throws IOException {
    try (LateBroker broker = new LateBroker();
        BridgedRouter router = routerWithSpool(broker.address(), 1 << 30)) {
      router.load(RULES.replace("true", "false"));
      Path spool = directory.resolve("spool").resolve("default");
      Files.delete(spool);

      CompletableFuture<?> first =
          router.client().publish(PublishRequest.to("com.log").withArgs(0).withAcknowledge());
      await()
          .atMost(SOON)
          .until(
              () -> {
                router.publishUnasked("com.log", List.of(1L));
                return router.measured("refused") > 0;
              });
      assertThat(first.state()).isNotEqualTo(Future.State.SUCCESS);
      int taken = (int) router.measured("spooled");
      Files.createDirectory(spool);

      await().atMost(SOON).until(() -> router.measured("spooled") > taken);
      assertThat(router.measured("send.errors")).isZero();
      router.publish("com.log", List.of(2L), Map.of());
    }
  }

  /** A folder that is gone stands for a full disk. */
  @Test
  void whatTheDiskDoesNotTakeAtAStopIsCounted() throws IOException {
    try (LateBroker broker = new LateBroker()) {
      BridgedRouter router = routerWithSpool(broker.address(), 1 << 30);
      try (router) {
        router.load(RULES.replace("true", "false"));
        Files.delete(directory.resolve("spool/default"));
        router.publishUnasked("com.log", List.of(0L));
        router.publish("com.end", List.of(), Map.of());
      }

      assertThat(router.losses.all())
          .singleElement()
          .matches(lost -> lost.cause().label().equals("not_spooled") && lost.messages() == 1);
    }
  }

  /** A folder that is gone stands for a full disk. */
  @Test
  void whatIsDroppedIsNotSaidToComeLater() throws IOException {
    try (LateBroker broker = new LateBroker();
        BridgedRouter router = routerWithSpool(broker.address(), 1 << 30)) {
      router.load(RULES.replace("true", "true, \"spool_full\": \"drop_oldest\""));
      Files.delete(directory.resolve("spool/default/drop-oldest"));

      assertThatThrownBy(() -> router.publish("com.log", List.of(0L), Map.of()))
          .hasMessageContaining("starling.error.kafka_failed");
      assertThat(router.measured("dropped")).isEqualTo(1);
      assertThat(router.losses.all())
          .extracting(lost -> lost.cause().label())
          .containsExactly("not_spooled");
    }
  }

  @Test
  void aFullSpoolLosesTheOldestEventsOfRulesThatChooseIt() throws IOException {
    try (LateBroker broker = new LateBroker();
        BridgedRouter router = routerWithSpool(broker.address(), 8 << 20)) {
      router.load(rulesFor("newest").replace("true", "true, \"spool_full\": \"drop_oldest\""));
      router.load(RULES.replace("log", "bill"));
      router.publishUnasked("com.bill", List.of(0L));
      publish(router, 0, 400);
      await().atMost(SOON).until(() -> router.measured("spooled") == 401);
      int dropped = (int) router.measured("dropped");
      assertThat(router.losses.all())
          .singleElement()
          .matches(lost -> lost.cause().isDurable() && lost.messages() == dropped);
      broker.start();

      try (OtherSide kafka = new OtherSide(broker.address())) {
        assertThat(dropped).isBetween(200, 340);
        assertThat(numbers(kafka.read("newest", 400 - dropped)))
            .isEqualTo(upTo(400).subList(dropped, 400));
        assertThat(numbers(kafka.read("bill", 1))).containsExactly(0L);
      }
    }
  }
}
