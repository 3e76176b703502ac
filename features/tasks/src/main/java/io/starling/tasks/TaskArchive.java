package io.starling.tasks;

import io.starling.administration.backup.EventArchive;
import io.starling.kit.BackupLoad;
import io.starling.kit.log.LocalLog;
import io.starling.kit.log.LogFiles;
import io.starling.kit.log.LogRestore;
import io.starling.store.disk.FileFolder;
import io.starling.store.disk.OpenFiles;
import io.starling.store.log.JournalEntry;
import io.starling.tasks.log.TaskLog;
import io.starling.tasks.run.RealmTasks;
import io.starling.tasks.state.Fields;
import io.starling.tasks.state.LogEntry;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.ValueCodec;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Copies the task logs into a backup, and restores them. A chunk is one page of one sequence. */
final class TaskArchive implements EventArchive {

  private static final Duration PATIENCE = Duration.ofSeconds(15);

  private final TaskStorage storage;

  TaskArchive(TaskStorage storage) {
    this.storage = storage;
  }

  private List<RealmTasks> in(Collection<Uri> realms) {
    return storage.all().stream().filter(tasks -> realms.contains(tasks.realm())).toList();
  }

  @Override
  public List<String> survey(Uri realm) {
    return EventArchive.counted(new TaskAdministration(storage).count(realm), "task");
  }

  @Override
  public Outcome write(Collection<Uri> realms, Sink sink) throws IOException {
    awaitNewPeers(realms);
    long entries = 0;
    List<String> gaps = new ArrayList<>();
    for (RealmTasks tasks : in(realms)) {
      if (tasks.isLagging()) {
        gaps.add("this node does not have all tasks of realm " + tasks.realm() + " yet");
      }
      Map<LocalLog, Long> cursors = new HashMap<>();
      LogEntry.Floor floor;
      entries += copy(tasks, cursors, sink);
      do { // A compaction can have moved entries to the end.
        floor = tasks.log().table().floor();
        entries += copy(tasks, cursors, sink);
      } while (!floor.equals(tasks.log().table().floor()));
    }
    return new Outcome(
        entries == 0 ? List.of() : List.of(new Count("task_records", entries)), List.of(), gaps);
  }

  /** A member that has just returned no longer counts as missing, but may bring newer tasks. */
  private void awaitNewPeers(Collection<Uri> realms) throws InterruptedIOException {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    try {
      while (in(realms).stream().anyMatch(RealmTasks::awaitsNewPeer)
          && System.nanoTime() - deadline < 0) {
        Thread.sleep(RealmTasks.TICK_MILLIS);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the backup was interrupted");
    }
  }

  private static long copy(RealmTasks tasks, Map<LocalLog, Long> cursors, Sink sink)
      throws IOException {
    ValueCodec codec = new ValueCodec(SerializerFormat.CBOR);
    long copied = 0;
    for (LocalLog log : tasks.log().replicated().local().all()) {
      long last = log.latest();
      long next =
          Math.max(
              cursors.getOrDefault(log, 0L), tasks.log().table().floor().of(log.sequence()) + 1);
      while (next <= last) {
        List<JournalEntry> page = log.has(next) ? log.page(next) : List.of();
        if (log.has(next)) {
          List<?> entries =
              page.stream().map(it -> List.of(it.id(), it.millis(), it.bytes())).toList();
          sink.write(codec.write(List.of(tasks.realm().text(), log.sequence(), next, entries)));
          copied += page.size();
          next += page.size();
        } else {
          next = log.oldest();
        }
      }
      cursors.put(log, next);
    }
    return copied;
  }

  /** Writes the tasks of the loaded realms into a stopped node's data directory. */
  static List<String> restore(BackupLoad backup) throws IOException {
    Path folder = backup.prepareFolder(TaskStorage.FOLDER);
    ValueCodec codec = new ValueCodec(SerializerFormat.CBOR);
    Map<String, LogRestore> logs = new TreeMap<>();
    try (OpenFiles files = new OpenFiles(folder, TaskStorage.OPEN_FILES)) {
      try {
        backup
            .archives()
            .read(
                TaskStorage.FOLDER,
                chunk -> {
                  Fields in = new Fields(codec.read(chunk, _ -> {}));
                  String realm = in.text();
                  Integer incarnation = backup.incarnations().get(realm);
                  if (incarnation != null) {
                    Path path = folder.resolve(TaskStorage.folderName(Uri.of(realm), incarnation));
                    LogFiles where = new LogFiles(new FileFolder(files, path), backup.keys());
                    logs.computeIfAbsent(
                            realm,
                            _ -> new LogRestore(where, TaskLog.policy(1), new SecureRandom()))
                        .write(
                            in.number(),
                            in.number(),
                            in.list().stream().map(Fields::new).map(TaskArchive::entry).toList());
                  }
                });
      } finally {
        for (LogRestore log : logs.values()) {
          log.close();
        }
      }
    }
    return logs.keySet().stream()
        .map(realm -> "the tasks of " + realm + " are in " + backup.data())
        .toList();
  }

  private static JournalEntry entry(Fields in) {
    return new JournalEntry(in.number(), in.number(), in.bytes());
  }
}
