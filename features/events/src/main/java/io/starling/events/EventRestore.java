package io.starling.events;

import io.starling.events.EventStorage.Name;
import io.starling.events.backup.Chunk;
import io.starling.kit.log.LocalLog;
import io.starling.kit.log.LogFiles;
import io.starling.kit.log.LogPolicy;
import io.starling.kit.log.LogRestore;
import io.starling.store.disk.FileFolder;
import io.starling.store.disk.OpenFiles;
import io.starling.store.log.JournalKeys;
import io.starling.wamp.uri.Uri;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes the events of a backup into the data directory of a stopped node. See {@link LogRestore}.
 *
 * <p>Threads: belongs to one thread.
 */
public final class EventRestore implements Closeable {

  /** The name of the events' archive in a backup. */
  public static final String ARCHIVE = "events";

  private final HistoryFolders folders;
  private final OpenFiles files;
  private final JournalKeys keys;
  private final Set<Uri> realms;

  /** Restores the current history. */
  private @Nullable LogRestore logs;

  private Chunk.@Nullable History history;
  private long events;

  /**
   * Prepares to restore the events of some realms, and deletes what an interrupted attempt has
   * written. Call {@link #requireAbsent} before the first attempt.
   *
   * @param data the node's data directory
   */
  public EventRestore(Path data, Set<Uri> realms, JournalKeys keys) throws IOException {
    Path folder = data.resolve(EventFeature.FOLDER);
    this.folders = new HistoryFolders(folder);
    for (Uri realm : realms) {
      FileFolder.deleteOrThrow(folders.of(realm));
    }
    this.files = new OpenFiles(folder, EventWork.OPEN_FILES);
    this.keys = keys;
    this.realms = Set.copyOf(realms);
  }

  /** Throws if one of the realms has events in a data directory. */
  public static void requireAbsent(Path data, Set<Uri> realms) throws IOException {
    HistoryFolders folders = new HistoryFolders(data.resolve(EventFeature.FOLDER));
    folders.migrate();
    for (Uri realm : realms) {
      if (Files.exists(folders.of(realm))) {
        throw new IOException(
            folders.of(realm)
                + " already contains events; use an empty data directory, or keep those events"
                + " with --without-events");
      }
    }
  }

  /** Writes the next chunk of the backup, unless it belongs to a realm that is not restored. */
  public void write(byte[] encoded) throws IOException {
    Chunk chunk = Chunk.decode(encoded);
    if (realms.contains(chunk.realm())) {
      switch (chunk) {
        case Chunk.Durable durable -> write(durable);
        case Chunk.Retained retained -> write(retained);
      }
    }
  }

  private void write(Chunk.Retained chunk) throws IOException {
    Uri realm = chunk.realm();
    new RetainedFile(folders.retained(realm), realm, 0, keys, InstantSource.system())
        .restore(chunk.records().stream().map(RetainedRecord::new).toList());
  }

  private void write(Chunk.Durable chunk) throws IOException {
    Chunk.History of = chunk.history();
    Path folder = folders.of(new Name(of.realm(), of.match(), of.uri()));
    LogRestore current = logs;
    if (current == null || !of.equals(history)) {
      closeLogs();
      new Generations(folders, Runnable::run).enter(folder, of.generation(), (_, _) -> {});
      LogFiles where = new LogFiles(new FileFolder(files, folder), keys);
      current = new LogRestore(where, LogPolicy.ofSize(of.size()), new SecureRandom());
      logs = current;
      history = of;
    }
    current.write(chunk.sequence(), chunk.first(), chunk.events());
    events += chunk.events().stream().filter(event -> !LocalLog.isLost(event)).count();
  }

  private void closeLogs() throws IOException {
    if (logs != null) {
      logs.close();
    }
  }

  /** Returns the number of durable events that were written. */
  public long events() {
    return events;
  }

  @Override
  public void close() throws IOException {
    try (files) {
      closeLogs();
    }
  }
}
