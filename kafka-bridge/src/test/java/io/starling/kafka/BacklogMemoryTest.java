package io.starling.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.router.port.MemoryHolder;
import io.starling.router.port.Reservation;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node reads from Kafka stays within its memory. */
@FullTier
class BacklogMemoryTest {

  private static final Duration SOON = Duration.ofMinutes(1);
  private static final long BUDGET = 16 << 20;
  private static final int PARTITIONS = 12;
  private static final int RECORDS = 15;
  private static final String RULE =
      """
      {id: %1$s, consumers: [{topics: [%1$s], start: earliest, action: {realm: realm1,
        topic: '"com.p{{record.partition}}"', args: ['{{record.value.n}}']}}]}
      """;

  private static final Map<String, Long> POLLED_BY_TOPIC = new ConcurrentHashMap<>();
  private static final Map<String, Long> FETCH_SIZE_BY_GROUP = new ConcurrentHashMap<>();

  /** Sees the settings and the records of the bridge's consumers. */
  public static final class Observer implements ConsumerInterceptor<byte[], byte[]> {
    @Override
    public void configure(Map<String, ?> settings) {
      Object size = settings.get("fetch.max.bytes");
      FETCH_SIZE_BY_GROUP.put(
          String.valueOf(settings.get("group.id")),
          size == null ? 50 << 20 : Long.parseLong(size.toString()));
    }

    @Override
    public ConsumerRecords<byte[], byte[]> onConsume(ConsumerRecords<byte[], byte[]> records) {
      records.forEach(it -> POLLED_BY_TOPIC.merge(it.topic(), (long) it.value().length, Long::sum));
      return records;
    }

    @Override
    public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {}

    @Override
    public void close() {}
  }

  private final String address = TestBroker.shared().address();

  private BridgedRouter router(String protocol) {
    return new BridgedRouter(
        Map.of(
            "bootstrap.servers", address,
            "group.protocol", protocol,
            "interceptor.classes", Observer.class.getName()),
        BUDGET);
  }

  @ParameterizedTest
  @ValueSource(strings = {"classic", "consumer"})
  void aCompressedBacklogIsReadOnlyAsFastAsItIsRouted(String protocol) throws Exception {
    String topic = "backlog-" + protocol;
    writeBacklog(topic);
    try (BridgedRouter router = router(protocol)) {
      try (Reservation all =
          router.budget.account(Uri.of("realm1"), MemoryHolder.CONSUMERS).open()) {
        all.resize(BUDGET);
        router.load(RULE.formatted(topic));

        // Each poll is followed by one refusal for each waiting partition.
        await().atMost(SOON).until(() -> router.budget.refusals(MemoryHolder.BRIDGES) > 80);
        assertThat(POLLED_BY_TOPIC.get(topic)).isLessThan(BUDGET / 2);
      }

      await().atMost(SOON).until(() -> router.events().size() >= PARTITIONS * RECORDS);
      for (int partition = 0; partition < PARTITIONS; partition++) {
        assertThat(router.eventsOf("com.p" + partition))
            .isEqualTo(LongStream.range(0, RECORDS).boxed().toList());
      }
    }
  }

  @Test
  void aRunningRuleMakesRoomForLaterRules() {
    try (BridgedRouter router = router("classic")) {
      router.load(RULE.formatted("early"));
      await().atMost(SOON).until(() -> router.partitions("early") > 0);
      long alone = FETCH_SIZE_BY_GROUP.get("starling-early");
      assertThat(alone).isLessThan(BUDGET / 4);

      router.load(RULE.formatted("later1"));
      router.load(RULE.formatted("later2"));

      await().atMost(SOON).until(() -> FETCH_SIZE_BY_GROUP.get("starling-early") <= alone / 3);
    }
  }

  @Test
  void anOversizedRecordIsSetAsideWithoutItsValue() throws Exception {
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers", address, "compression.type", "lz4", "max.request.size", 9 << 20);
    try (KafkaProducer<byte[], byte[]> producer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      for (String value : List.of("1", "2" + " ".repeat(4 << 20), "3")) {
        producer.send(new ProducerRecord<>("oversized", 0, null, value.getBytes(UTF_8))).get();
      }
    }
    try (BridgedRouter router = new BridgedRouter(Map.of("bootstrap.servers", address), BUDGET);
        OtherSide other = new OtherSide(address)) {
      router.load(
          """
          {id: oversized, consumers: [{topics: [oversized], start: earliest,
            dead_letter_topic: oversized-letters, action: {realm: realm1, topic: com.large}}]}
          """);

      await().until(() -> router.eventsOf("com.large").size() >= 2);
      assertThat(router.eventsOf("com.large")).isEqualTo(List.of(1L, 3L));

      assertThat(router.measured("unreadable")).isEqualTo(1);
      assertThat(other.read("oversized-letters", 1).getFirst().headers())
          .extracting(it -> new String(it.value(), UTF_8))
          .contains(
              "4194305", "oversized-0@1", "a record of 4194305 bytes exceeds limits.message-size");
    }
  }

  private void writeBacklog(String topic) throws Exception {
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers",
            address,
            "compression.type",
            "lz4",
            "max.in.flight.requests.per.connection",
            1);
    try (Admin admin = Admin.create(settings);
        KafkaProducer<byte[], byte[]> producer =
            new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      admin.createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) 1))).all().get();
      for (int i = 0; i < PARTITIONS * RECORDS; i++) {
        String value = "{\"n\": " + i / PARTITIONS + ", \"x\": \"" + "x".repeat(100_000) + "\"}";
        var _ =
            producer.send(new ProducerRecord<>(topic, i % PARTITIONS, null, value.getBytes(UTF_8)));
      }
    }
  }
}
