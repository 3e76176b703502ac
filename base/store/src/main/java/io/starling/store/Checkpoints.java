package io.starling.store;

import io.starling.store.log.CheckpointFile;
import io.starling.store.log.Log;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when the store writes a checkpoint, and cleans up after it.
 *
 * <p>Threads: the one of {@link Core}.
 */
final class Checkpoints {

  private static final Logger LOG = LoggerFactory.getLogger(Checkpoints.class);

  private final StoreSettings settings;
  private final Log log;
  private final StoreCounts counts;
  private final Consumer<Exception> onLogFailure;
  private long checkpointedMillis;
  private long logBytesSinceCheckpoint;
  private boolean isCheckpointing;

  /**
   * Starts the interval to the next checkpoint.
   *
   * @param onLogFailure is called when a failed checkpoint has made the log unusable
   */
  Checkpoints(
      StoreSettings settings,
      Log log,
      StoreCounts counts,
      Consumer<Exception> onLogFailure,
      long now) {
    this.settings = settings;
    this.log = log;
    this.counts = counts;
    this.onLogFailure = onLogFailure;
    this.checkpointedMillis = now;
  }

  /** Notes bytes of the log that no checkpoint includes. */
  void logged(long bytes) {
    logBytesSinceCheckpoint += bytes;
  }

  boolean isDue(long now) {
    boolean isLarge = logBytesSinceCheckpoint >= settings.disk().checkpointSize();
    boolean isOld = now - checkpointedMillis >= settings.checkpointInterval().toMillis();
    return isLarge || (isOld && logBytesSinceCheckpoint > 0);
  }

  /** Begins a checkpoint. Returns null if one is being written, or if it cannot be created. */
  @Nullable Checkpoint begin(View view, long now) {
    if (isCheckpointing) {
      return null;
    }
    checkpointedMillis = now;
    @Nullable CheckpointFile file = null;
    try {
      file = log.beginCheckpoint();
      Checkpoint checkpoint = new Checkpoint(file, view, settings.codec());
      isCheckpointing = true;
      logBytesSinceCheckpoint = 0;
      return checkpoint;
    } catch (IOException notBegun) {
      abandoned(file, notBegun);
      return null;
    }
  }

  /** Records a completed checkpoint, and deletes obsolete files. */
  void finished(Checkpoint checkpoint) {
    isCheckpointing = false;
    counts.add(StoreCounter.CHECKPOINTS, 1);
    try {
      log.finished(checkpoint.file());
    } catch (IOException notDeleted) {
      LOG.warn("old files of the store could not be deleted: {}", notDeleted.toString());
    }
  }

  /** Cleans up after a checkpoint that was not completed. */
  void abandoned(Checkpoint checkpoint, Exception reason) {
    isCheckpointing = false;
    if (reason instanceof StoreException.Closed) {
      remove(checkpoint.file());
    } else {
      abandoned(checkpoint.file(), reason);
    }
  }

  private void abandoned(@Nullable CheckpointFile file, Exception reason) {
    counts.add(StoreCounter.CHECKPOINT_FAILURES, 1);
    LOG.warn("a checkpoint could not be written, so the log keeps growing: {}", reason.toString());
    logBytesSinceCheckpoint =
        Math.max(logBytesSinceCheckpoint, settings.disk().checkpointSize() / 4 * 3);
    if (log.failure() != null) {
      onLogFailure.accept(reason);
    }
    if (file != null) {
      remove(file);
    }
  }

  private static void remove(CheckpointFile file) {
    try {
      file.abandon();
    } catch (IOException left) {
      LOG.warn("an incomplete checkpoint could not be deleted: {}", left.toString());
    }
  }
}
