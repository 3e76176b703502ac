package io.starling.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.MemorySecrets;
import io.starling.security.token.SecretStore;
import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A group's offsets no longer match its topic. The rules have the default {@code start: latest}.
 */
@FullTier
@Execution(CONCURRENT)
class RecreatedTopicTest {

  private static final Duration SOON = Duration.ofMinutes(1);

  private final TestBroker broker = TestBroker.shared();
  private final Admin admin = Admin.create(Map.of("bootstrap.servers", broker.address()));
  private final SecretStore store = new MemorySecrets(new SecurityDirectory());

  @AfterEach
  void close() {
    admin.close();
  }

  @ParameterizedTest
  @CsvSource({
    "shorter, classic, 2, 7, true",
    "longer, classic, 2, 20, true",
    "narrower, classic, 1, 20, false",
    "newer, consumer, 2, 20, true"
  })
  void aRecreatedTopicIsReadFromItsFirstRecord(
      String topic, String protocol, int partitions, int end, boolean pauses) throws Exception {
    create(topic, 2);
    try (BridgedRouter router = reading(topic, protocol)) {
      readFive(router, topic);
      if (pauses) {
        router.setPaused(topic, true);
        await().atMost(SOON).until(() -> router.consumers(topic).toString().contains("paused"));
      }

      recreate(topic, partitions);
      write(topic, 5, end);
      router.setPaused(topic, false);

      expect(router, 0, end);
    }
  }

  @Test
  void anOffsetOfTheOldTopicThatWasCommittedLateIsIgnored() throws Exception {
    create("late-commit", 1);
    try (BridgedRouter router = reading("late-commit", "classic")) {
      readFive(router, "late-commit");
    }
    Map<TopicPartition, OffsetAndMetadata> old = offsets("late-commit");
    recreate("late-commit", 1);
    write("late-commit", 5, 20);
    admin.alterConsumerGroupOffsets("starling-late-commit", old).all().get();

    try (BridgedRouter router = reading("late-commit", "classic")) {
      expect(router, 5, 20);
    }
  }

  @Test
  void aTopicThatIsRecreatedWhileTheNodeIsDownIsReadFromItsFirstRecord() throws Exception {
    create("offline", 1);
    try (BridgedRouter router = reading("offline", "classic")) {
      readFive(router, "offline");
    }
    recreate("offline", 1);
    await().atMost(SOON).until(() -> offsets("offline").isEmpty());
    write("offline", 5, 20);

    try (BridgedRouter router = reading("offline", "classic")) {
      expect(router, 5, 20);
    }
  }

  @Test
  void aGroupWhoseOffsetsHaveExpiredSkipsNoRecord() throws Exception {
    create("forgotten", 1);
    try (BridgedRouter router = reading("forgotten", "classic")) {
      readFive(router, "forgotten");
    }
    write("forgotten", 5, 10);
    admin.deleteConsumerGroups(List.of("starling-forgotten")).all().get();

    try (BridgedRouter router = reading("forgotten", "classic")) {
      expect(router, 0, 10);
    }
  }

  @Test
  void aTopicThatIsFirstCreatedWhileTheNodeIsDownIsReadFromItsFirstRecord() throws Exception {
    try (BridgedRouter router = reading("created-offline", "classic")) {
      await()
          .atMost(SOON)
          .until(() -> router.wrong("kafka_blocked").toString().contains("no topic"));
    }
    create("created-offline", 1);
    write("created-offline", 0, 5);

    try (BridgedRouter router = reading("created-offline", "classic")) {
      expect(router, 0, 5);
    }
  }

  @Test
  void aNewRuleInheritsNothingFromADeletedOne() throws Exception {
    create("reused", 1);
    try (BridgedRouter router = reading("reused", "classic")) {
      readFive(router, "reused");
      router.delete("reused");
    }
    recreate("reused", 1);
    await().atMost(SOON).until(() -> offsets("reused").isEmpty());
    write("reused", 5, 20);

    expectOnlyNewRecords("reused");
  }

  private void expectOnlyNewRecords(String topic) {
    try (BridgedRouter router = reading(topic, "classic")) {
      await().atMost(SOON).until(() -> !offsets(topic).isEmpty());
      write(topic, 100, 101);
      expect(router, 100, 101);
    }
  }

  @Test
  void expiredRecordsAreCountedOnce() throws Exception {
    TopicPartition partition = new TopicPartition("expiring", 0);
    create("expiring", 1);
    write("expiring", 0, 9);
    admin
        .alterConsumerGroupOffsets("starling-expiring", Map.of(partition, new OffsetAndMetadata(2)))
        .all()
        .get();
    admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(9))).all().get();

    try (BridgedRouter router = reading("expiring", "classic")) {
      await().atMost(SOON).until(() -> offsets("expiring").get(partition).offset() == 9);
      assertThat(router.lost("expiring")).isEqualTo(Map.of("expired", 7L));
    }
  }

  @ParameterizedTest
  @CsvSource({"committed, classic, true", "aborted, classic, false", "marked, consumer, true"})
  void deletedMarkersOfTransactionsAreNoLoss(String topic, String protocol, boolean commitsLast)
      throws Exception {
    TopicPartition partition = new TopicPartition(topic, 0);
    create(topic, 1);
    try (BridgedRouter router = reading(topic, protocol);
        OtherSide kafka = new OtherSide(broker.address())) {
      await().atMost(SOON).until(() -> !offsets(topic).isEmpty());
      kafka.writeInTransaction(new ProducerRecord<>(topic, "0".getBytes(UTF_8)), true);
      kafka.writeInTransaction(new ProducerRecord<>(topic, "1".getBytes(UTF_8)), commitsLast);
      expect(router, 0, commitsLast ? 2 : 1);
      await() // Each transaction has a record and a marker.
          .atMost(SOON)
          .untilAsserted(() -> assertThat(offsets(topic).get(partition).offset()).isEqualTo(4));
    }
    admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(4))).all().get();
    write(topic, 2, 3);

    try (BridgedRouter router = reading(topic, protocol)) {
      expect(router, 2, 3);
      assertThat(router.lost(topic)).isEmpty();
    }
  }

  private BridgedRouter reading(String topic, String protocol) {
    BridgedRouter router =
        new BridgedRouter(
            Map.of(
                "bootstrap.servers",
                broker.address(),
                "group.protocol",
                protocol,
                "allow.auto.create.topics",
                "false"),
            store);
    router.load(
        "{id: %1$s, consumers: [{topics: [%1$s], action: {realm: realm1, topic: com.in}}]}"
            .formatted(topic));
    return router;
  }

  private void readFive(BridgedRouter router, String topic) {
    await().atMost(SOON).until(() -> !offsets(topic).isEmpty());
    write(topic, 0, 5);
    await()
        .atMost(SOON)
        .until(() -> offsets(topic).get(new TopicPartition(topic, 0)).offset() == 5);
    expect(router, 0, 5);
  }

  private static void expect(BridgedRouter router, long from, long end) {
    await().atMost(SOON).until(() -> router.eventsOf("com.in").contains(end - 1));
    assertThat(router.eventsOf("com.in")).isEqualTo(LongStream.range(from, end).boxed().toList());
  }

  private Map<TopicPartition, OffsetAndMetadata> offsets(String topic) throws Exception {
    return admin
        .listConsumerGroupOffsets("starling-" + topic)
        .partitionsToOffsetAndMetadata()
        .get();
  }

  private void write(String topic, long from, long end) {
    broker.write(topic, LongStream.range(from, end).mapToObj(Long::toString));
  }

  private void create(String topic, int partitions) throws Exception {
    admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1))).all().get();
    await().atMost(SOON).until(() -> admin.listTopics().names().get().contains(topic));
  }

  private void recreate(String topic, int partitions) throws Exception {
    admin.deleteTopics(List.of(topic)).all().get();
    await().atMost(SOON).until(() -> !admin.listTopics().names().get().contains(topic));
    create(topic, partitions);
  }
}
