package io.starling.store.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.store.disk.Disk;
import io.starling.store.disk.DiskFile;
import io.starling.store.disk.SimulatedDisk;
import io.starling.store.disk.SimulatedDisk.PowerLost;
import io.starling.store.log.KeyIndex.Numbered;
import io.starling.store.log.KeyIndex.SearchKey;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.IntConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class KeyIndexTest {

  private static final SearchKey RARE = new SearchKey(-7, 0);
  private static final SearchKey ADDED = new SearchKey(-8, 1);
  private static final int ENTRIES = 1_200;
  private static final JournalSettings SETTINGS =
      new JournalSettings(64 << 10, 0, 1 << 30, Duration.ofDays(1), true, new UUID(1, 1));

  private static final class Limited implements KeyIndex.Memory {
    long limit = Long.MAX_VALUE;
    long charged;

    @Override
    public boolean tryResize(long bytes) {
      charged = bytes <= limit ? bytes : charged;
      return bytes <= limit;
    }
  }

  private final Limited filters = new Limited();
  private final Limited openKeys = new Limited();
  private int opened;
  private int indexed;
  private long bytesRead;

  @Test
  void aRareKeyOpensAsFewFilesInALongJournalAsInAShortOne() throws IOException {
    // The allowance is for false positives of the filters.
    assertThat(filesOpened(100_000)).isLessThanOrEqualTo(filesOpened(1_000) + 2);
  }

  @Test
  void filtersThatDoNotFitAreEvicted() throws IOException {
    int withAll = filesOpened(10_000);
    filters.limit = filters.charged / 2;

    assertThat(filesOpened(10_000)).isGreaterThan(withAll + 5);
    assertThat(filters.charged).isBetween(filters.limit / 2, filters.limit);
  }

  @Test
  void theOpenSegmentIsLeftToReadersWhileItsKeysDoNotFit() throws IOException {
    Disk disk = new SimulatedDisk(new Random(1));
    try (Journal journal = Journal.open(disk, SETTINGS)) {
      KeyIndex index = new KeyIndex(journal, disk, (_, _) -> true, filters, openKeys);
      journal.append(List.of(new JournalEntry(1, 1, new byte[1])));
      openKeys.limit = 0;

      assertThat(index.find(List.of(RARE), 1, 1, 1, 1))
          .as("the search that measures them")
          .hasSize(1);
      assertThat(index.find(List.of(RARE), 1, 1, 1, 1)).isEmpty();

      openKeys.limit = Long.MAX_VALUE;

      assertThat(index.find(List.of(RARE), 1, 1, 1, 1)).hasSize(1);
      assertThat(openKeys.charged).isPositive();
    }
  }

  @Test
  void aLargeEntryDoesNotEnlargeTheReadsOfOlderOnes() throws IOException {
    Disk disk = counting(Disk.class, new SimulatedDisk(new Random(1)));
    try (Journal journal = Journal.open(disk, SETTINGS)) {
      journal.append(entries(1, 100));
      journal.append(List.of(new JournalEntry(101, 101, new byte[200_000])));
      KeyIndex.Keys keys =
          (_, found) -> {
            found.accept(RARE.hash());
            return true;
          };
      KeyIndex index = new KeyIndex(journal, disk, keys, filters, openKeys);
      index.find(List.of(RARE), 1, 1, 1, 1);
      bytesRead = 0;

      assertThat(index.find(List.of(RARE), 101, 1, 101, 1 << 20)).hasSize(101);
      assertThat(bytesRead).isLessThan(400_000);
    }
  }

  /** Version 1 adds a key to each hundredth entry. */
  private final class Versioned implements KeyIndex.Keys {
    private final int version;

    Versioned(int version) {
      this.version = version;
    }

    @Override
    public boolean of(JournalEntry entry, IntConsumer keys) {
      indexed++;
      keys.accept((int) entry.id());
      if (version > 0 && entry.id() % 100 == 0) {
        keys.accept(ADDED.hash());
      }
      return true;
    }

    @Override
    public int version() {
      return version;
    }
  }

  @Test
  void earlierFilesAreBuiltAgainOnlyForAKeyThatTheyLack() throws IOException {
    SimulatedDisk disk = withEarlierFiles(1);
    try (Journal journal = Journal.open(disk, SETTINGS)) {
      KeyIndex index = prepared(journal, disk, 1);
      List<SearchKey> both = List.of(new SearchKey(100, 0), ADDED);
      assertThat(index.find(both, 1, ENTRIES, 1, 1).getFirst().number()).isEqualTo(100);
      assertThat(indexed).isZero();

      assertFindsAddedKey(index);
      assertFindsAddedKey(index);
      assertFindsAddedKey(prepared(journal, disk, 1));
      assertThat(indexed).isEqualTo(ENTRIES);
    }
  }

  @Test
  void aFullDiskHidesNoEntryInAnEarlierFile() throws IOException {
    SimulatedDisk disk = withEarlierFiles(1);
    try (Journal journal = Journal.open(disk, SETTINGS)) {
      disk.limit(disk.used());

      assertFindsAddedKey(prepared(journal, disk, 1));
      assertFindsAddedKey(prepared(journal, disk, 1));
    }
  }

  @Test
  void aPowerCutAtAnyMomentOfARebuildHidesNoEntry() throws IOException {
    boolean wasCut = true;
    for (int operations = 0; wasCut; operations++) {
      SimulatedDisk disk = withEarlierFiles(operations);
      KeyIndex index = prepared(Journal.open(disk, SETTINGS), disk, 1);
      disk.losePowerAfter(operations);
      try {
        assertFindsAddedKey(index);
        wasCut = false;
      } catch (PowerLost _) {
        // The journal is opened again below.
      }

      SimulatedDisk restarted = disk.restart();
      try (Journal journal = Journal.open(restarted, SETTINGS)) {
        assertFindsAddedKey(prepared(journal, restarted, 1));
      }
    }
  }

  /** Returns full segments whose key files end before the version. */
  private SimulatedDisk withEarlierFiles(long seed) throws IOException {
    SimulatedDisk disk = new SimulatedDisk(new Random(seed));
    try (Journal journal = Journal.open(disk, SETTINGS)) {
      for (long first = 1; first <= ENTRIES; first += 400) {
        journal.append(entries(first, 400));
        journal.roll();
      }
      prepared(journal, disk, 0);
    }
    for (String name : disk.list()) {
      if (KeyFile.baseOf(name) >= 0) {
        try (DiskFile file = disk.open(name)) {
          file.truncate(file.size() - Integer.BYTES);
          file.sync();
        }
      }
    }
    disk.syncDirectory();
    indexed = 0;
    return disk;
  }

  private KeyIndex prepared(Journal journal, Disk disk, int version) throws IOException {
    KeyIndex index = new KeyIndex(journal, disk, new Versioned(version), filters, openKeys);
    for (int segment = 0; segment < ENTRIES / 400; segment++) {
      index.buildNext();
    }
    return index;
  }

  private static void assertFindsAddedKey(KeyIndex index) throws IOException {
    List<Long> found = new ArrayList<>(List.of(0L));
    while (found.getLast() < ENTRIES) {
      List<Numbered> page = index.find(List.of(ADDED), found.getLast() + 1, ENTRIES, 100, 1 << 20);
      assertThat(page).isNotEmpty();
      page.forEach(entry -> found.add(entry.number()));
    }
    assertThat(found)
        .isEqualTo(LongStream.rangeClosed(0, ENTRIES / 100).mapToObj(n -> 100 * n).toList());
  }

  private static List<JournalEntry> entries(long first, int count) {
    return LongStream.range(first, first + count)
        .mapToObj(id -> new JournalEntry(id, id, new byte[100]))
        .toList();
  }

  /** Only the oldest 20 entries have the rare key. A segment has about 500 entries. */
  private int filesOpened(int entries) throws IOException {
    Disk disk = counting(Disk.class, new SimulatedDisk(new Random(1)));

    try (Journal journal = Journal.open(disk, SETTINGS)) {
      KeyIndex index =
          new KeyIndex(
              journal,
              disk,
              (entry, keys) -> {
                keys.accept(entry.id() <= 20 ? RARE.hash() : (int) entry.id() / 3);
                return true;
              },
              filters,
              openKeys);
      for (long first = 1; first <= entries; first += 100) {
        journal.append(entries(first, 100));
        index.buildNext();
      }
      for (long id = 21; id < entries; id += 999) {
        assertThat(
                index
                    .find(List.of(new SearchKey((int) id / 3, 0)), 1, entries, 1, 1)
                    .getFirst()
                    .number())
            .isEqualTo(id);
      }
      opened = 0;
      List<Numbered> found = index.find(List.of(RARE), entries, 1, 21, 1 << 20);
      assertThat(found).extracting(Numbered::number).hasSize(20).startsWith(20L).endsWith(1L);
      return opened;
    }
  }

  /** Counts the opened files of a disk, and the bytes that are read from them. */
  private <T> T counting(Class<T> type, Object target) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> {
              opened += method.getName().equals("open") ? 1 : 0;
              if (method.getName().equals("read") && arguments[1] instanceof ByteBuffer into) {
                bytesRead += into.remaining();
              }
              try {
                Object result = method.invoke(target, arguments);
                return result instanceof DiskFile ? counting(DiskFile.class, result) : result;
              } catch (InvocationTargetException thrown) {
                throw thrown.getCause();
              }
            }));
  }
}
