package io.starling.store.log;

import static io.starling.store.log.JournalTest.UNBOUND;
import static io.starling.store.log.JournalTest.assertIsEntry;
import static io.starling.store.log.JournalTest.entry;
import static io.starling.store.log.JournalTest.fill;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.starling.store.disk.DamagedException;
import io.starling.store.disk.SimulatedDisk;
import io.starling.testing.Seeds;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** What becomes of a journal whose disk is full or damaged, or whose files others have changed. */
class JournalTroubleTest {

  private static final int ENTRIES = 200;

  private static final JournalSettings CUTS_DAMAGE =
      new JournalSettings(4_000, 0, Long.MAX_VALUE, Duration.ofDays(10_000), true, new UUID(1, 2));

  private final SimulatedDisk disk = new SimulatedDisk(new Random(1));

  private List<String> files(String prefix) {
    return disk.list().stream().filter(name -> name.startsWith(prefix)).sorted().toList();
  }

  /** Reads all, and returns the ids of what is there. */
  private static List<Long> readAll(Journal journal) throws IOException {
    List<Long> ids = new ArrayList<>();
    try (JournalReader reader = journal.read(1)) {
      while (reader.number() <= journal.last()) {
        try {
          reader.next(7).forEach(entry -> ids.add(entry.id()));
        } catch (DamagedException damaged) {
          assertThat(reader.hasMissed()).isTrue();
        }
        reader.skip();
      }
    }
    return ids;
  }

  @Test
  void aDamagedIndexIsMadeAgain() {
    Seeds.check(
        random -> {
          SimulatedDisk decaying = new SimulatedDisk(random);
          try (Journal journal = Journal.open(decaying, UNBOUND)) {
            fill(journal, 1, ENTRIES);
            for (int i = 0; i < 100; i++) {
              String index = IndexFile.name(new Segment(1).base());
              try (var file = decaying.open(index)) {
                decaying.flipBit(index, random.nextLong(file.size()), random.nextInt(8));
              }
              long id = 1 + random.nextInt(20);

              assertThat(journal.find(id)).isEqualTo(id);
              try (JournalReader reader = journal.read(id)) {
                assertIsEntry(reader.next(1).getFirst(), id);
              }
            }
          }
        });
  }

  @Test
  void whatIsLeftOfADamagedJournalIsRead() throws IOException {
    try (Journal journal = Journal.open(disk, UNBOUND)) {
      fill(journal, 1, ENTRIES);
      disk.flipBit(new Segment(1).name(), 200, 3);

      assertThat(readAll(journal)).hasSize(ENTRIES - 1);
    }
  }

  @Test
  void theEndOfAJournalThatWasNotClosedIsMissedToo() throws IOException {
    fill(Journal.open(disk, UNBOUND), 1, 10); // Its process is killed.
    try (var file = disk.open(new Segment(1).name())) {
      file.truncate(file.size() - 1);
    }

    assertThatThrownBy(() -> Journal.open(disk, UNBOUND)).isInstanceOf(DamagedException.class);
  }

  @Test
  void aCutIsNotedOnceWheneverThePowerFailsDuringItsRecovery() throws IOException {
    boolean isRecovered = false;
    for (int operations = 0; !isRecovered; operations++) {
      SimulatedDisk failing = new SimulatedDisk(new Random(operations));
      long identity;
      try (Journal journal = Journal.open(failing, CUTS_DAMAGE)) {
        fill(journal, 1, 10);
        identity = journal.identity();
      }
      failing.flipBit(new Segment(1).name(), 200, 3);
      failing.losePowerAfter(operations);
      try {
        Journal.open(failing, CUTS_DAMAGE).close();
        isRecovered = true;
      } catch (SimulatedDisk.PowerLost _) {
        // The journal is opened again below.
      }

      try (Journal journal = Journal.open(failing.restart(), CUTS_DAMAGE)) {
        assertThat(journal.cuts()).containsExactly(new Cut(identity, journal.last() + 1, 10));
      }
    }
  }

  /** Whoever copies, cleans or restores a folder may leave a part of a file, or none. */
  @Test
  void whatOthersCutOffOrRemoveIsToldAndTheRestIsRead() throws IOException {
    try (Journal journal = Journal.open(disk, UNBOUND)) {
      fill(journal, 1, ENTRIES);
      List<String> segments = files("log-");
      long second = Segment.of(segments.get(1)).base();
      long third = Segment.of(segments.get(2)).base();
      long fourth = Segment.of(segments.get(3)).base();
      disk.delete(segments.get(2));
      try (var file = disk.open(segments.getFirst());
          JournalReader reader = journal.read(1)) {
        file.truncate(journal.position(journal.segmentOf(1), 3));
        assertThat(reader.next(ENTRIES)).hasSize(2);
        assertThatThrownBy(() -> reader.next(1))
            .isInstanceOf(DamagedException.class)
            .hasMessageContaining(segments.getFirst());
      }

      assertThat(readAll(journal))
          .hasSize((int) (2 + third - second + ENTRIES + 1 - fourth))
          .doesNotHaveDuplicates();
    }
    assertThatThrownBy(() -> Journal.open(disk, UNBOUND))
        .isInstanceOf(DamagedException.class)
        .hasMessageContaining("are missing");
    try (Journal journal = Journal.open(disk, CUTS_DAMAGE)) {
      assertThat(readAll(journal)).endsWith((long) ENTRIES).hasSizeGreaterThan(ENTRIES / 2);
    }
  }

  @Test
  void aFullDiskRefusesEntriesAndTakesLaterOnes() throws IOException {
    try (Journal journal = Journal.open(disk, UNBOUND)) {
      long id = 1;
      for (int room = 0; room < 1_500; room += 10) { // Also where a segment ends.
        disk.limit(disk.used() + room);
        try {
          while (true) {
            journal.append(List.of(entry(id)));
            id++;
          }
        } catch (IOException full) {
          assertThat(journal.failure()).isNull();
          assertThat(journal.last()).isEqualTo(id - 1);
        }
        disk.limit(Long.MAX_VALUE);
      }
      fill(journal, id, id + 10);

      assertThat(readAll(journal)).hasSize((int) id + 10);
    }
  }

  @Test
  void aSegmentThatCannotBeRemovedNowGoesLater() throws IOException {
    try (Journal journal = Journal.open(disk, UNBOUND)) {
      fill(journal, 1, ENTRIES);
      disk.failDelete(new Segment(1).name());
      assertThatThrownBy(() -> journal.trimTo(100)).hasMessageContaining("not permitted");

      journal.trimTo(150);

      assertThat(files("log-")).first().isEqualTo(new Segment(journal.first()).name());
    }
    try (Journal journal = Journal.open(disk, UNBOUND)) {
      assertThat(journal.last()).isEqualTo(ENTRIES);
    }
  }

  /** Hundreds of them may be open in a node. */
  @Test
  void aJournalWithFewEntriesTakesLittleMemory() throws IOException {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    try (Journal journal = Journal.open(disk, UNBOUND);
        JournalReader reader = journal.read(1)) {
      fill(journal, 1, 3);
      assertThat(reader.next(10)).hasSize(3);

      assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(500_000);
    }
  }

  @Test
  void readersMissNothingWhileOthersAppendAndRemove() throws Exception {
    JournalSettings bound =
        new JournalSettings(
            4_000, 300, Long.MAX_VALUE, Duration.ofDays(10_000), false, new UUID(1, 2));
    try (Journal journal = Journal.open(disk, bound);
        ExecutorService readers = Executors.newFixedThreadPool(3)) {
      List<Future<Long>> read = new ArrayList<>();
      for (int i = 1; i <= 3; i++) {
        int most = 5 * i;
        read.add(readers.submit(() -> follow(journal, 5_000, most)));
      }
      for (long id = 1; id <= 5_000; id++) {
        journal.append(List.of(entry(id)));
        if (id % 20 == 0) {
          journal.trim(0);
        }
      }
      for (Future<Long> reader : read) {
        assertThat(reader.get()).isEqualTo(5_000);
      }
    }
  }

  /** Returns how many entries came or are known to have gone, each in its place. */
  private static long follow(Journal journal, long last, int most) throws IOException {
    long seen = 0;
    try (JournalReader reader = journal.read(1)) {
      while (reader.number() <= last) {
        for (JournalEntry found : reader.next(most)) {
          assertIsEntry(found, ++seen);
        }
        assertThat(reader.number()).isEqualTo(seen + 1);
        seen += reader.skip();
      }
    }
    return seen;
  }
}
