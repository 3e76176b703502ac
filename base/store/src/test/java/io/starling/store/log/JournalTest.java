package io.starling.store.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.store.disk.DamagedException;
import io.starling.store.disk.SimulatedDisk;
import io.starling.store.disk.SimulatedDisk.PowerLost;
import io.starling.testing.FullTier;
import io.starling.testing.Seeds;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class JournalTest {

  private static final long SEGMENT = 4_000;
  private static final int LIVES = 300;

  private static JournalSettings settings(long entries, long bytes, Duration age) {
    return new JournalSettings(SEGMENT, entries, bytes, age, false, new UUID(1, 2));
  }

  static final JournalSettings UNBOUND = settings(0, Long.MAX_VALUE, Duration.ofDays(10_000));

  /** Returns an entry that can be told by its id. */
  static JournalEntry entry(long id) {
    byte[] bytes = new byte[(int) (id * 31 % 300)];
    new Random(id).nextBytes(bytes);
    return new JournalEntry(id, 1_000 * id, bytes);
  }

  static void fill(Journal journal, long from, long to) throws IOException {
    for (long id = from; id <= to; id++) {
      journal.append(List.of(entry(id)));
    }
  }

  static void assertIsEntry(JournalEntry found, long id) {
    assertThat(found.id()).isEqualTo(id);
    assertThat(found.millis()).isEqualTo(1_000 * id);
    assertThat(found.bytes()).isEqualTo(entry(id).bytes());
  }

  @Test
  void allIsReadInOrderAndFoundByItsId() throws IOException {
    SimulatedDisk disk = new SimulatedDisk(new Random(1));
    try (Journal journal = Journal.open(disk, UNBOUND);
        JournalReader reader = journal.read(1)) {
      fill(journal, 1, 200);

      for (long id = 1; id <= 200; id++) {
        assertIsEntry(reader.next(1).getFirst(), id);
        assertThat(journal.find(id)).isEqualTo(id);
      }
      assertThat(reader.next(1)).isEmpty();
      assertThat(journal.find(201)).isEqualTo(-1);

      fill(journal, 201, 300);
      assertThat(reader.next(1_000)).hasSize(100);
    }
    try (Journal journal = Journal.open(disk, UNBOUND);
        JournalReader reader = journal.read(77)) {
      assertThat(journal.last()).isEqualTo(300);
      assertThat(reader.next(1_000)).hasSize(224).first().extracting("id").isEqualTo(77L);
    }
  }

  @Test
  void theFirstEntryWithinASizeIsTheFirstThatTrimmingLeaves() throws IOException {
    try (Journal journal = Journal.open(new SimulatedDisk(new Random(1)), UNBOUND)) {
      fill(journal, 1, 200);
      long first = journal.firstWithin(3 * SEGMENT);

      assertThat(journal.firstWithin(journal.bytes())).isEqualTo(1);
      assertThat(journal.firstWithin(journal.bytesFrom(199))).isEqualTo(199);
      journal.setBounds(settings(0, 3 * SEGMENT, Duration.ofDays(10_000)));
      journal.trim(0);
      assertThat(journal.first()).isEqualTo(first).isGreaterThan(1);
    }
  }

  @Test
  void aReaderSeeksInAnyOrderWhileTheJournalGrows() throws IOException {
    Random random = new Random(1);
    try (Journal journal = Journal.open(new SimulatedDisk(random), UNBOUND);
        JournalReader reader = journal.read(1)) {
      for (long last = 1; last <= 300; last++) {
        fill(journal, last, last);
        for (int reach : new int[] {5, 5, 300, 300}) {
          long id = Math.max(1, last - random.nextInt(reach));

          reader.seek(id);

          assertIsEntry(reader.next(1).getFirst(), id);
        }
      }
    }
  }

  @Test
  void theOldestGoWhenTheyAreTooManyTooLargeOrTooOld() throws IOException {
    for (JournalSettings bound :
        List.of(
            settings(100, Long.MAX_VALUE, Duration.ofDays(10_000)),
            settings(0, 20_000, Duration.ofDays(10_000)),
            settings(0, Long.MAX_VALUE, Duration.ofSeconds(100)))) {
      SimulatedDisk disk = new SimulatedDisk(new Random(1));
      try (Journal journal = Journal.open(disk, bound);
          JournalReader reader = journal.read(1)) {
        fill(journal, 1, 500);
        reader.next(10);

        journal.trim(500_000);

        assertThat(journal.first()).isBetween(300L, 420L);
        assertThat(journal.find(1)).isEqualTo(-1);
        assertThat(disk.used()).isLessThan(60_000);
        assertThat(reader.hasMissed()).isTrue();
        assertThat(reader.skip()).isEqualTo(journal.first() - 11);
        assertIsEntry(reader.next(1).getFirst(), journal.first());
      }
      try (Journal journal = Journal.open(disk, bound)) {
        assertThat(journal.first()).isBetween(300L, 420L);
      }
    }
  }

  @Test
  void aJournalMayHaveTheNumbersOfAnother() throws IOException {
    SimulatedDisk disk = new SimulatedDisk(new Random(1));
    try (Journal journal = Journal.open(disk, UNBOUND.beginningWith(1_001))) {
      assertThat(journal.first()).isEqualTo(1_001);
      assertThat(journal.last()).isEqualTo(1_000);

      fill(journal, 1_001, 1_100);
    }
    try (Journal journal = Journal.open(disk, UNBOUND);
        JournalReader reader = journal.read(1)) {
      assertThat(journal.find(1_050)).isEqualTo(1_050);
      assertThat(reader.skip()).isEqualTo(1_000);
      assertIsEntry(reader.next(1).getFirst(), 1_001);
    }
  }

  /** Also when nothing comes after them. */
  @Test
  void whatIsTooOldOrNotNeededGoesAltogether() throws IOException {
    SimulatedDisk disk = new SimulatedDisk(new Random(1));
    JournalSettings bound = settings(0, Long.MAX_VALUE, Duration.ofSeconds(100));
    try (Journal journal = Journal.open(disk, bound)) {
      fill(journal, 1, 50);
      journal.trim(150_000);
      assertThat(journal.find(50)).isEqualTo(50);

      journal.trim(150_001);
      assertThat(journal.first()).isEqualTo(51);
      assertThat(disk.used()).isLessThan(9_000);

      fill(journal, 51, 60);
      journal.trimTo(60);
      assertThat(journal.first()).isEqualTo(51);
      journal.trimTo(61);
      assertThat(journal.first()).isEqualTo(61);
    }
    try (Journal journal = Journal.open(disk, bound)) {
      assertThat(journal.last()).isEqualTo(60);
      fill(journal, 61, 62);
      assertThat(journal.find(62)).isEqualTo(62);
    }
  }

  @Test
  void entriesAreFoundByTheirTimeAlsoWhenTheClockWasSetBack() {
    Seeds.check(
        random -> {
          SimulatedDisk disk = new SimulatedDisk(random);
          List<Long> times = new ArrayList<>();
          try (Journal journal = Journal.open(disk, UNBOUND)) {
            for (long id = 1; id <= 2_000; id++) {
              long millis = 10 * id - (random.nextInt(50) == 0 ? random.nextInt(2_000) : 0);
              times.add(millis);
              journal.append(List.of(new JournalEntry(id, millis, new byte[20])));
            }
            for (int i = 0; i < 500; i++) {
              long wanted = random.nextLong(-100, 21_000);
              long first = 1;
              while (first <= times.size() && times.get((int) first - 1) < wanted) {
                first++;
              }

              assertThat(journal.since(wanted)).isEqualTo(first);
            }
          }
        });
  }

  @Test
  void aLostIndexIsMadeAgain() throws IOException {
    SimulatedDisk disk = new SimulatedDisk(new Random(1));
    try (Journal journal = Journal.open(disk, UNBOUND)) {
      fill(journal, 1, 200);
    }
    for (String name : disk.list()) {
      if (name.startsWith("index-")) {
        disk.delete(name);
      }
    }

    try (Journal journal = Journal.open(disk, UNBOUND)) {
      for (long id = 1; id <= 200; id++) {
        assertThat(journal.find(id)).isEqualTo(id);
      }
    }
  }

  @Test
  void whatHasChangedOnTheMediumIsTold() throws IOException {
    SimulatedDisk disk = new SimulatedDisk(new Random(1));
    try (Journal journal = Journal.open(disk, UNBOUND)) {
      fill(journal, 1, 200);
    }
    String first = new Segment(1).name();
    disk.flipBit(first, 200, 3);
    try (Journal journal = Journal.open(disk, UNBOUND);
        JournalReader reader = journal.read(1)) {
      int before = reader.next(200).size();
      assertThat(before).isLessThan(10);
      assertThatThrownBy(() -> reader.next(200))
          .isInstanceOf(DamagedException.class)
          .hasMessageContaining(first);
    }
    disk.delete(
        disk.list().stream().filter(name -> name.startsWith("log-")).sorted().toList().get(2));
    assertThatThrownBy(() -> Journal.open(disk, UNBOUND))
        .isInstanceOf(DamagedException.class)
        .hasMessageContaining("are missing");
  }

  @Test
  void whatWasAcknowledgedOutlivesPowerCuts() {
    checkLives(JournalKeys.NONE);
  }

  @Test
  @FullTier
  void whatIsEncryptedOutlivesThemAsWell() {
    checkLives(new SimpleKeys());
  }

  private static void checkLives(JournalKeys keys) {
    Seeds.check(
        random -> {
          Lives lives = new Lives(random, keys);
          for (int i = 0; i < Integer.getInteger("lives", LIVES); i++) {
            lives.next();
          }
        });
  }

  /** A journal whose power is cut again and again. */
  private static final class Lives {
    private final RandomGenerator random;
    private final JournalKeys keys;
    private final long first;
    private SimulatedDisk disk;
    private long acknowledged;

    /** The last entry that somebody has tried to append. */
    private long tried;

    /** Entries before it may have gone, whatever the bounds are. */
    private long needed;

    private Lives(RandomGenerator random, JournalKeys keys) {
      this.random = random;
      this.keys = keys;
      this.disk = new SimulatedDisk(random);
      this.first = random.nextInt(3) == 0 ? 1 : random.nextInt(2, 1_000);
      this.needed = first;
      this.acknowledged = first - 1;
      this.tried = acknowledged;
    }

    void next() throws IOException {
      disk.losePowerAfter(random.nextInt(200));
      if (random.nextInt(4) == 0) {
        disk.failSyncAfter(random.nextInt(200));
      }
      try {
        while (true) {
          process();
        }
      } catch (PowerLost cut) {
        disk = disk.restart();
      }
    }

    /** From opening the journal to closing it, with the power on. */
    private void process() throws IOException {
      JournalSettings bound =
          settings(300, Long.MAX_VALUE, Duration.ofDays(10_000))
              .withKeys(keys)
              .beginningWith(first);
      Journal journal;
      try {
        journal = Journal.open(disk, bound);
      } catch (DamagedException damaged) {
        throw new AssertionError("no damage was done", damaged);
      } catch (IOException notSynced) {
        assertThat(notSynced).hasMessageContaining("Input/output error");
        return;
      }
      check(journal);
      for (int turns = random.nextInt(60); turns > 0 && journal.failure() == null; turns--) {
        disk.limit(random.nextInt(20) == 0 ? disk.used() + random.nextInt(900) : Long.MAX_VALUE);
        append(journal);
      }
      disk.limit(Long.MAX_VALUE);
      if (random.nextBoolean()) {
        try {
          journal.close(); // Otherwise it was killed.
        } catch (IOException notSynced) {
          assertThat(notSynced).hasMessageContaining("Input/output error");
        }
      }
    }

    private void append(Journal journal) throws IOException {
      List<JournalEntry> batch = new ArrayList<>();
      for (int i = random.nextInt(4); i >= 0; i--) {
        batch.add(entry(acknowledged + 1 + batch.size()));
      }
      tried = Math.max(tried, acknowledged + batch.size());
      try {
        acknowledged = journal.append(batch);
        if (random.nextInt(10) == 0) {
          journal.trim(0);
        }
        if (random.nextInt(20) == 0) {
          needed = Math.max(needed, acknowledged + 1 - random.nextInt(50));
          journal.trimTo(needed);
        }
      } catch (IOException full) {
        assertThat(journal.last()).isLessThanOrEqualTo(tried);
      }
    }

    private void check(Journal journal) throws IOException {
      assertThat(journal.last()).isBetween(acknowledged, tried);
      acknowledged = journal.last();
      try (JournalReader reader = journal.read(journal.first())) {
        long id = journal.first();
        assertThat(id).isLessThanOrEqualTo(Math.max(needed, acknowledged - 299));
        for (JournalEntry found : reader.next(Integer.MAX_VALUE)) {
          assertIsEntry(found, id++);
        }
        assertThat(id).isEqualTo(acknowledged + 1);
      }
    }
  }
}
