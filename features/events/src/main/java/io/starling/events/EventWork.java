package io.starling.events;

import io.starling.kit.LogThreads;
import io.starling.kit.log.LogHost;
import io.starling.router.loop.GuardedWork;
import io.starling.store.disk.OpenFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads, clocks and open files that a node's histories share.
 *
 * <p>Threads: safe for all.
 */
final class EventWork extends LogThreads {

  private static final Logger LOG = LoggerFactory.getLogger(EventWork.class);

  /** Each log keeps two files open, so the 128 busiest logs never have to reopen one. */
  static final int OPEN_FILES = 256;

  private final Path folder;
  private final OpenFiles openFiles;
  private final EventSettings settings;
  private final Clock clock;
  private final RetentionClock retention;
  private final Generations generations;
  private final ExecutorService removals = pool("events-removal-", 1);
  private final LogHost logs;
  private final AtomicBoolean hasStarted = new AtomicBoolean();

  /**
   * Starts no thread yet.
   *
   * @param folder on the disk that holds the events
   */
  EventWork(Path folder, EventSettings settings, Clock clock) {
    super("events");
    this.folder = folder;
    this.openFiles = new OpenFiles(folder, OPEN_FILES);
    this.settings = settings;
    this.clock = clock;
    HistoryFolders folders = new HistoryFolders(folder);
    this.retention =
        new RetentionClock(folders.clock(), clock, System::nanoTime, folders::lastWrite);
    this.logs = new LogHost(this, settings.queueSize(), settings.repairRate());
    this.generations = new Generations(folders, this::onRemoved);
  }

  /** Returns the file descriptors that all logs share. */
  OpenFiles openFiles() {
    return openFiles;
  }

  LogHost logs() {
    return logs;
  }

  Clock clock() {
    return clock;
  }

  Generations generations() {
    return generations;
  }

  /** Returns the clock by which events expire. */
  RetentionClock retention() {
    return retention;
  }

  long unixMillis() {
    return clock.millis();
  }

  /**
   * Starts the periodic tasks, unless they are running.
   *
   * @param often runs once a second, and must not wait for the disk
   * @param seldom runs once a minute, and must not wait either
   */
  void start(Runnable often, Runnable seldom) {
    if (hasStarted.compareAndSet(false, true)) {
      repeat("events-space", Duration.ZERO, Duration.ofSeconds(1), this::measureSpace);
      repeat("events-tick", Duration.ofSeconds(1), Duration.ofSeconds(1), often);
      repeat("events-retention", Duration.ofMinutes(1), Duration.ofMinutes(1), seldom);
    }
  }

  /** Runs a task that may wait for the disk, now and every hour. */
  void hourly(Runnable task) {
    GuardedWork sweep = new GuardedWork("events-sweep");
    repeat(
        "events-sweep",
        Duration.ZERO,
        Duration.ofHours(1),
        () -> write(() -> sweep.attempt(task::run)));
  }

  /**
   * Runs a task on the files of a removed history, unless the node is stopping. These tasks run one
   * at a time, and may wait for the store.
   */
  void onRemoved(Runnable task) {
    try {
      removals.execute(task);
    } catch (RejectedExecutionException _) {
      LOG.debug("work on removed histories has stopped");
    }
  }

  @Override
  public long expiryMillis(Duration age) {
    return retention.millis(age);
  }

  private void measureSpace() {
    try {
      logs.setHasSpace(Files.getFileStore(folder).getUsableSpace() >= settings.spaceLeft());
    } catch (IOException unknown) {
      logs.setHasSpace(true); // The folder may not exist yet. Writes report other errors.
    }
  }

  /** Stops the threads after their queued tasks. */
  @Override
  public void close() {
    super.close();
    removals.close();
    if (hasStarted.get()) {
      retention.save();
    }
  }
}
