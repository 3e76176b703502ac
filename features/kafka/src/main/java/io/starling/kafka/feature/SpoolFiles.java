package io.starling.kafka.feature;

import io.starling.store.disk.FileDisk;
import io.starling.store.log.Cut;
import io.starling.store.log.Journal;
import io.starling.store.log.JournalEntry;
import io.starling.store.log.JournalKeys;
import io.starling.store.log.JournalSettings;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Reads and writes spools that no bridge has opened. It needs no Kafka library. */
final class SpoolFiles {

  private static final long SEGMENT_BYTES = 4 << 20;
  private static final Duration KEEP_ALL = Duration.ofDays(100_000);

  private SpoolFiles() {}

  /** Estimates the events of unconfigured connections. What cannot be read counts as one. */
  static long countOrphaned(Path folder, Set<String> connections, JournalKeys keys) {
    if (!Files.isDirectory(folder)) {
      return 0;
    }
    File[] orphans =
        folder
            .toFile()
            .listFiles(
                it ->
                    it.isDirectory()
                        && !connections.contains(it.getName())
                        && !it.getName().equals("lost+found"));
    return orphans == null ? 1 : Stream.of(orphans).mapToLong(it -> countBelow(it, keys)).sum();
  }

  private static long countBelow(File spool, JournalKeys keys) {
    File[] files = spool.listFiles();
    if (files == null) {
      return 1;
    }
    long events = Stream.of(files).anyMatch(File::isFile) ? countJournal(spool.toPath(), keys) : 0;
    for (File file : files) {
      if (file.isDirectory()) {
        events += countBelow(file, keys);
      } else if (file.getName().endsWith(".spool")) { // Its entries are not counted.
        events++;
      }
    }
    return events;
  }

  private static long countJournal(Path spool, JournalKeys keys) {

    try (FileDisk disk = FileDisk.open(spool);
        Journal journal = open(disk, keys)) {
      return journal.last() - journal.first() + 1;
    } catch (IOException | RuntimeException _) {
      return 1;
    }
  }

  /** Returns what recovery has cut off the spools below a folder. */
  static Stream<Cut> cuts(File folder) {
    return Stream.ofNullable(folder.listFiles())
        .flatMap(Stream::of)
        .flatMap(file -> file.isDirectory() ? cuts(file) : Cut.ofFile(file.getName()).stream());
  }

  static void append(Path spool, JournalKeys keys, Stream<byte[]> records) throws IOException {
    try (FileDisk disk = FileDisk.open(spool);
        Journal journal = open(disk, keys)) {
      AtomicLong id = new AtomicLong(journal.last());
      long now = System.currentTimeMillis();
      journal.append(records.map(it -> new JournalEntry(id.incrementAndGet(), now, it)).toList());
    }
  }

  private static Journal open(FileDisk disk, JournalKeys keys) throws IOException {
    return Journal.open(
        disk,
        new JournalSettings(SEGMENT_BYTES, 0, Long.MAX_VALUE, KEEP_ALL, true, UUID.randomUUID())
            .withKeys(keys));
  }
}
