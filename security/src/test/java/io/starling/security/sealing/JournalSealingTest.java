package io.starling.security.sealing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.store.disk.SimulatedDisk;
import io.starling.store.log.Journal;
import io.starling.store.log.JournalEntry;
import io.starling.store.log.JournalReader;
import io.starling.store.log.JournalSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class JournalSealingTest {

  private static final String FIRST = Base64.getEncoder().encodeToString(new byte[32]);
  private static final String SECOND =
      Base64.getEncoder().encodeToString("0123456789abcdef0123456789ABCDEF".getBytes(UTF_8));

  private final SimulatedDisk disk = new SimulatedDisk(new Random(1));

  private Journal open(KeyRing keys) throws IOException {
    return Journal.open(
        disk,
        new JournalSettings(1 << 20, 0, Long.MAX_VALUE, Duration.ofDays(1), false, new UUID(1, 2))
            .withKeys(new JournalSealing(keys)));
  }

  private Journal open(String... keys) throws IOException {
    return open(KeyRing.parse(String.join("\n", keys)));
  }

  private static void assertReads(Journal journal, String... expected) throws IOException {
    try (JournalReader reader = journal.read(1)) {
      assertThat(reader.next(100))
          .extracting(entry -> new String(entry.bytes(), UTF_8))
          .containsExactly(expected);
    }
  }

  private static void append(Journal journal, String text) throws IOException {
    journal.append(List.of(new JournalEntry(1, 1, text.getBytes(UTF_8))));
  }

  @Test
  void aNewKeyTakesTheOldOnesPlaceWithTheNextStart() throws IOException {
    try (Journal journal = open(FIRST)) {
      append(journal, "old");
    }
    try (Journal journal = open(SECOND, FIRST)) {
      append(journal, "new");
      assertReads(journal, "old", "new");
    }
    try (Journal journal = open(SECOND)) {
      assertReads(journal, "old", "new");
    }
    assertThatThrownBy(() -> open(FIRST)).hasMessageContaining("is encrypted with the key");
  }

  @Test
  void withoutItsKeyAJournalIsNotOpened() throws IOException {
    try (Journal journal = open(FIRST)) {
      append(journal, "text");
    }
    assertThatThrownBy(() -> open(KeyRing.EMPTY))
        .isInstanceOf(IOException.class)
        .hasMessageMatching(
            "key: .* is encrypted with the key [0-9a-f]{8}, but store.keys has only \\[]; add the"
                + " missing key to store.keys");
    try (Journal journal = open(FIRST)) {
      assertReads(journal, "text");
    }
  }

  @Test
  void withoutKeysAJournalIsInClearAndGoesOnWithOne() throws IOException {
    try (Journal journal = open(KeyRing.EMPTY)) {
      append(journal, "in clear");
    }
    assertThat(disk.list()).doesNotContain("key");
    try (Journal journal = open(FIRST)) {
      append(journal, "encrypted");
      assertReads(journal, "in clear", "encrypted");
    }
  }
}
