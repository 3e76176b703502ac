package io.starling.kit.log;

import io.starling.store.disk.Disk;
import io.starling.store.disk.Folder;
import java.io.IOException;

/**
 * Records whether a replica began after entries that another node still had. A replica whose
 * earlier entries were evicted looks the same otherwise, but a new reader can start at that one.
 *
 * <p>The record is an empty file whose name ends with the replica's first number, or with 0 if it
 * did not begin late. A replica can lack the record, for example if it comes from a backup.
 *
 * <p>Threads: one at a time writes; {@link #isAt} is safe for all.
 */
final class LateStart {

  private static final String PREFIX = "late-start-";
  private static final long NONE = 0;
  private static final long UNKNOWN = -1;

  private final Disk disk;
  private volatile long first;

  LateStart(Disk disk) throws IOException {
    this.disk = disk;
    this.first =
        Folder.suffixes(PREFIX, disk.list()).stream()
            .filter(number -> number.matches("[0-9]{1,18}"))
            .mapToLong(Long::parseLong)
            .max()
            .orElse(UNKNOWN);
  }

  boolean isRecorded() {
    return first != UNKNOWN;
  }

  boolean isAt(long number) {
    return first > NONE && number == first;
  }

  void record(long number) throws IOException {
    Markers.add(disk, PREFIX + number);
    first = number;
  }

  /** Records that the replica did not begin late, unless it has a record. */
  void recordNone() throws IOException {
    if (!isRecorded()) {
      record(NONE);
    }
  }

  /** Notes that the origin has evicted the entries before a number. */
  void evictedBefore(long number) throws IOException {
    long recorded = first;
    if (recorded > NONE && number >= recorded) {
      record(NONE);
      disk.delete(PREFIX + recorded); // Without a sync, because the origin's next batch repeats it.
    }
  }
}
