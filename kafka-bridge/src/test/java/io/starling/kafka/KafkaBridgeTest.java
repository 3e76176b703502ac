package io.starling.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import io.starling.client.PublishRequest;
import io.starling.kafka.BridgedRouter.Heard;
import io.starling.kit.report.Status;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.Outlet;
import io.starling.router.port.Outlet.Taken;
import io.starling.router.port.Reservation;
import io.starling.router.port.Told;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;

/** The bridge between a router and a real broker. */
@FullTier
class KafkaBridgeTest {

  private static final Duration SOON = Duration.ofMinutes(1);

  private final TestBroker broker = TestBroker.shared();
  private BridgedRouter router;
  private OtherSide kafka;

  @BeforeEach
  void startRouter() {
    router = new BridgedRouter(broker.address());
    kafka = new OtherSide(broker.address());
  }

  @AfterEach
  void stopRouter() {
    router.close();
    kafka.close();
  }

  @Test
  void anEventBecomesARecordAsTheRuleSays() {
    router.load(
        """
        {"id": "orders", "kind": "broker_bridge", "version": "v1.0", "subscriptions": [{
          "bridge": "bondy_kafka_bridge",
          "match": {"realm": "realm1", "topic": "com.shop.", "options": {"match": "prefix"}},
          "action": {"type": "produce_sync", "topic": "{{kafka.topics.orders}}",
            "key": "{{event.kwargs.id}}", "value": "{{event.args |> head}}",
            "headers": {"from": "{{event.topic}}"}}}]}
        """);

    router.publish("com.shop.sold", List.of(Map.of("n", 5L)), Map.of("id", 17L));
    router.publish("com.other", List.of("not this"), Map.of());

    ConsumerRecord<byte[], byte[]> record = kafka.read("shop-orders", 1).getFirst();
    assertThat(new String(record.key(), UTF_8)).isEqualTo("17");
    assertThat(new String(record.value(), UTF_8)).isEqualTo("{\"n\":5}");
    assertThat(new String(record.headers().lastHeader("from").value(), UTF_8))
        .isEqualTo("com.shop.sold");
  }

  @Test
  void aRuleSkipsAndCountsEventsForOtherReceiversAndFromOtherSystems() {
    router.load(
        """
        {"id": "mail", "subscriptions": [
          {"match": {"realm": "realm1", "topic": "com.mail"},
           "action": {"topic": "mail", "key": "k", "value": "{{event.args |> head}}"}},
          {"match": {"realm": "realm1", "topic": "com.mail"},
           "action": {"topic": "mail-archive", "key": "k", "value": "{{event.args |> head}}",
             "options": {"ignore_receiver_lists": true}}}]}
        """);

    mail(1, new Receivers(null, null, null, null, Set.of("ann"), null));
    mail(2, new Receivers(null, null, Set.of("kafka"), null, null, null));
    mail(3, new Receivers(null, Set.of("ann"), null, null, null, null));
    mail(4, new Receivers(null, null, null, null, Set.of("ann", "kafka.mail"), null));
    Uri realm = Uri.of("realm1");
    Uri topic = Uri.of("com.mail");
    assertThat(router.outlet().wantsRelayed(realm, topic)).isTrue();
    Outlet.Outgoing relayed =
        new Outlet.Outgoing(
            realm,
            topic,
            1,
            0,
            Payload.of(0L),
            Told.NOTHING,
            true,
            Receivers.ALL,
            Outlet.Source.BRIDGE);
    assertThat(router.outlet().take(relayed, _ -> {})).isEqualTo(Outlet.Taken.AT_ONCE);
    mail(5, Receivers.ALL);

    assertThat(kafka.read("mail", 3))
        .map(it -> new String(it.value(), UTF_8))
        .containsExactly("3", "4", "5");
    assertThat(kafka.read("mail-archive", 5))
        .map(it -> new String(it.value(), UTF_8))
        .containsExactly("1", "2", "3", "4", "5");
    assertThat(router.measured("skipped.addressed")).isEqualTo(2);
    assertThat(router.measured("skipped.relayed")).as("once for each rule").isEqualTo(2);
    assertThat(router.losses.skips())
        .map(count -> count.cause().label() + " " + count.messages())
        .containsExactlyInAnyOrder("receiver_lists 2", "relayed 2");
  }

  private void mail(long number, Receivers receivers) {
    router
        .client()
        .publish(
            PublishRequest.to("com.mail")
                .withArgs(number)
                .withReceivers(receivers)
                .withAcknowledge())
        .join();
  }

  @Test
  void aRuleChoosesThePartitionAndTheEncoding() {
    router.load(
        """
        {"id": "places", "subscriptions": [{"match": {"realm": "realm1", "topic": "com.place"},
          "action": {"topic": "places", "value": "{{event.args}}",
            "options": {"partition": "{{event.kwargs.shard}}", "encoding": "cbor"}}}]}
        """);

    router.publish("com.place", List.of(7L), Map.of("shard", 3L));

    ConsumerRecord<byte[], byte[]> record = kafka.read("places", 1).getFirst();
    assertThat(record.partition()).isEqualTo(3);
    assertThat(record.value()).containsExactly(0x81, 0x07);
  }

  @Test
  @Execution(CONCURRENT)
  void aPartitionThatIsNotThereHoldsUpNoOthers() {
    router.load(
        """
        {"id": "shards", "subscriptions": [{"match": {"realm": "realm1", "topic": "com.shard"},
          "action": {"topic": "shards",
            "options": {"partition": "{{event.kwargs.shard}}", "acknowledge": true}}}]}
        """);
    router.publish("com.shard", List.of(), Map.of("shard", 3L));

    assertThatThrownBy(() -> router.publish("com.shard", List.of(), Map.of("shard", 4L)))
        .hasMessageContaining("there are only 4 partitions in the Kafka topic shards");
    router.publish("com.shard", List.of(), Map.of("shard", 0L));

    assertThat(kafka.read("shards", 2)).hasSize(2);
  }

  @Test
  void aRuleWithoutValueWritesTheArgumentsAsTheyAre() {
    router.load(outgoing("plain", "com.plain", "plain"));

    router.publish("com.plain", List.of(1L, "two"), Map.of("k", true));

    assertThat(new String(kafka.read("plain", 1).getFirst().value(), UTF_8))
        .isEqualTo("{\"args\":[1,\"two\"],\"kwargs\":{\"k\":true}}");
  }

  @Test
  void aPublisherWhoAsksIsAnsweredWhenKafkaHasTheRecord() {
    router.load(
        outgoing("sure", "com.sure", "sure")
            .replace("\"action\": {", "\"action\": {\"options\": {\"acknowledge\": true}, "));
    List<String> answers = Collections.synchronizedList(new ArrayList<>());

    Taken taken =
        router
            .outlet()
            .take(event("com.sure", 1, true), failure -> answers.add(String.valueOf(failure)));

    assertThat(taken).isEqualTo(Taken.LATER);
    await().atMost(SOON).until(() -> answers.equals(List.of("null")));
    assertThat(kafka.read("sure", 1)).hasSize(1);
  }

  @Test
  @Execution(CONCURRENT)
  void recordsBecomeEventsInTheOrderOfTheirKeys() {
    router.load(
        """
        {"id": "prices", "consumers": [{"topics": ["prices"], "start": "earliest",
          "action": {"type": "wamp_publish", "realm": "realm1",
            "topic": "\\"com.price.{{record.key}}\\""}}]}
        """);

    for (int i = 0; i < 200; i++) {
      kafka.write(new ProducerRecord<>("prices", ("k" + i % 3).getBytes(UTF_8), json(i)));
    }

    await().atMost(SOON).until(() -> router.events().size() >= 200);
    for (int key = 0; key < 3; key++) {
      int remainder = key;
      assertThat(router.eventsOf("com.price.k" + key))
          .isEqualTo(
              IntStream.range(0, 200)
                  .filter(i -> i % 3 == remainder)
                  .mapToObj(i -> (long) i)
                  .toList());
    }
  }

  @Test
  @Execution(CONCURRENT)
  void recordsOfAbortedTransactionsMakeNoEvents() {
    kafka.writeInTransaction(new ProducerRecord<>("ledger", 0, null, json(1)), false);
    kafka.writeInTransaction(new ProducerRecord<>("ledger", 0, null, json(2)), true);

    router.load(
        """
        {"id": "ledger", "consumers": [{"topics": ["ledger"], "start": "earliest",
          "action": {"realm": "realm1", "topic": "com.ledger"}}]}
        """);

    await().atMost(SOON).until(() -> router.eventsOf("com.ledger").contains(2L));
    assertThat(router.eventsOf("com.ledger")).containsExactly(2L);
  }

  @Test
  void headersAndKeysOfRecordsBecomeArgumentsAndOptions() {
    router.load(
        """
        {"id": "mail", "consumers": [{"topics": ["mail"], "start": "earliest",
          "encoding": "msgpack",
          "action": {"realm": "realm1", "topic": "com.mail",
            "args": ["{{record.headers.from}}", "{{record.value.text}}"],
            "options": {"exclude_authrole": "{{record.headers.not}}"}}}]}
        """);

    byte[] text = {(byte) 0x81, (byte) 0xA4, 't', 'e', 'x', 't', (byte) 0xA2, 'h', 'i'};
    for (String excluded : List.of("anonymous", "nobody")) {
      ProducerRecord<byte[], byte[]> mail = new ProducerRecord<>("mail", 0, null, text);
      mail.headers().add("from", ("all but " + excluded).getBytes(UTF_8));
      mail.headers().add("not", excluded.getBytes(UTF_8));
      kafka.write(mail);
    }

    await().atMost(SOON).until(() -> !router.events().isEmpty());
    assertThat(router.events())
        .containsExactly(new Heard("com.mail", List.of("all but nobody", "hi")));
  }

  @Test
  void aTraceGoesToKafkaAndBack() throws InterruptedException {
    String trace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    router.load(
        """
        {"id": "trip",
         "subscriptions": [{"match": {"realm": "realm1", "topic": "com.leaving"},
           "action": {"type": "produce", "topic": "trip"}}],
         "consumers": [{"topics": ["trip"], "start": "earliest",
           "action": {"realm": "realm1", "topic": "com.back"}}]}
        """);
    BlockingQueue<Object> heard = new LinkedBlockingQueue<>();
    router.client().subscribe("com.back", event -> heard.add(event.details().attributes())).join();

    router
        .client()
        .publish(PublishRequest.to("com.leaving").withAttributes(Map.of("_traceparent", trace)))
        .join();

    assertThat(heard.poll(SOON.toSeconds(), TimeUnit.SECONDS))
        .asString()
        .contains("_traceparent=" + trace);
  }

  @Test
  @Execution(CONCURRENT)
  void aPausedDocumentReadsNothingAndGoesOnWhereItWas() throws Exception {
    router.load(
        """
        {"id": "tea", "consumers": [{"topics": ["tea"], "start": "earliest",
          "action": {"realm": "realm1", "topic": "com.tea"}}]}
        """);
    kafka.write(new ProducerRecord<>("tea", 0, null, json(1)));
    await().atMost(SOON).until(() -> router.eventsOf("com.tea").equals(List.of(1L)));

    router.setPaused("tea", true);
    await().atMost(SOON).until(() -> state("tea").equals("paused"));
    kafka.write(new ProducerRecord<>("tea", 0, null, json(2)));
    await().atMost(SOON).until(() -> router.measured("lag") == 1);
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.address()))) {
      // Kafka forgets the places of a group without members.
      assertThat(
              admin
                  .describeConsumerGroups(List.of("starling-tea"))
                  .describedGroups()
                  .get("starling-tea")
                  .get()
                  .members())
          .hasSize(1);
    }
    assertThat(router.eventsOf("com.tea")).containsExactly(1L);
    router.setPaused("tea", false);
    kafka.write(new ProducerRecord<>("tea", 0, null, json(3)));

    await().atMost(SOON).until(() -> router.eventsOf("com.tea").equals(List.of(1L, 2L, 3L)));
  }

  @Test
  void aRecordWaitsForMemoryWhileEventsStillGoOut() throws Exception {
    router.load(
        """
        {"id": "tight", "consumers": [{"topics": ["tight-in"], "start": "earliest",
          "action": {"realm": "realm1", "topic": "com.tight", "args": ["{{record.value.a}}"]}}],
         "subscriptions": [{"match": {"realm": "realm1", "topic": "com.tight.out"},
          "action": {"topic": "tight-out", "value": "{{event.args}}"}}]}
        """);
    Reservation all = router.budget.account(Uri.of("realm1"), MemoryHolder.CONSUMERS).open();
    all.resize(router.budget.size());

    kafka.write(new ProducerRecord<>("tight-in", 0, null, "{\"a\": 1}".getBytes(UTF_8)));
    await().atMost(SOON).until(() -> router.budget.refusals(MemoryHolder.BRIDGES) > 1);
    router.publish("com.tight.out", List.of(7), Map.of());
    await().atMost(SOON).until(() -> router.measured("sent") == 1);
    assertThat(router.eventsOf("com.tight")).isEmpty();
    all.close();

    await().atMost(SOON).until(() -> router.eventsOf("com.tight").equals(List.of(1L)));
    await().atMost(SOON).until(() -> router.budget.used() == 0);
  }

  /** New groups would begin at the end here, and this one has begun. */
  @Test
  @Execution(CONCURRENT)
  void whatKafkaHasDeletedIsSkippedAndNothingElse() throws Exception {
    kafka.write(new ProducerRecord<>("short", 0, null, json(0)));
    router.load(
        """
        {"id": "short", "consumers": [{"topics": ["short"],
          "action": {"realm": "realm1", "topic": "com.short"}}]}
        """);
    await().atMost(SOON).until(() -> router.partitions("short") == 4);
    kafka.write(new ProducerRecord<>("short", 0, null, json(1)));
    await().atMost(SOON).until(() -> router.eventsOf("com.short").contains(1L));
    router.setPaused("short", true);
    await().atMost(SOON).until(() -> state("short").equals("paused"));
    for (int i = 2; i < 6; i++) {
      kafka.write(new ProducerRecord<>("short", 0, null, json(i)));
    }

    try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.address()))) {
      RecordsToDelete first = RecordsToDelete.beforeOffset(4);
      admin.deleteRecords(Map.of(new TopicPartition("short", 0), first)).all().get();
    }
    router.setPaused("short", false);

    await().atMost(SOON).until(() -> router.eventsOf("com.short").contains(5L));
    // A fetch that was sent before the pause may have got records before they were deleted.
    assertThat(router.eventsOf("com.short"))
        .isIn(List.of(1L, 4L, 5L), List.of(1L, 2L, 4L, 5L), List.of(1L, 2L, 3L, 4L, 5L));
    assertThat(router.lost("short").getOrDefault("expired", 0L))
        .isEqualTo(5 - router.eventsOf("com.short").size());
  }

  /** The node may not make it, so its first records are there before its reader knows of it. */
  @Test
  void aTopicThatComesLaterIsReadFromItsFirstRecord() {
    try (BridgedRouter patient =
        new BridgedRouter(
            Map.of(
                "bootstrap.servers",
                broker.address(),
                "metadata.max.age.ms",
                "500",
                "allow.auto.create.topics",
                "false"))) {
      patient.load(
          """
          {"id": "awaited", "consumers": [{"topics": ["awaited"],
            "action": {"realm": "realm1", "topic": "com.awaited"}}]}
          """);
      await()
          .atMost(SOON)
          .until(() -> patient.consumers("awaited").toString().contains("waiting for partitions"));

      kafka.write(new ProducerRecord<>("awaited", 0, null, json(1)));

      await().atMost(SOON).until(() -> patient.eventsOf("com.awaited").equals(List.of(1L)));
    }
  }

  /** Another group would begin at its end as well. */
  @Test
  @Execution(CONCURRENT)
  void aPartitionThatWasAddedLaterIsReadFromItsFirstRecord() throws Exception {
    kafka.write(new ProducerRecord<>("grows", 0, null, json(0)));
    router.load(
        """
        {"id": "grows", "consumers": [{"topics": ["grows"],
          "action": {"realm": "realm1", "topic": "com.grows"}}]}
        """);
    await().atMost(SOON).until(() -> router.partitions("grows") == 4);
    router.setPaused("grows", true);
    await().atMost(SOON).until(() -> state("grows").equals("paused"));

    try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.address()))) {
      admin.createPartitions(Map.of("grows", NewPartitions.increaseTo(5))).all().get();
    }
    kafka.write(new ProducerRecord<>("grows", 4, null, json(1)));
    router.setPaused("grows", false);

    await().atMost(SOON).until(() -> router.eventsOf("com.grows").equals(List.of(1L)));
  }

  /** The records take more than the queue of a session and the buffers of a connection. */
  @Test
  @Execution(CONCURRENT)
  @LongTier
  void aSubscriberWhoReadsSlowlyGetsAllRecordsInOrder() {
    router.load(
        """
        {"id": "feed", "consumers": [{"topics": ["feed"], "start": "earliest", "encoding": "text",
          "action": {"realm": "realm1", "topic": "com.feed"}}]}
        """);
    String filling = "x".repeat(100_000);
    try (SlowSubscriber slow = router.subscribeSlowly("com.feed")) {
      for (int i = 0; i < 250; i++) {
        kafka.write(new ProducerRecord<>("feed", 0, null, (i + filling).getBytes(UTF_8)));
      }
      await().atMost(SOON).until(() -> router.measured("held.up") > 0);

      for (int i = 0; i < 250; i++) {
        assertThat(slow.next()).isEqualTo(i + filling);
      }
    }
  }

  @Test
  void aRecordThatCannotBeReadBecomesADeadLetterWithTheReason() {
    router.load(
        """
        {"id": "strict", "consumers": [{"topics": ["mixed"], "start": "earliest",
          "dead_letter_topic": "mixed.dead",
          "action": {"realm": "realm1", "topic": "com.mixed"}}]}
        """);

    kafka.write(new ProducerRecord<>("mixed", 0, null, "{no".getBytes(UTF_8)));
    kafka.write(new ProducerRecord<>("mixed", 0, null, json(2)));

    ConsumerRecord<byte[], byte[]> letter = kafka.read("mixed.dead", 1).getFirst();
    assertThat(new String(letter.value(), UTF_8)).isEqualTo("{no");
    assertThat(new String(letter.headers().lastHeader("starling.reason").value(), UTF_8))
        .startsWith("json");
    assertThat(new String(letter.headers().lastHeader("starling.source").value(), UTF_8))
        .isEqualTo("mixed-0@0");
    await().atMost(SOON).until(() -> router.eventsOf("com.mixed").equals(List.of(2L)));
  }

  @Test
  void aDeadLetterThatIsTooLargeGoesWithoutItsValue() throws Exception {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.address()))) {
      NewTopic dead =
          new NewTopic("large.dead", 1, (short) 1).configs(Map.of("max.message.bytes", "1000"));
      admin.createTopics(List.of(dead)).all().get();
    }
    byte[] large = ("{no" + "x".repeat(2_000)).getBytes(UTF_8);
    kafka.write(new ProducerRecord<>("large", 0, "key".getBytes(UTF_8), large));
    kafka.write(new ProducerRecord<>("large", 0, large, large));
    kafka.write(new ProducerRecord<>("large", 0, null, json(2)));
    router.load(
        """
        {"id": "large", "consumers": [{"topics": ["large"], "start": "earliest",
          "dead_letter_topic": "large.dead",
          "action": {"realm": "realm1", "topic": "com.large"}}]}
        """);

    await().atMost(SOON).until(() -> router.eventsOf("com.large").equals(List.of(2L)));
    List<ConsumerRecord<byte[], byte[]>> letters = kafka.read("large.dead", 2);
    assertThat(letters).extracting(letter -> letter.value().length).containsExactly(0, 0);
    assertThat(letters.getFirst().key()).asString(UTF_8).isEqualTo("key");
    assertThat(letters.getLast().key()).isNull();
    assertThat(letters)
        .extracting(
            letter -> new String(letter.headers().lastHeader("starling.value_size").value(), UTF_8))
        .containsExactly("2003", "2003");
  }

  @Test
  @Execution(CONCURRENT)
  void aDeadLetterThatKafkaDoesNotTakeHoldsUpItsPartitionAlone() throws Exception {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.address()))) {
      Map<String, String> refusesAll = Map.of("max.message.bytes", "1");
      NewTopic dead = new NewTopic("held.dead", 1, (short) 1).configs(refusesAll);
      admin.createTopics(List.of(dead)).all().get();
      kafka.write(new ProducerRecord<>("held", 0, null, json(1)));
      kafka.write(new ProducerRecord<>("held", 0, null, "{no".getBytes(UTF_8)));
      router.load(
          """
          {"id": "held", "consumers": [{"topics": ["held"], "start": "earliest",
            "dead_letter_topic": "held.dead",
            "action": {"realm": "realm1", "topic": "com.held"}}]}
          """);
      await().atMost(SOON).until(() -> state("held").startsWith("dead letters cannot be written"));
      assertThat(router.wrong("kafka_blocked")).containsOnlyKeys("held");

      kafka.write(new ProducerRecord<>("held", 0, null, json(2)));
      kafka.write(new ProducerRecord<>("held", 1, null, json(3)));
      await().atMost(SOON).until(() -> router.eventsOf("com.held").equals(List.of(1L, 3L)));
      ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "held.dead");
      AlterConfigOp takesAll =
          new AlterConfigOp(
              new ConfigEntry("max.message.bytes", "10000"), AlterConfigOp.OpType.SET);
      admin.incrementalAlterConfigs(Map.of(topic, List.of(takesAll))).all().get();
    }

    await().atMost(SOON).until(() -> router.eventsOf("com.held").equals(List.of(1L, 3L, 2L)));
    assertThat(kafka.read("held.dead", 1)).hasSize(1);
  }

  @Test
  @Execution(CONCURRENT)
  void aRecordThatViolatesItsContractBlocksItsPartitionUntilItCanBeADeadLetter() {
    String rules =
        """
        {"id": "typed", "consumers": [{"topics": ["typed"], "start": "earliest",
          "action": {"realm": "realm1", "topic": "com.typed", "args": ["{{record.value}}"]}}]}
        """;
    router.contract.enforce();
    for (String value : List.of("1", "\"two\"", "{no", "3")) {
      kafka.write(new ProducerRecord<>("typed", 0, null, value.getBytes(UTF_8)));
    }
    router.load(rules);

    await().atMost(SOON).until(() -> router.contract.violations() >= 3);
    await().atMost(SOON).until(() -> router.eventsOf("com.typed").contains(1L));
    assertThat(router.wrong("kafka_blocked").get("typed")).contains("typed-0@1");
    assertThat(router.bridge().statuses().getFirst().state()).isEqualTo(Status.State.BLOCKED);
    assertThat(router.eventsOf("com.typed")).containsExactly(1L);
    assertThat(router.measured("unreadable")).as("retries count nothing twice").isLessThan(2);

    router.load(rules.replace("\"start\"", "\"dead_letter_topic\": \"typed.dead\", \"start\""));

    assertThat(kafka.read("typed.dead", 2))
        .extracting(letter -> new String(letter.value(), UTF_8))
        .contains("\"two\"", "{no");
    await().atMost(SOON).until(() -> router.eventsOf("com.typed").contains(3L));
    assertThat(router.wrong("kafka_blocked")).isEmpty();
  }

  @Test
  @Execution(CONCURRENT)
  void markersOfTransactionsDoNotMoveThePositionPastABlockedRecord() {
    String rules =
        """
        {"id": "marks", "consumers": [{"topics": ["marks"], "start": "earliest",
          "action": {"realm": "realm1", "topic": "com.marks", "args": ["{{record.value}}"]}}]}
        """;
    router.contract.enforce();
    for (String value : List.of("1", "\"two\"", "3")) {
      kafka.writeInTransaction(new ProducerRecord<>("marks", 0, null, value.getBytes(UTF_8)), true);
    }
    router.load(rules);
    await().atMost(SOON).until(() -> router.contract.violations() > 0);
    kafka.writeInTransaction(new ProducerRecord<>("marks", 0, null, json(4)), false);
    int retries = router.contract.violations();
    await().atMost(SOON).until(() -> router.contract.violations() >= retries + 2);

    router.load(rules.replace("\"start\"", "\"dead_letter_topic\": \"marks.dead\", \"start\""));

    assertThat(kafka.read("marks.dead", 1).getFirst().value()).asString(UTF_8).isEqualTo("\"two\"");
    await().atMost(SOON).until(() -> router.eventsOf("com.marks").contains(3L));
    assertThat(router.eventsOf("com.marks")).containsOnly(1L, 3L);
  }

  private String state(String document) {
    return router.consumers(document).stream()
        .map(consumer -> String.valueOf(consumer.get("state")))
        .collect(Collectors.joining());
  }

  @Test
  void whatCameFromKafkaDoesNotGoBack() {
    router.load(
        """
        {"id": "loop", "subscriptions": [{
            "match": {"realm": "realm1", "topic": "com.loop"}, "action": {"topic": "loop"}}],
          "consumers": [{"topics": ["loop"], "start": "earliest",
            "action": {"realm": "realm1", "topic": "com.loop"}}]}
        """);

    router.publish("com.loop", List.of(1L), Map.of());
    await().atMost(SOON).until(() -> router.eventsOf("com.loop").size() == 2);
    router.publish("com.loop", List.of("end"), Map.of());

    await().atMost(SOON).until(() -> router.eventsOf("com.loop").size() == 4);
    assertThat(kafka.read("loop", 2)).hasSize(2);
  }

  @Test
  void aProcedureWritesWhereARuleLetsTheRealm() {
    router.load(
        """
        {"id": "audit", "producers": [{"realm": "realm1", "topics": ["audit"]}]}
        """);

    Map<String, Object> first =
        router
            .bridge()
            .produce(Uri.of("realm1"), Map.of("topic", "audit", "partition", 2L, "value", 1L));

    assertThat(first).isEqualTo(Map.of("topic", "audit", "partition", 2L, "offset", 0L));
    assertThatThrownBy(
            () -> router.bridge().produce(Uri.of("realm1"), Map.of("topic", "other", "value", 1L)))
        .hasMessageContaining("no rule lets this realm write");
  }

  static String outgoing(String id, String topic, String to) {
    return """
    {"id": "%s", "subscriptions": [{"match": {"realm": "realm1", "topic": "%s"},
      "action": {"topic": "%s"}}]}
    """
        .formatted(id, topic, to);
  }

  private static Outlet.Outgoing event(String topic, int argument, boolean isAcknowledged) {
    return BridgedRouter.event(topic, List.of((long) argument), Map.of(), isAcknowledged);
  }

  private static byte[] json(int number) {
    return Integer.toString(number).getBytes(UTF_8);
  }
}
