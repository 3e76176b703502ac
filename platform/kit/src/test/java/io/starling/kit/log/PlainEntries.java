package io.starling.kit.log;

import io.starling.store.disk.Folder;
import io.starling.store.log.JournalEntry;
import io.starling.store.log.JournalKeys;
import java.io.IOException;
import java.util.List;

/** A user whose messages are entries already. */
final class PlainEntries implements LogUser<JournalEntry> {

  /** The entries from this id on go to their replica first. */
  static final long REPLICA_FIRST_IDS = 1L << 40;

  static ReplicatedLog<JournalEntry> open(
      LogHost host, Folder folder, LogPolicy policy, LogNetwork network) {
    ReplicatedLog<JournalEntry> log =
        new ReplicatedLog<>(host, setup(folder, policy), new PlainEntries(), network);
    log.tidy();
    return log;
  }

  static ReplicatedLog.Setup setup(Folder folder, LogPolicy policy) {
    return new ReplicatedLog.Setup(
        new ReplicatedLog.Name("log", "test"), new LogFiles(folder, JournalKeys.NONE), policy, 0);
  }

  static boolean contains(LocalLogs logs, long id) throws IOException {
    for (LocalLog log : logs.all()) {
      if (log.numberOf(id) > 0) {
        return true;
      }
    }
    return false;
  }

  @Override
  public boolean goesToReplicaFirst(JournalEntry message) {
    return message.id() >= REPLICA_FIRST_IDS;
  }

  @Override
  public long bytesOf(JournalEntry message) {
    return message.bytes().length;
  }

  @Override
  public List<JournalEntry> encode(List<JournalEntry> messages) {
    return messages;
  }
}
