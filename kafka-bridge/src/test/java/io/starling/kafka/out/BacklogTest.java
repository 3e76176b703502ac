package io.starling.kafka.out;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every spooled event reaches Kafka, or is counted with its cause. */
class BacklogTest {

  private final MockProducer<byte[], byte[]> producer =
      new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer());
  private final Map<List<String>, Long> losses = new HashMap<>();
  @TempDir private Path directory;
  private Spool spool;
  private Handover handover;
  private Backlog backlog;

  @BeforeEach
  void open() throws IOException {
    spool = Spool.open(directory, 1 << 20, JournalKeys.NONE);
    Pending pending = new Pending();
    Connection connection = TestConnections.of("default", "node1", Map.of());
    handover =
        new Handover(connection, () -> producer, () -> 0, this::trafficOf, spool, pending, _ -> {});
    backlog = new Backlog(spool, pending, this::trafficOf, true);
  }

  @AfterEach
  void close() throws IOException {
    spool.close();
  }

  private Traffic trafficOf(String document) {
    return new Traffic(
        (cause, lost) -> losses.merge(List.of(document, cause.label()), lost, Long::sum));
  }

  private void add(String document, String marker) {
    byte[] value = (marker + "x".repeat(100_000)).getBytes(ISO_8859_1);
    backlog.add(
        List.of(new RecordForm(document, new ProducerRecord<>("log", value)).write()), handover);
  }

  private long sendAll() {
    while (!backlog.isEmpty()) {
      assertThat(backlog.handOver(handover)).isTrue();
    }
    return producer.history().size();
  }

  @Test
  void droppedEventsAreCountedForTheirOwnDocument() {
    add("quiet", "");
    add("quiet", "");
    for (int i = 0; i < 30; i++) {
      add("busy", "");
    }

    long sent = sendAll();

    assertThat(losses)
        .isEqualTo(
            Map.of(List.of("quiet", "spool_full"), 2L, List.of("busy", "spool_full"), 30 - sent));
  }

  @Test
  void damagedEventsAreCounted() throws IOException {
    for (int i = 0; i < 8; i++) {
      add("rules", "event" + i);
    }
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) {
        String bytes = Files.readString(file, ISO_8859_1);
        if (bytes.contains("event1")) {
          Files.writeString(file, bytes.replace("event1", "evenT1"), ISO_8859_1);
        }
      }
    }
    backlog.add(List.of(new byte[] {1}), handover);

    long sent = sendAll();

    assertThat(sent).isBetween(5L, 7L);
    assertThat(losses).isEqualTo(Map.of(List.of(RecordForm.UNKNOWN_DOCUMENT, "damaged"), 9 - sent));
  }
}
