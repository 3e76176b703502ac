package io.starling.mqtt.persistent;

import io.starling.store.disk.DiskFile;
import io.starling.store.disk.SimulatedDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Random;

/** What can happen to the files of a journal. */
enum Damage {
  FLIPPED_BIT,
  ZEROED_RANGE,
  TRUNCATED_SEGMENT,
  MISSING_SEGMENT;

  /** Returns the names of the journal's segments, oldest first. */
  static List<String> segments(SimulatedDisk disk) {
    return disk.list().stream().filter(name -> name.matches("log-\\p{XDigit}+")).sorted().toList();
  }

  /** Damages a random segment. */
  void inflict(SimulatedDisk disk, Random random) {
    List<String> segments = segments(disk);
    if (!segments.isEmpty()) {
      inflict(disk, segments.get(random.nextInt(segments.size())), random);
    }
  }

  void inflict(SimulatedDisk disk, String segment, Random random) {
    try (DiskFile file = disk.open(segment)) {
      long offset = random.nextLong(Math.max(1, file.size()));
      switch (file.size() == 0 ? MISSING_SEGMENT : this) {
        case FLIPPED_BIT -> disk.flipBit(segment, offset, random.nextInt(Byte.SIZE));
        case ZEROED_RANGE -> disk.zero(segment, offset, Math.min(file.size(), offset + 512));
        case TRUNCATED_SEGMENT -> file.truncate(offset);
        case MISSING_SEGMENT -> disk.delete(segment);
      }
      file.sync();
      disk.syncDirectory();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
