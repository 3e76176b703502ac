package io.starling.mqtt.node;

import io.starling.administration.backup.EventArchive;
import io.starling.kit.BackupLoad;
import io.starling.mqtt.persistent.replica.SessionBackup;
import io.starling.mqtt.persistent.replica.SessionRestore;
import io.starling.mqtt.persistent.state.Owner;
import io.starling.store.disk.FileDisk;
import io.starling.store.log.Journal;
import io.starling.wamp.text.FailureText;
import io.starling.wamp.uri.Uri;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The persistent sessions and their queues in backups.
 *
 * <p>Threads: safe for all; waits for the store's thread.
 */
public final class SessionArchive implements EventArchive {

  /** The archive's name in a backup. */
  public static final String NAME = "mqtt";

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration REPAIR_POLL = Duration.ofMillis(10);

  private final StoreThread sessions;

  /** Creates the archive of a node's store. */
  public SessionArchive(StoreThread sessions) {
    this.sessions = sessions;
  }

  @Override
  public List<String> survey(Uri realm) {
    return EventArchive.counted(
        new StoreQueries(sessions).queued(realm.text()), "queued MQTT message");
  }

  @Override
  public Outcome write(Collection<Uri> realms, Sink sink) throws IOException {
    if (!sessions.isRunning()) {
      return new Outcome(List.of(), List.of());
    }
    Map<String, Integer> incarnations = new HashMap<>();
    realms.forEach(uri -> incarnations.put(uri.text(), sessions.host().incarnation(uri.text())));
    Predicate<Owner> isWanted =
        owner -> incarnations.getOrDefault(owner.realm(), -1) == owner.incarnation();
    CompletableFuture<@Nullable SessionBackup> started = new CompletableFuture<>();
    sessions.execute(store -> store.backUp(isWanted, started::complete));
    SessionBackup backup = await(started);
    if (backup == null) {
      throw new IOException("the MQTT sessions are unavailable; see 'starling alarm list'");
    }
    while (!backup.isFinished()) {
      sink.write(nextChunk(backup));
    }
    return new Outcome(
        List.of(
            new Count("mqtt_sessions", backup.sessions()),
            new Count("mqtt_messages", backup.messages())),
        Stream.concat(warnings(backup).stream(), earlyWarning().stream()).toList(),
        backup.omitted() > 0 ? warnings(backup) : List.of());
  }

  /** This is no gap, because a restore creates new realms, which never meet those sessions. */
  private Optional<String> earlyWarning() {
    long messages = sessions.store().earlyMessages();
    return messages == 0
        ? Optional.empty()
        : Optional.of(
            "the backup omits the MQTT messages that this node keeps for the sessions of other"
                + " nodes until it has joined them: "
                + messages);
  }

  private List<String> warnings(SessionBackup backup) {
    if (backup.omitted() > 0) {
      return List.of(
          "the backup omits queued MQTT messages that are stored only on unreachable nodes: "
              + backup.omitted()
              + " of "
              + (backup.omitted() + backup.messages()));
    }
    return sessions.host().isClusterComplete()
        ? List.of()
        : List.of(
            "the backup has all MQTT messages that this node knows of, but an unreachable node may"
                + " have queued others");
  }

  private byte[] nextChunk(SessionBackup backup) throws IOException {
    for (long tries = TIMEOUT.dividedBy(REPAIR_POLL); tries > 0; tries--) {
      byte[] chunk =
          await(
              CompletableFuture.supplyAsync(
                  backup::next, task -> sessions.execute(_ -> task.run())));
      if (chunk != null) {
        return chunk;
      }
      LockSupport.parkNanos(REPAIR_POLL.toNanos());
    }
    throw new IOException("a queued MQTT message is damaged, and its replica is unreachable");
  }

  private static <T extends @Nullable Object> T await(CompletableFuture<T> answer)
      throws IOException {
    try {
      return answer.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the node is stopping");
    } catch (TimeoutException slow) {
      throw new IOException("the MQTT session store does not answer", slow);
    } catch (ExecutionException failure) {
      throw new IOException(
          "the MQTT sessions cannot be read: " + FailureText.of(failure), failure);
    }
  }

  /** Adds a backup's sessions to the journal of a stopped node, and returns what to print. */
  public static List<String> restore(BackupLoad backup) throws IOException {
    try (Loader loader = new Loader(backup)) {
      backup.archives().read(NAME, loader);
      SessionRestore restore = loader.restore;
      return restore == null
          ? List.of()
          : List.of(
              restore.sessions()
                  + " MQTT sessions with "
                  + restore.messages()
                  + " messages are in "
                  + backup.data());
    }
  }

  /** Creates the journal only if the backup has chunks for it. */
  private static final class Loader implements Sink, Closeable {

    private final BackupLoad backup;
    private @Nullable FileDisk disk;
    private @Nullable Journal journal;
    private @Nullable SessionRestore restore;

    Loader(BackupLoad backup) {
      this.backup = backup;
    }

    @Override
    public void write(byte[] chunk) throws IOException {
      if (restore == null) {
        disk = FileDisk.open(backup.prepareFolder(NodeHost.FOLDER));
        journal = NodeHost.openJournal(disk, backup.keys());
        long origin = new SecureRandom().nextLong(1, Long.MAX_VALUE);
        restore =
            new SessionRestore(journal, backup.incarnations(), origin, System.currentTimeMillis());
      }
      restore.write(chunk);
    }

    @Override
    public void close() throws IOException {
      try (FileDisk _ = disk) {
        if (journal != null) {
          journal.close();
        }
      }
    }
  }
}
