package io.starling.events;

import io.starling.kit.log.LocalLog;
import io.starling.kit.log.LogFiles;
import io.starling.kit.log.LogUser;
import io.starling.kit.log.ReplicatedLog;
import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.port.HistorySettings;
import io.starling.store.disk.Folder;
import io.starling.store.log.JournalEntry;
import io.starling.store.log.JournalKeys;
import io.starling.store.log.Redaction;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.util.List;

/** A log with one copy, whose methods return when its files have changed. */
final class LoneLog implements LogUser<JournalEntry>, AutoCloseable {

  private static final Uri REALM = Uri.of("realm1");

  private final EventWork work;
  private final ReplicatedLog<JournalEntry> log;
  private final EventWriter writer = new EventWriter(REALM);

  /** Opens a log, which uses the threads of some work. */
  LoneLog(EventWork work, Folder folder, HistorySettings history) {
    this.work = work;
    var index = new LogFiles.Index(new TopicKeys(history), HistoryContext.NONE.indexMemory(REALM));
    LogFiles files = new LogFiles(folder, JournalKeys.NONE, Redaction.NONE, index);
    ReplicatedLog.Setup setup =
        new ReplicatedLog.Setup(
            new ReplicatedLog.Name("history", "test"), files, HistoryWriter.policyOf(history), 0);
    HistoryNetwork alone =
        new HistoryNetwork(
            new EventStorage.Name(REALM, history.match(), history.uri()),
            new Incarnation(0),
            () -> false,
            () -> null);
    this.log = new ReplicatedLog<>(work.logs(), setup, this, alone);
  }

  LocalLog own() throws IOException {
    return log.local().own();
  }

  /** Writes a batch of one entry. */
  void add(JournalEntry entry) {
    log.append(entry);
    log.whenWritten().join();
  }

  void add(Entry event) {
    add(writer.write(event, null));
  }

  /** Starts a step of the background work. */
  void tick() {
    work.logs().tick(List.of(log));
  }

  /** Starts to delete all entries. */
  void clear() {
    log.clear();
  }

  @Override
  public long bytesOf(JournalEntry entry) {
    return entry.bytes().length;
  }

  @Override
  public List<JournalEntry> encode(List<JournalEntry> entries) {
    return entries;
  }

  @Override
  public void close() {
    log.close();
  }
}
