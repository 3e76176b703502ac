package io.starling.store.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.store.disk.DiskFile;
import io.starling.store.disk.SimulatedDisk;
import io.starling.store.disk.SimulatedDisk.PowerLost;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PurgeTest {

  private static final int ENTRIES = 60;
  private static final Set<Long> SECRETS = Set.of(1L, 2L, 33L, 60L, 61L);

  /** Replaces the secret entries with zeros. */
  private record Zeros(boolean knowsIds) implements Redaction {
    @Override
    public JournalEntry apply(JournalEntry entry) {
      byte[] zeros = new byte[entry.bytes().length];
      return SECRETS.contains(entry.id()) && !Arrays.equals(zeros, entry.bytes())
          ? new JournalEntry(entry.id(), entry.millis(), zeros)
          : entry;
    }

    @Override
    public long version() {
      return 7;
    }

    @Override
    public @Nullable Collection<Long> idsSince(long version) {
      return knowsIds ? SECRETS : null;
    }
  }

  private static JournalEntry entry(long id) {
    String word = SECRETS.contains(id) ? "secret" : "public";
    return new JournalEntry(id, id, word.repeat(25).getBytes(ISO_8859_1));
  }

  private static Journal filled(SimulatedDisk disk, JournalSettings settings) throws IOException {
    Journal journal = Journal.open(disk, settings);
    for (long id = 1; id <= ENTRIES; id++) {
      journal.append(List.of(entry(id)));
    }
    return journal;
  }

  private static String contents(SimulatedDisk disk) throws IOException {
    StringBuilder all = new StringBuilder();
    for (String name : disk.list()) {
      try (DiskFile file = disk.open(name)) {
        ByteBuffer bytes = ByteBuffer.allocate((int) file.size());
        file.read(0, bytes);
        all.append(new String(bytes.array(), ISO_8859_1));
      }
    }
    return all.toString();
  }

  private static void assertRedacted(Journal journal, int count) throws IOException {
    try (JournalReader reader = journal.read(1)) {
      List<JournalEntry> entries = reader.next(1_000);
      assertThat(entries).hasSize(count);
      for (JournalEntry found : entries) {
        assertThat(found.bytes()).isEqualTo(new Zeros(false).apply(entry(found.id())).bytes());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void redactedContentLeavesTheFilesAndIsNeverAppendedAgain(boolean knowsIds) throws IOException {
    SimulatedDisk disk = new SimulatedDisk(new Random(1));
    try (Journal journal = filled(disk, JournalTest.UNBOUND)) {
      journal.redactWith(new Zeros(knowsIds));
      assertRedacted(journal, ENTRIES);
      assertThat(contents(disk)).contains("secret");

      assertThat(journal.purge()).isEqualTo(4);
      journal.append(List.of(entry(ENTRIES + 1)));
    }

    assertThat(contents(disk)).doesNotContain("secret");
    try (Journal journal = Journal.open(disk, JournalTest.UNBOUND)) {
      assertRedacted(journal, ENTRIES + 1);
      assertThat(journal.find(33)).isEqualTo(33);
    }
  }

  @Test
  void aPowerCutAtAnyMomentLosesNoEntryAndThePurgeIsFinishedLater() throws IOException {
    boolean wasCut = true;
    for (int operations = 0; wasCut; operations++) {
      SimulatedDisk disk = new SimulatedDisk(new Random(operations));
      Journal before = filled(disk, JournalTest.UNBOUND);
      before.redactWith(new Zeros(false));
      disk.losePowerAfter(operations);
      try {
        before.purge();
        wasCut = false;
      } catch (PowerLost _) {
        // The journal is opened again below.
      }

      SimulatedDisk restarted = disk.restart();
      try (Journal journal = Journal.open(restarted, JournalTest.UNBOUND)) {
        journal.redactWith(new Zeros(false));
        journal.purge();
        assertRedacted(journal, ENTRIES);
      }
      assertThat(contents(restarted)).as("cut after %d", operations).doesNotContain("secret");
    }
  }
}
