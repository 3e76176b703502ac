package io.starling.store.log;

import io.starling.store.disk.DamagedException;
import io.starling.store.disk.Disk;
import io.starling.store.disk.DiskFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Numbered records, durable in the order in which they were appended.
 *
 * <p>The files are segments ({@code log-NUMBER}, named for their first record), checkpoints ({@code
 * checkpoint-NUMBER}, named for their last record; two are kept), and a {@code superblock}. A
 * checkpoint starts a new segment, so the records before the older checkpoint can be deleted as
 * whole files.
 *
 * <p>Threads: one at a time.
 */
public final class Log implements Closeable {

  private static final Logger LOG = LoggerFactory.getLogger(Log.class);
  private static final int KEPT_CHECKPOINTS = 2;

  /** The largest buffer that is kept: hundreds of logs may be open. */
  private static final int BUFFER = 64 << 10;

  /** The probe file that tests for free disk space. */
  private static final String ROOM = "room";

  private static final int ROOM_BYTES = 64 << 10;

  /**
   * What recovery found when the log was opened.
   *
   * @param wasTorn whether a torn write, as left by a power cut, was truncated
   * @param wasCut whether the log was truncated because of damage
   * @param spoiledCheckpoints the number of unreadable checkpoints
   */
  public record Opening(boolean wasTorn, boolean wasCut, int spoiledCheckpoints) {}

  private final Disk disk;
  private final LogSettings settings;
  private final Superblock superblock;
  private final UUID node;
  private int generation;
  private final long epoch;
  private final Opening opening;
  private final long cutRecords;
  private final List<Cut> cuts;
  private final List<Segment> segments;
  private final List<Long> checkpoints;
  private DiskFile file;

  /** The length of the open segment, all of which is synced. */
  private long size;

  /** The number of the last record, which is synced. */
  private long last;

  private long acknowledged;
  private long syncs;
  private ByteBuffer buffer = ByteBuffer.allocate(0);
  private @Nullable LogFailedException failure;

  private Log(Disk disk, LogSettings settings, Recovery recovery) throws IOException {
    this.disk = disk;
    this.settings = settings;
    this.superblock = recovery.superblock();
    this.node = recovery.node();
    this.generation = recovery.generation();
    this.epoch = recovery.epoch();
    this.opening = recovery.opening();
    this.cutRecords = recovery.cutRecords();
    this.cuts = recovery.cuts();
    this.segments = recovery.segments();
    this.checkpoints = recovery.checkpoints();
    boolean isNew = segments.isEmpty() && recovery.last() == 0;
    this.last = isNew ? settings.freshFirst() - 1 : recovery.last();
    if (segments.isEmpty() || segments.getLast().base() <= lastCheckpoint()) {
      this.file = begin(new Segment(last + 1));
    } else {
      this.file = disk.open(segments.getLast().name());
      this.size = file.size();
    }
    this.acknowledged = last;
  }

  /**
   * Opens or creates a log that is never replayed and has no checkpoints. Only the last segment is
   * read, so a long log opens as fast as a short one.
   *
   * @throws DamagedException as for {@link #open(Disk, LogSettings, Replay)}
   */
  static Log open(Disk disk, LogSettings settings) throws IOException {
    return recovered(disk, settings, null);
  }

  /**
   * Opens or creates a log, and replays it.
   *
   * @throws DamagedException if acknowledged data is missing or corrupt, unless the settings allow
   *     truncating it; regardless of the settings if all checkpoints are damaged and the log no
   *     longer starts at record 1
   */
  public static Log open(Disk disk, LogSettings settings, Replay replay) throws IOException {
    return recovered(disk, settings, replay);
  }

  private static Log recovered(Disk disk, LogSettings settings, @Nullable Replay replay)
      throws IOException {
    Recovery recovery = new Recovery(disk, settings, replay);
    try {
      recovery.run();
      return new Log(disk, settings, recovery);
    } catch (IOException | RuntimeException failure) {
      recovery.closeSuperblock();
      throw failure;
    }
  }

  /**
   * Appends one record per payload, and returns once all are synced.
   *
   * <p>If it throws and {@link #failure()} is null, nothing was appended, and the call can be
   * retried.
   *
   * @param kind 0 to 255
   * @return the number of the last record
   * @throws LogFailedException if the state on disk is unknown
   */
  public long append(int kind, List<ByteBuffer> payloads) throws IOException {
    return append(kind, payloads, () -> {});
  }

  /** Like the other method, with a task that runs between the write and the sync. */
  long append(int kind, List<ByteBuffer> payloads, Runnable beforeSync) throws IOException {
    check();
    if (size >= settings.segmentBytes()) {
      roll();
    }
    ByteBuffer frames = encode(kind, payloads);
    int length = frames.remaining();
    try {
      file.write(size, frames);
    } catch (IOException notWritten) {
      takeBack();
      throw notWritten;
    }
    try {
      beforeSync.run();
    } catch (RuntimeException | Error bug) { // Others may know the records by now.
      throw fail(new IOException(bug));
    }
    sync(file);
    size += length;
    last += payloads.size();
    return last;
  }

  /**
   * Where a log ends.
   *
   * @param segments the number of its segments
   * @param size the length of the last of them
   * @param last the number of the last record
   */
  public record End(int segments, long size, long last) {}

  /** Returns where the log ends now. */
  public End end() {
    return new End(segments.size(), size, last);
  }

  /**
   * Rolls the log back to an earlier end. Only appends may have happened since then, and their
   * records must not have been acknowledged.
   *
   * @throws LogFailedException if the state on disk is unknown
   */
  public void takeBack(End end) throws IOException {
    check();
    if (last == end.last && segments.size() == end.segments) {
      return;
    }
    try {
      while (segments.size() > end.segments) { // The latest first, so that there is never a gap.
        file.close();
        disk.delete(segments.removeLast().name());
        disk.syncDirectory();
        file = disk.open(segments.getLast().name());
      }
      file.truncate(end.size);
    } catch (IOException unknown) {
      throw fail(unknown);
    }
    sync(file);
    size = end.size;
    last = end.last;
  }

  private ByteBuffer encode(int kind, List<ByteBuffer> payloads) {
    long length = 0;
    for (ByteBuffer payload : payloads) {
      length += Frame.HEADER + payload.remaining();
    }
    ByteBuffer frames = bufferOf(Math.toIntExact(length));
    long number = last;
    for (ByteBuffer payload : payloads) {
      Frame.write(++number, last, kind, payload, frames);
    }
    return frames.flip();
  }

  private ByteBuffer bufferOf(int length) {
    if (length > BUFFER) {
      return ByteBuffer.allocate(length);
    }
    if (buffer.capacity() < length) {
      buffer = ByteBuffer.allocate(Math.min(BUFFER, 2 * length));
    }
    return buffer.clear();
  }

  /** Truncates the remains of a failed write, so that refused records never reappear. */
  private void takeBack() throws LogFailedException {
    try {
      file.truncate(size);
    } catch (IOException unknown) {
      throw fail(unknown);
    }
    sync(file);
  }

  private void sync(DiskFile synced) throws LogFailedException {
    try {
      synced.sync();
      syncs++;
    } catch (IOException unknown) {
      throw fail(unknown);
    }
  }

  private LogFailedException fail(IOException cause) {
    failure = new LogFailedException(cause);
    return failure;
  }

  private void check() throws LogFailedException {
    if (failure != null) {
      throw failure;
    }
  }

  /** Begins a new segment, unless the open one has no record. */
  void roll() throws IOException {
    if (last + 1 == segments.getLast().base()) {
      return;
    }
    DiskFile full = file;
    file = begin(new Segment(last + 1));
    full.close();
  }

  private DiskFile begin(Segment segment) throws IOException {
    disk.delete(segment.name()); // Left by an attempt that failed.
    DiskFile begun = disk.create(segment.name());
    try {
      begun.write(0, segment.header());
    } catch (IOException notWritten) {
      begun.close();
      try {
        disk.delete(segment.name());
      } catch (IOException unknown) {
        throw fail(unknown);
      }
      syncDirectory(); // Its records go to the previous segment, which recovery must read.
      throw notWritten;
    }
    sync(begun);
    syncDirectory();
    segments.add(segment);
    size = Segment.HEADER;
    return begun;
  }

  private void syncDirectory() throws LogFailedException {
    try {
      disk.syncDirectory();
    } catch (IOException unknown) {
      throw fail(unknown);
    }
  }

  /**
   * Records the last synced record in the superblock, so that recovery can detect its loss. The
   * records are durable without this, so a failed call can be retried.
   */
  public void noteAcknowledged() throws IOException {
    check();
    if (acknowledged == last) {
      return;
    }
    superblock.write(node, generation, epoch, last);
    syncs++;
    acknowledged = last;
  }

  /**
   * Records the last synced record in the superblock, without a sync. Recovery then detects a loss
   * after a kill, and usually after a power cut. Only for logs that are never replayed.
   */
  void mentionAcknowledged() {
    try {
      superblock.mention(last);
    } catch (IOException failure) { // The records are safe without it.
      LOG.atDebug().addKeyValue("error", failure).log("the superblock is not written");
    }
  }

  /** Gives a closed log the identity of another node. */
  public static void reassign(Disk disk, UUID node) throws IOException {
    try (Superblock superblock = Superblock.open(disk)) {
      Superblock.Facts facts = Objects.requireNonNull(superblock.facts());
      superblock.write(node, facts.generation(), facts.epoch(), facts.acknowledged());
    }
  }

  /** Starts a new generation because records were lost, as after a truncation. */
  void beginGeneration() throws IOException {
    check();
    generation++;
    acknowledged = -1; // Forces the superblock write.
    try {
      noteAcknowledged();
    } catch (IOException unknown) { // Either generation may be on disk.
      throw fail(unknown);
    }
  }

  /** Returns true if the superblock needs no update: it is current, or the log has failed. */
  public boolean isAcknowledgedNoted() {
    return acknowledged == last || failure != null;
  }

  /** Begins a checkpoint of all current records. Call {@link #finished} when it is complete. */
  public CheckpointFile beginCheckpoint() throws IOException {
    check();
    roll();
    return new CheckpointFile(disk, last);
  }

  /** Registers a synced checkpoint, and deletes the files that are now obsolete. */
  public void finished(CheckpointFile checkpoint) throws IOException {
    checkpoints.add(checkpoint.record());
    if (checkpoints.size() < KEPT_CHECKPOINTS) {
      return;
    }
    while (checkpoints.size() > KEPT_CHECKPOINTS) {
      disk.delete(Names.numbered(CheckpointFile.PREFIX, checkpoints.removeFirst()));
    }
    disk.syncDirectory(); // A leftover checkpoint without its log would look like damage.
    while (segments.size() > 1 && segments.get(1).base() <= checkpoints.getFirst() + 1) {
      disk.delete(segments.removeFirst().name());
    }
    LOG.atDebug().addKeyValue("record", checkpoint.record()).log("checkpoint written");
  }

  /** Removes the first segment, which is not the open one. */
  void dropFirst() throws IOException {
    check();
    disk.delete(segments.getFirst().name()); // It stays the first one when this fails.
    segments.removeFirst();
    syncDirectory(); // If only a later deletion were durable, the gap would look like damage.
  }

  private long lastCheckpoint() {
    return checkpoints.isEmpty() ? 0 : checkpoints.getLast();
  }

  /** Tests for free space by writing and deleting a small file. */
  public boolean hasRoom() {
    try {
      disk.delete(ROOM);
      try (DiskFile tried = disk.create(ROOM)) {
        tried.write(0, ByteBuffer.allocate(ROOM_BYTES));
        tried.sync();
      } finally {
        disk.delete(ROOM);
      }
      return true;
    } catch (IOException full) {
      return false;
    }
  }

  /** Returns why the log has failed; null if it has not. */
  public @Nullable LogFailedException failure() {
    return failure;
  }

  /** Returns the number of the last record; 0 when there is none. */
  public long last() {
    return last;
  }

  /** Returns the node's identity, created once per directory. */
  public UUID node() {
    return node;
  }

  /** Returns 1 plus the number of times that the log was truncated or lost records. */
  public int generation() {
    return generation;
  }

  /** Returns how often the log was opened. */
  public long epoch() {
    return epoch;
  }

  public Opening opening() {
    return opening;
  }

  /** Returns the cuts from this and all earlier recoveries. Any thread can call it. */
  public List<Cut> cuts() {
    return cuts;
  }

  static long identityOf(UUID node, int generation) {
    return 31 * node.getLeastSignificantBits() + generation;
  }

  /** See {@link Journal#cutEntries}. */
  long cutRecords() {
    return cutRecords;
  }

  /** Returns the number of syncs. */
  public long syncs() {
    return syncs;
  }

  /** Returns the segments in order; the last one is open. */
  List<Segment> all() {
    return segments;
  }

  /** Updates the superblock if possible, and closes the files. All appends are already synced. */
  @Override
  public void close() throws IOException {
    try {
      if (failure == null) {
        noteAcknowledged();
      }
    } finally {
      superblock.close();
      file.close();
    }
  }
}
