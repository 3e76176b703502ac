package io.starling.store;

import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * How a store works.
 *
 * @param segmentBytes the size of a log file at which the next is begun; at least 4 KiB
 * @param disk when a checkpoint is written, and what is done about damage
 * @param checkpointInterval a checkpoint is written when the last is this old and something has
 *     changed
 * @param valueBytesMax the largest value
 * @param recordBytes about the size of a record of the log; a larger transaction, of keys, values
 *     and 100 bytes for each change, has several
 * @param pendingBytesMax how much may wait to be written before transactions are refused; a larger
 *     one is taken when no other waits
 * @param removalsKept how long at least it is remembered that an entry was removed
 * @param codec what stands between values in memory and on disk
 * @param conflicts decides between concurrent writes
 * @param time what the clock says
 * @param shared which entries the stores of other nodes have as well; null when there is no other
 *     node
 */
public record StoreSettings(
    long segmentBytes,
    DiskSettings disk,
    Duration checkpointInterval,
    int valueBytesMax,
    int recordBytes,
    long pendingBytesMax,
    Duration removalsKept,
    ValueCodec codec,
    Conflicts conflicts,
    InstantSource time,
    @Nullable Predicate<Key> shared) {

  private static final int KIB = 1 << 10;
  private static final int MIB = 1 << 20;
  private static final int SEGMENT_BYTES = 64 * MIB;

  /** Checks the ranges. */
  public StoreSettings {
    atLeast("segmentBytes", 4 * KIB, segmentBytes);
    atLeast("checkpointSize", 4 * KIB, disk.checkpointSize());
    atLeast("checkpointInterval in milliseconds", 1, checkpointInterval.toMillis());
    atLeast("valueBytesMax", 1, valueBytesMax);
    atLeast("recordBytes", 1, recordBytes);
    atLeast("pendingBytesMax", 1, pendingBytesMax);
    atLeast("removalsKept in milliseconds", 0, removalsKept.toMillis());
  }

  private static void atLeast(String name, long least, long value) {
    if (value < least) {
      throw new IllegalArgumentException(name + " is " + value + ", must be at least " + least);
    }
  }

  /** Returns the settings that are good for most. */
  public static StoreSettings defaults() {
    return new StoreSettings(
        SEGMENT_BYTES,
        DiskSettings.DEFAULT,
        Duration.ofHours(24),
        MIB,
        4 * MIB,
        64 * MIB,
        Duration.ofHours(1),
        ValueCodec.PLAIN,
        Conflicts.LATEST,
        InstantSource.system(),
        null);
  }

  /** Returns these with other files. A segment is not larger than the log between checkpoints. */
  public StoreSettings withDisk(DiskSettings newDisk) {
    return with(
        copy -> {
          copy.disk = newDisk;
          copy.segmentBytes = Math.min(SEGMENT_BYTES, newDisk.checkpointSize());
        });
  }

  /** Returns these with other sizes of files. */
  public StoreSettings withSizes(long newSegmentBytes, long checkpointSize) {
    return with(
        copy -> {
          copy.segmentBytes = newSegmentBytes;
          copy.disk = new DiskSettings(disk.onDamage(), checkpointSize);
        });
  }

  /** Returns these with other limits. */
  public StoreSettings withLimits(int newValueBytesMax, long newPendingBytesMax) {
    return with(
        copy -> {
          copy.valueBytesMax = newValueBytesMax;
          copy.pendingBytesMax = newPendingBytesMax;
        });
  }

  /** Returns these with another size of records. */
  public StoreSettings withRecordBytes(int bytes) {
    return with(copy -> copy.recordBytes = bytes);
  }

  /** Returns these with another time for which removals are remembered. */
  public StoreSettings withRemovalsKept(Duration kept) {
    return with(copy -> copy.removalsKept = kept);
  }

  /** Returns these with another way to deal with damage. */
  public StoreSettings withDamage(DiskSettings.OnDamage newDamage) {
    return with(copy -> copy.disk = new DiskSettings(newDamage, disk.checkpointSize()));
  }

  /** Returns these with another codec. */
  public StoreSettings withCodec(ValueCodec newCodec) {
    return with(copy -> copy.codec = newCodec);
  }

  /** Returns these with another way to decide between concurrent writes. */
  public StoreSettings withConflicts(Conflicts newConflicts) {
    return with(copy -> copy.conflicts = newConflicts);
  }

  /** Returns these with another clock. */
  public StoreSettings withTime(InstantSource newTime) {
    return with(copy -> copy.time = newTime);
  }

  /** Returns these for a store that has some entries in common with those of other nodes. */
  public StoreSettings withShared(Predicate<Key> newShared) {
    return with(copy -> copy.shared = newShared);
  }

  private StoreSettings with(Consumer<Copy> change) {
    Copy copy = new Copy(this);
    change.accept(copy);
    return new StoreSettings(
        copy.segmentBytes,
        copy.disk,
        checkpointInterval,
        copy.valueBytesMax,
        copy.recordBytes,
        copy.pendingBytesMax,
        copy.removalsKept,
        copy.codec,
        copy.conflicts,
        copy.time,
        copy.shared);
  }

  /** What can be set otherwise. */
  private static final class Copy {

    long segmentBytes;
    DiskSettings disk;
    int valueBytesMax;
    int recordBytes;
    long pendingBytesMax;
    Duration removalsKept;
    ValueCodec codec;
    Conflicts conflicts;
    InstantSource time;
    @Nullable Predicate<Key> shared;

    Copy(StoreSettings of) {
      this.segmentBytes = of.segmentBytes;
      this.disk = of.disk;
      this.valueBytesMax = of.valueBytesMax;
      this.recordBytes = of.recordBytes;
      this.pendingBytesMax = of.pendingBytesMax;
      this.removalsKept = of.removalsKept;
      this.codec = of.codec;
      this.conflicts = of.conflicts;
      this.time = of.time;
      this.shared = of.shared;
    }
  }
}
