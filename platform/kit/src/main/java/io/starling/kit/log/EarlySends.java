package io.starling.kit.log;

import io.starling.store.disk.Disk;
import java.io.IOException;

/**
 * Records that a log sends entries to replicas before its own sync. After a crash, a replica can
 * then have entries that the log has lost. The log must not give their numbers to other entries, so
 * it is <i>in doubt</i> until all nodes have reported that they have none.
 *
 * <p>The record is an empty file, which an orderly close deletes.
 *
 * <p>Threads: one at a time writes; {@link #isInDoubt} is safe for all.
 */
final class EarlySends {

  private static final String FILE = "sends-early";

  private final Disk disk;
  private boolean isRecorded;
  private volatile boolean isInDoubt;

  EarlySends(Disk disk) throws IOException {
    this.disk = disk;
    this.isInDoubt = disk.list().contains(FILE);
  }

  boolean isInDoubt() {
    return isInDoubt;
  }

  /** Notes that replicas may be ahead for another reason, until the log is closed. */
  void raiseDoubt() {
    isInDoubt = true;
  }

  /** Notes that no replica has more entries than the log. */
  void clearDoubt() {
    isInDoubt = false;
  }

  /** Must return before the first entry is sent early. */
  void record() throws IOException {
    if (!isRecorded) {
      Markers.add(disk, FILE);
      isRecorded = true;
    }
  }

  /** Notes that all sent entries are synced, and that no more follow. */
  void end() throws IOException {
    if (!isInDoubt) {
      disk.delete(FILE);
    }
  }
}
