package io.starling.events;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Measures how many bytes the folder of the events can hold: its present size plus the free space.
 *
 * <p>Threads: safe for all; waits for the disk.
 */
final class EventDisk {

  /** Adding up all files is expensive, and writing events does not change the result. */
  private static final Duration MEASURE_EVERY = Duration.ofMinutes(1);

  private final Path folder;
  private final LongSupplier freeBytes;
  private final LongSupplier nanoTime;
  private long room;
  private long nextMeasurement;

  /** Measures a folder, which need not exist yet. */
  EventDisk(Path folder, LongSupplier freeBytes, LongSupplier nanoTime) {
    this.folder = folder;
    this.freeBytes = freeBytes;
    this.nanoTime = nanoTime;
    this.nextMeasurement = nanoTime.getAsLong();
  }

  /** Measures a folder in the data directory. The folder may be a volume of its own. */
  static EventDisk of(Path folder, Path data) {
    return new EventDisk(
        folder,
        () -> (folder.toFile().exists() ? folder : data).toFile().getUsableSpace(),
        System::nanoTime);
  }

  Path folder() {
    return folder;
  }

  /** Returns the bytes that the folder can hold, or just the free space if that is enough. */
  synchronized long room(long enough) {
    long free = freeBytes.getAsLong();
    if (free >= enough) {
      return free;
    }
    long now = nanoTime.getAsLong();
    if (now - nextMeasurement >= 0) {
      room = free + size(folder.toFile());
      nextMeasurement = now + MEASURE_EVERY.toNanos();
    }
    return room;
  }

  /** A file that is deleted during the count has the size zero. */
  private static long size(File file) {
    File[] children = file.listFiles();
    if (children == null) {
      return file.length();
    }
    long sum = 0;
    for (File child : children) {
      sum += size(child);
    }
    return sum;
  }
}
