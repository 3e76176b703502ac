package io.starling.store;

import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a store.
 *
 * @param segmentBytes the size at which the log starts a new file; at least 4 KiB
 * @param disk the checkpoint size and the response to damage
 * @param checkpointInterval a checkpoint is written when the last is this old and something has
 *     changed
 * @param valueBytesMax the maximum size of a value
 * @param recordBytes the approximate size of a log record. A larger transaction (keys, values and
 *     100 bytes per change) is split into several.
 * @param pendingBytesMax the queue size above which transactions are refused; a larger transaction
 *     is accepted if the queue is empty
 * @param removalsKept the minimum time for which a single node keeps a tombstone; ignored in a
 *     cluster
 * @param codec encodes values for the disk
 * @param conflicts resolves concurrent writes
 * @param time the wall clock
 * @param shared selects the replicated entries; null on a single node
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

  /** Also limits the segment size to the checkpoint size. */
  public StoreSettings withDisk(DiskSettings newDisk) {
    return with(
        copy -> {
          copy.disk = newDisk;
          copy.segmentBytes = Math.min(SEGMENT_BYTES, newDisk.checkpointSize());
        });
  }

  public StoreSettings withSizes(long newSegmentBytes, long checkpointSize) {
    return with(
        copy -> {
          copy.segmentBytes = newSegmentBytes;
          copy.disk = new DiskSettings(disk.onDamage(), checkpointSize);
        });
  }

  public StoreSettings withLimits(int newValueBytesMax, long newPendingBytesMax) {
    return with(
        copy -> {
          copy.valueBytesMax = newValueBytesMax;
          copy.pendingBytesMax = newPendingBytesMax;
        });
  }

  public StoreSettings withRecordBytes(int bytes) {
    return with(copy -> copy.recordBytes = bytes);
  }

  public StoreSettings withRemovalsKept(Duration kept) {
    return with(copy -> copy.removalsKept = kept);
  }

  public StoreSettings withDamage(DiskSettings.OnDamage newDamage) {
    return with(copy -> copy.disk = new DiskSettings(newDamage, disk.checkpointSize()));
  }

  public StoreSettings withCodec(ValueCodec newCodec) {
    return with(copy -> copy.codec = newCodec);
  }

  public StoreSettings withConflicts(Conflicts newConflicts) {
    return with(copy -> copy.conflicts = newConflicts);
  }

  public StoreSettings withTime(InstantSource newTime) {
    return with(copy -> copy.time = newTime);
  }

  /** Returns settings for a cluster node that replicates the matching entries. */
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

  /** A mutable copy of the settings that have a {@code with} method. */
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
