package io.starling.events;

import io.starling.kit.data.Damage;
import io.starling.router.loop.GuardedWork;
import io.starling.router.memory.RetainedEvents;
import io.starling.router.memory.RetainedStorage;
import io.starling.router.port.Outlet.Failure;
import io.starling.store.log.JournalKeys;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the retained events of all realms on disk. Writes are batched, and store only each topic's
 * latest state.
 *
 * <pre>
 *   a loop changes a topic -> RetainedFile.changed -> a thread, a second later: RetainedFile.write
 * </pre>
 *
 * <p>A publisher that waits for the disk starts the write at once. Publishers that arrive during a
 * write share the next one.
 *
 * <p>Threads: safe for all. {@link #open} and what it returns never wait for the disk.
 */
final class RetainedOnDisk implements RetainedStorage, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(RetainedOnDisk.class);
  private static final long CLOSE_SECONDS = 10;

  private final HistoryFolders folders;
  private final JournalKeys keys;
  private final InstantSource clock;
  private final Duration pause;
  private final ToIntFunction<Uri> incarnations;
  private final Map<Uri, RetainedFile> files = new ConcurrentHashMap<>();

  /** The records loaded at startup, until all realms have taken them. */
  private final Map<Uri, Collection<RetainedRecord>> found = new ConcurrentHashMap<>();

  private final AtomicBoolean isDue = new AtomicBoolean();
  private final GuardedWork writes = new GuardedWork("events-retained");
  private final ScheduledThreadPoolExecutor thread =
      new ScheduledThreadPoolExecutor(
          1,
          Thread.ofPlatform().daemon().name("events-retained").factory(),
          new ThreadPoolExecutor.DiscardPolicy());

  /**
   * Creates a storage, and opens no file yet.
   *
   * @param keys encrypt the events
   * @param pause how long changes are batched before a write
   * @param incarnations returns the current {@link Incarnation} of a realm
   */
  RetainedOnDisk(
      HistoryFolders folders,
      JournalKeys keys,
      InstantSource clock,
      Duration pause,
      ToIntFunction<Uri> incarnations) {
    this.folders = folders;
    this.keys = keys;
    this.clock = clock;
    this.pause = pause;
    this.incarnations = incarnations;
  }

  /** Loads these realms' retained events from disk. */
  void read(Collection<Uri> realms) {
    realms.stream().map(this::file).filter(RetainedFile::exists).forEach(this::read);
  }

  private void read(RetainedFile file) {
    try {
      Collection<RetainedRecord> records = file.read();
      files.put(file.realm(), file);
      if (!records.isEmpty()) {
        found.put(file.realm(), records);
      }
    } catch (IOException | RuntimeException failure) {
      LOG.atError()
          .addKeyValue("realm", file.realm())
          .addKeyValue("error", failure)
          .log("retained events cannot be read");
    }
  }

  private RetainedFile file(Uri realm) {
    return new RetainedFile(folders.retained(realm), realm, incarnation(realm), keys, clock);
  }

  @Override
  public int incarnation(Uri realm) {
    return incarnations.applyAsInt(realm);
  }

  @Override
  public Collection<Uri> realms() {
    return found.keySet();
  }

  /** Frees the loaded records, once all realms have taken them. */
  void forgetRead() {
    found.clear();
  }

  @Override
  public Consumer<Uri> open(Uri realm, RetainedEvents events, long now) {
    RetainedFile file = files.computeIfAbsent(realm, this::file);
    if (file.incarnation() != events.incarnation()) {
      return _ -> {}; // The realm is being replaced, and is opened again after that.
    }
    Collection<RetainedRecord> records = found.get(realm);
    if (records != null) {
      EventReader reader = new EventReader();
      for (RetainedRecord record : records) {
        record.changes(reader, clock.millis()).forEach(change -> events.put(change, now));
      }
    }
    return topic -> {
      file.changed(topic, events);
      writeLater();
    };
  }

  @Override
  public boolean whenStored(Uri realm, Consumer<@Nullable Failure> then) {
    RetainedFile file = files.get(realm);
    if (file != null && file.addWaiter(then)) {
      thread.execute(file::writeForWaiters);
    }
    return file != null;
  }

  private void writeLater() {
    if (!isDue.get() && isDue.compareAndSet(false, true)) {
      Future<?> _ = thread.schedule(this::writeAll, pause.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  private void writeAll() {
    isDue.set(false); // First, since more may change.
    for (RetainedFile file : files.values()) {
      if (!writes.attempt(() -> writeOrRetry(file))) {
        writeLater();
      }
    }
  }

  private void writeOrRetry(RetainedFile file) {
    if (!file.write()) {
      writeLater();
    }
  }

  /** See {@link RetainedFile#purge}. */
  void purge(Uri realm, RetainedEvents events) throws IOException {
    RetainedFile file = files.get(realm);
    if (file != null && file.incarnation() == events.incarnation()) {
      file.purge(events);
    }
  }

  /** Returns whether a realm's latest write has succeeded. */
  boolean isWritten(Uri realm) {
    RetainedFile file = files.get(realm);
    return file != null && file.trouble() == null;
  }

  List<Damage> damage() {
    return files.values().stream().flatMap(RetainedFile::damage).toList();
  }

  /** Returns the realms whose retained events cannot be written, with the reason. */
  Map<String, String> troubles() {
    Map<String, String> troubles = new TreeMap<>();
    files.forEach(
        (realm, file) -> {
          String trouble = file.trouble();
          if (trouble != null) {
            troubles.put("retained events of " + realm, trouble);
          }
        });
    return troubles;
  }

  /** Writes nothing more for a realm that is gone, so that its files can be deleted. */
  void removeRealm(Uri realm) {
    found.remove(realm);
    RetainedFile gone = files.remove(realm);
    if (gone != null) {
      gone.end();
    }
  }

  /** Writes all changes now, and waits. */
  void write() {
    await(this::writeAll);
  }

  private void await(Runnable task) {
    if (thread.isShutdown()) {
      return; // The executor would discard the task, and its future would never complete.
    }
    try {
      thread.submit(task).get(CLOSE_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException late) {
      LOG.atWarn()
          .addKeyValue("error", late)
          .log("some retained events could not be written to disk");
    }
  }

  /** Writes the remaining changes if possible, and closes the files. */
  @Override
  public void close() {
    write();
    await(() -> files.values().forEach(RetainedFile::end));
    thread.shutdownNow();
  }
}
