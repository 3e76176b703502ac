package io.starling.kafka.out;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kafka.link.Connection;
import io.starling.kafka.link.TestConnections;
import io.starling.kafka.link.Traffic;
import io.starling.kafka.spool.RecordForm;
import io.starling.kafka.spool.Spool;
import io.starling.store.log.JournalKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records that the producer has taken, and that Kafka confirms when the test says. */
class HandoverTest {

  private final MockProducer<byte[], byte[]> producer =
      new MockProducer<>(false, null, new ByteArraySerializer(), new ByteArraySerializer());
  private final List<String> losses = new ArrayList<>();
  private final Traffic traffic = new Traffic((cause, _) -> losses.add(cause.label()));
  private long now;
  @TempDir private Path directory;
  private Spool spool;
  private Handover handover;

  @BeforeEach
  void open() throws IOException {
    spool = Spool.open(directory.resolve("spool"), 1 << 20, JournalKeys.NONE);
    Connection connection = TestConnections.of("default", "node1", Map.of());
    handover =
        new Handover(
            connection, () -> producer, () -> now, _ -> traffic, spool, new Pending(), _ -> {});
  }

  @AfterEach
  void close() throws IOException {
    spool.close();
  }

  private boolean give(String value) {
    handover.take(
        new RecordForm("rules", new ProducerRecord<>("log", value.getBytes(UTF_8))), null);
    boolean isGiven = handover.giveTaken();
    assertThat(handover.release()).isNull();
    return isGiven;
  }

  private List<String> sent() {
    return producer.history().stream().map(it -> new String(it.value(), UTF_8)).toList();
  }

  @Test
  void aBrokerThatConfirmsNothingIsReportedThoughTheProducerTakesRecords() {
    give("a");
    assertThat(handover.isAway()).isFalse();

    now += Duration.ofSeconds(31).toNanos();
    assertThat(give("b")).isTrue();
    assertThat(handover.isAway()).isTrue();

    producer.completeNext();
    assertThat(handover.isAway()).isFalse();
  }

  @Test
  void aPromptAnswerEndsTheLateness() {
    handover.markLate();
    give("a");

    producer.completeNext();

    assertThat(handover.isLate()).isFalse();
  }

  @Test
  void recordsThatComeBackAreSentAgainInOrderWhenAllHaveComeBack() {
    give("a");
    give("b");

    producer.errorNext(new KafkaException("the producer is closed"));
    assertThat(give("c")).isFalse();
    producer.errorNext(new KafkaException("the producer is closed"));
    assertThat(give("c")).isTrue();

    assertThat(sent()).containsExactly("a", "b", "a", "b", "c");
    assertThat(losses).isEmpty();
  }

  @Test
  void unconfirmedRecordsThatAStopCannotSpoolAreCounted() throws IOException {
    give("confirmed");
    give("lost");
    producer.completeNext();
    Files.delete(directory.resolve("spool"));

    new Backlog(spool, new Pending(), _ -> traffic, false).close(handover);

    assertThat(losses).containsExactly("not_spooled");
  }
}
