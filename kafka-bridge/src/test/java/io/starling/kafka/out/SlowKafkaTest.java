package io.starling.kafka.out;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.documents.expression.Expression.Constant;
import io.starling.kafka.link.Connection;
import io.starling.kafka.link.TestConnections;
import io.starling.kafka.link.Traffic;
import io.starling.kafka.rule.OutgoingRule;
import io.starling.kafka.rule.RecordTemplate;
import io.starling.kafka.spool.Spool;
import io.starling.router.port.Outlet;
import io.starling.router.port.Outlet.Failure;
import io.starling.router.port.Told;
import io.starling.router.port.Tracer;
import io.starling.store.log.JournalKeys;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Publishers that wait while Kafka takes records, but confirms them only when the test says. */
class SlowKafkaTest {

  private static final Uri REALM = Uri.of("realm1");
  private static final Uri TOPIC = Uri.of("com.log");
  private static final OutgoingRule DEFAULT = rule(false, Duration.ofSeconds(10));

  private final MockProducer<byte[], byte[]> producer =
      new MockProducer<>(false, null, new ByteArraySerializer(), new ByteArraySerializer());

  /** The writer's thread blocks until this is complete, as it does while it waits for metadata. */
  private final CompletableFuture<Producer<byte[], byte[]>> connected = new CompletableFuture<>();

  private final Connection connection = TestConnections.of("default", "node1", Map.of());
  private final List<String> losses = new CopyOnWriteArrayList<>();
  private final Traffic traffic = new Traffic((cause, _) -> losses.add(cause.label()));
  @TempDir private Path directory;
  private Spool spool;
  private Writer writer;

  private static OutgoingRule rule(boolean isConfirmed, Duration patience) {
    return rule("rules", isConfirmed, patience);
  }

  private static OutgoingRule rule(String document, boolean isConfirmed, Duration patience) {
    var record =
        new RecordTemplate(new Constant("log"), null, null, Map.of(), null, SerializerFormat.JSON);
    return new OutgoingRule(
        document,
        "default",
        REALM,
        MatchPolicy.EXACT,
        TOPIC,
        record,
        isConfirmed,
        patience,
        null,
        false);
  }

  private void open(long spoolBytes, boolean dropsOldest) throws IOException {
    spool = Spool.open(directory.resolve("spool"), spoolBytes, JournalKeys.NONE);
    RecordMaker records = new RecordMaker("node1", Tracer.NONE, connection.budget());
    writer =
        new Writer(
            connection, connected::join, records, _ -> traffic, spool, dropsOldest, () -> false);
  }

  @AfterEach
  void close() {
    connected.complete(producer);
    writer.end();
    writer.keepMissing();
    assertThat(losses).isEmpty();
  }

  private CompletableFuture<@Nullable Failure> publish(OutgoingRule rule, String value) {
    return publish(rule, value, Told.NOTHING);
  }

  private CompletableFuture<@Nullable Failure> publish(OutgoingRule rule, String value, Told told) {
    var event = new Outlet.Outgoing(REALM, TOPIC, 1, 1, Payload.of(value), told, true);
    KafkaReceipt receipt = new KafkaReceipt(rule, event);
    assertThat(writer.admits(rule)).isTrue();
    writer.add(
        new Waiting(
            rule, event, EventMemory.reserve(connection.budget(), event, 1, 0), 0, receipt));
    return receipt.outcome();
  }

  private void confirm(int records) {
    await().until(() -> producer.history().size() == records);
    producer.flush();
  }

  private List<String> sent() {
    return producer.history().stream()
        .map(it -> new String(it.value(), UTF_8).split("\"")[3])
        .toList();
  }

  @Test
  void recordsInTheProducerAreSpooledBeforeTheirAnswerAndSentOnce() throws IOException {
    open(1 << 20, false);
    connected.complete(producer);

    assertThat(publish(DEFAULT, "a").join()).isNull();
    assertThat(publish(DEFAULT, "b").join()).isNull();
    assertThat(spool.size()).isEqualTo(2);

    confirm(2);
    await().until(() -> spool.bytes() == 0 && writer.unconfirmed() == 0);
    assertThat(sent()).containsExactly("a", "b");
  }

  @Test
  void aBlockedProducerHoldsUpOnlyThoseThatAskForKafkaAndKeepsTheOrder() throws IOException {
    open(1 << 20, false);
    var first = publish(DEFAULT, "a");
    var confirmed = publish(rule(true, Duration.ofMinutes(1)), "b");
    var last = publish(DEFAULT, "c");

    assertThat(List.of(first, last)).allMatch(answer -> answer.join() == null);
    assertThat(spool.size()).isEqualTo(3);
    assertThat(confirmed).isNotDone();

    connected.complete(producer);
    confirm(3);
    assertThat(confirmed.join()).isNull();
    assertThat(sent()).containsExactly("a", "b", "c");
  }

  /** Kafka answers late while it works off a spool or is slow, and not at all during an outage. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void onlyTheFirstPublisherWaitsForAKafkaThatStaysLate(boolean answers) throws IOException {
    open(1 << 20, false);
    connected.complete(producer);
    int delayed = 0;

    for (int i = 1; i <= 10; i++) {
      long begin = System.nanoTime();
      assertThat(publish(DEFAULT, "a").join()).isNull();
      delayed += System.nanoTime() - begin < KafkaReceipt.ROUND_TRIP_MAX.toNanos() ? 0 : 1;
      if (answers) {
        confirm(i);
      }
    }

    assertThat(delayed).as("the first, and those that met a busy disk").isLessThan(8);
  }

  @Test
  void aDeferredEventIsOnDisk() throws IOException {
    open(1 << 20, false);
    connected.complete(producer);

    Failure answer = publish(rule(true, Duration.ofMillis(1)), "a").join();

    assertThat(answer.error()).isEqualTo(WampUris.DEFERRED);
    assertThat(answer.isRetryable()).isFalse();
    assertThat(spool.size()).isEqualTo(1);
  }

  private void refuseNext() {
    await().until(() -> producer.errorNext(new RecordTooLargeException("too large")));
  }

  @Test
  void aRefusedRecordIsDroppedIfItsPublisherGetsTheError() throws IOException {
    open(1 << 20, false);
    connected.complete(producer);

    var answer = publish(rule(true, Duration.ofMinutes(1)), "a");
    refuseNext();

    assertThat(answer.join().error().text()).isEqualTo("starling.error.kafka_failed");
    assertThat(writer.unconfirmed()).isZero();
    assertThat(losses.remove("send_failed")).isTrue();
  }

  @Test
  void aRefusedRecordFromMqttIsOnDiskBeforeItsAnswer() throws IOException {
    open(1 << 20, false);
    connected.complete(producer);

    var answer = publish(DEFAULT, "a", Told.of(null, -1, null, Map.of(Told.MQTT, Map.of())));
    refuseNext();

    assertThat(answer.join()).isNull();
    assertThat(writer.spooled()).isPositive();
    await().until(() -> writer.refused().reasons().equals(Map.of("rules", "too large")));
  }

  @Test
  void tooManyRefusedRecordsStopOnlyTheirOwnDocumentUntilItChanges() throws IOException {
    open(100_000, false);
    connected.complete(producer);

    for (int i = 1; i <= 4; i++) {
      assertThat(publish(DEFAULT, "x".repeat(30_000)).join()).isNull();
      refuseNext();
      await().until(() -> spool.bytes() == 0);
    }

    assertThat(writer.admits(rule("others", false, Duration.ofSeconds(10)))).isTrue();
    assertThat(writer.admits(DEFAULT)).isFalse();
    assertThat(losses.remove("queue_full")).isTrue();

    writer.refused().readmit(DEFAULT.document());
    assertThat(writer.admits(DEFAULT)).isTrue();
  }

  @Test
  void withoutRoomInTheSpoolPublishersWaitForKafka() throws IOException {
    open(EventMemory.PER_RULE, false);
    assertOnlyKafkaAnswers();
  }

  /** A folder that is gone stands for a full disk. */
  @Test
  void withoutADiskPublishersWaitForKafkaAndNothingIsDropped() throws IOException {
    open(1 << 20, true);
    Files.delete(directory.resolve("spool"));
    assertOnlyKafkaAnswers();
  }

  private void assertOnlyKafkaAnswers() {
    var answers = List.of(publish(DEFAULT, "a"), publish(DEFAULT, "b"));
    await()
        .during(Duration.ofMillis(300))
        .until(() -> answers.stream().noneMatch(CompletableFuture::isDone));
    assertThat(writer.admits(DEFAULT)).isTrue();

    connected.complete(producer);
    confirm(2);
    assertThat(answers).allMatch(answer -> answer.join() == null);
  }
}
