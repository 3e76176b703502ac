package io.starling.kafka.spool;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import io.starling.security.sealing.JournalSealing;
import io.starling.security.sealing.KeyRing;
import io.starling.store.log.JournalKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpoolTest {

  /** Three flat files, whose names sort differently as numbers and as text. */
  private static final Path FLAT = Path.of("src/test/resources/spool");

  private static final LongConsumer NO_DAMAGE = lost -> fail("%d entries are damaged", lost);

  @TempDir private Path directory;

  private Spool open() throws IOException {
    return Spool.open(directory, 1 << 20, JournalKeys.NONE);
  }

  private static void append(Spool spool, String... entries) throws IOException {
    spool.append(Stream.of(entries).map(entry -> entry.getBytes(UTF_8)).toList());
  }

  private static List<Spool.Entry> entries(Spool spool) throws IOException {
    List<Spool.Entry> all = new ArrayList<>();
    for (Spool.Entry entry = spool.next(NO_DAMAGE); entry != null; entry = spool.next(NO_DAMAGE)) {
      all.add(entry);
    }
    return all;
  }

  private static List<String> all(Spool spool) throws IOException {
    return entries(spool).stream().map(entry -> new String(entry.bytes(), UTF_8)).toList();
  }

  private void copyFlatFiles() throws IOException {
    try (Stream<Path> files = Files.list(FLAT)) {
      for (Path file : files.toList()) {
        Files.copy(file, directory.resolve(file.getFileName()));
      }
    }
  }

  private List<String> flatFiles() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(Path::toString).filter(name -> name.endsWith(".spool")).sorted().toList();
    }
  }

  @Test
  void whatWasNotConfirmedComesAgainInOrder() throws IOException {
    try (Spool spool = open()) {
      append(spool, "a");
      append(spool, "b", "c");
      List<Spool.Entry> read = entries(spool);
      assertThat(read).hasSize(3);
      spool.appendRead(List.of("d".getBytes(UTF_8), "e".getBytes(UTF_8)));
      assertThat(spool.next(NO_DAMAGE)).isNull();
      append(spool, "f");
      assertThat(all(spool)).containsExactly("f");
      spool.confirm(read.getFirst());
    }

    try (Spool spool = open()) {
      assertThat(all(spool)).containsExactly("b", "c", "d", "e", "f");
    }
  }

  private static byte[] record(String document, int size) {
    return new RecordForm(document, new ProducerRecord<>("topic", new byte[size])).write();
  }

  @Test
  void unreadRecordsAreCountedByDocumentAlsoAfterARestart() throws IOException {
    try (Spool spool = open()) {
      assertThat(spool.unread()).isEmpty();
      spool.append(List.of(record("a", 1), record("b", 1), record("a", 1)));
      assertThat(spool.unread()).isEqualTo(Map.of("a", 2L, "b", 1L));

      spool.confirm(spool.next(NO_DAMAGE));
      spool.append(List.of(record("b", 1)));

      assertThat(spool.unread()).isEqualTo(Map.of("a", 1L, "b", 2L));
    }
    try (Spool spool = open()) {
      assertThat(spool.unread()).isEqualTo(Map.of("a", 1L, "b", 2L));
    }
  }

  @Test
  void droppedRecordsAreNoLongerCounted() throws IOException {
    try (Spool spool = open()) {
      for (int i = 0; i < 30; i++) {
        spool.append(List.of(record("a", 100_000)));
      }
      assertThat(spool.unread()).isEqualTo(Map.of("a", 30L));

      long lost = spool.makeRoom().get("a");

      assertThat(lost).isPositive();
      assertThat(spool.unread()).isEqualTo(Map.of("a", 30 - lost));
    }
  }

  @Test
  void nothingIsLeftOfWhatWasConfirmed() throws IOException {
    try (Spool spool = open()) {
      append(spool, "x".repeat(100_000));
      assertThat(spool.bytes()).isGreaterThan(100_000);
      entries(spool).forEach(spool::confirm);
      spool.tidy();

      assertThat(spool.bytes()).isZero();
      try (Stream<Path> files = Files.list(directory)) {
        assertThat(files.mapToLong(file -> file.toFile().length()).sum()).isLessThan(10_000);
      }
    }
    try (Spool spool = open()) {
      assertThat(spool.next(NO_DAMAGE)).isNull();
    }
  }

  @Test
  void withAKeyNothingIsInClear() throws IOException {
    KeyRing keys = KeyRing.parse(Base64.getEncoder().encodeToString(new byte[32]));
    try (Spool spool = Spool.open(directory, 1 << 20, new JournalSealing(keys))) {
      append(spool, "canary");
    }
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) {
        assertThat(Files.readString(file, ISO_8859_1)).doesNotContain("canary");
      }
    }
    assertThatThrownBy(this::open).hasMessageContaining("is encrypted");
    try (Spool spool = Spool.open(directory, 1 << 20, new JournalSealing(keys))) {
      assertThat(all(spool)).containsExactly("canary");
    }
  }

  @Test
  void aFullSpoolMakesRoom() throws IOException {
    try (Spool spool = open()) {
      for (int i = 0; i < 30; i++) {
        append(spool, i + "x".repeat(100_000));
      }
      assertThat(spool.isFull()).isTrue();

      int lost = spool.makeRoom().values().stream().mapToInt(Long::intValue).sum();

      assertThat(spool.bytes()).isLessThanOrEqualTo(1 << 20);
      assertThat(lost).isBetween(20, 25);
      assertThat(all(spool)).hasSize(30 - lost).first().asString().startsWith(lost + "x");
    }
  }

  @Test
  void flatFilesAreReadFirstAndThenVanish() throws IOException {
    copyFlatFiles();
    try (Spool spool = open()) {
      append(spool, "new");

      List<Spool.Entry> read = entries(spool);
      assertThat(read).hasSize(8);
      for (int i = 0; i < 7; i++) {
        ProducerRecord<byte[], byte[]> record = RecordForm.read(read.get(i).bytes()).made();
        assertThat(record.timestamp()).isEqualTo(1_700_000_000_000L + i);
        assertThat(record.topic()).isEqualTo("log");
      }
      assertThat(read.get(7).bytes()).asString(UTF_8).isEqualTo("new");

      read.subList(0, 3).forEach(spool::confirm);
      spool.tidy();
      assertThat(flatFiles()).hasSize(2);
    }
    try (Spool spool = open()) {
      List<Spool.Entry> read = entries(spool);
      assertThat(read).as("but the first file").hasSize(7);
      read.forEach(spool::confirm);
      spool.tidy();
      assertThat(flatFiles()).isEmpty();
      assertThat(spool.bytes()).isZero();
    }
  }

  /** What a crash may have left at the end of a flat file: a part of an entry, or zeros. */
  @ParameterizedTest
  @ValueSource(strings = {"\0\0\0\50half", "\0\0\0\0\0\0\0\0\0\0\0\0"})
  void whatIsBehindATornEntryIsRead(String torn) throws IOException {
    copyFlatFiles();
    Files.writeString(directory.resolve("ffffffff.spool"), torn, StandardOpenOption.APPEND);

    try (Spool spool = open()) {
      assertThat(entries(spool)).hasSize(7);
    }
  }
}
