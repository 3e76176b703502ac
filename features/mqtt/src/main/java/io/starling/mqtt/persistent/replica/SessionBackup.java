package io.starling.mqtt.persistent.replica;

import io.starling.mqtt.persistent.state.Batch;
import io.starling.mqtt.persistent.state.Change;
import io.starling.mqtt.persistent.state.Owner;
import io.starling.mqtt.persistent.state.SessionRecord;
import io.starling.mqtt.persistent.state.Snapshot;
import io.starling.mqtt.persistent.state.StoredMessage;
import io.starling.mqtt.persistent.state.Subscription;
import io.starling.mqtt.persistent.state.VersionVector;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Encodes sessions and their queued messages as the chunks of a backup, while the store keeps
 * working. A chunk is a format byte and a batch. Connections, wills and packet ids are left out,
 * because the clients will have moved on by the time of a restore.
 */
public final class SessionBackup {

  static final byte FORMAT = 1;

  private final Replica replica;
  private final Predicate<Owner> isWanted;
  private final Snapshot snapshot;
  private final Set<Long> queues = new HashSet<>();
  private long sessions;
  private long messages;
  private long omitted;

  /** Starts a backup of what a replica has now. */
  public SessionBackup(Replica replica, Predicate<Owner> isWanted) {
    this.replica = replica;
    this.isWanted = isWanted;
    this.snapshot = new Snapshot(replica.table(), VersionVector.EMPTY);
  }

  /** Returns whether the last chunk has been read. */
  public boolean isFinished() {
    return snapshot.isFinished();
  }

  /** Returns the number of sessions in the chunks so far. */
  public long sessions() {
    return sessions;
  }

  /** Returns the number of messages in the chunks so far. */
  public long messages() {
    return messages;
  }

  /** Returns how many messages the chunks so far omit because their holders were unreachable. */
  public long omitted() {
    return omitted;
  }

  /** Returns the next chunk, or null while a content is being fetched from another node. */
  public byte @Nullable [] next() {
    Batch page = snapshot.next(new ReachableContents());
    if (page == null) {
      return null;
    }
    List<Change> kept = new ArrayList<>();
    for (Change change : page.changes()) {
      switch (change) {
        case Change.Update update -> addSession(update, kept);
        case Change.Enqueue enqueue -> addMessage(enqueue, kept);
        case Change.Advance _ -> {}
      }
    }
    byte[] batch = BatchCodec.forNetwork(new Batch(kept, VersionVector.EMPTY, VersionVector.EMPTY));
    return ByteBuffer.allocate(1 + batch.length).put(FORMAT).put(batch).array();
  }

  private void addSession(Change.Update update, List<Change> to) {
    SessionRecord record = update.record();
    if (record.state() == SessionRecord.State.ENDED || !isWanted.test(record.owner())) {
      return;
    }
    sessions++;
    queues.add(update.id());
    record.subscriptions().stream()
        .filter(Subscription::isShared)
        .forEach(shared -> queues.add(record.owner().groupId(shared)));
    to.add(new Change.Update(update.id(), record.withoutWill(record.version())));
  }

  private void addMessage(Change.Enqueue enqueue, List<Change> to) {
    long[] targets = Arrays.stream(enqueue.targets()).filter(queues::contains).toArray();
    if (targets.length > 0 && !enqueue.hasContent()) {
      omitted++;
    } else if (targets.length > 0) {
      messages++;
      to.add(new Change.Enqueue(enqueue.message(), targets));
    }
  }

  /** A backup omits the messages that are only on missing nodes. */
  private final class ReachableContents implements Snapshot.Loader {

    @Override
    public boolean needsContent(StoredMessage message) {
      return replica.isReachable(message);
    }

    @Override
    public boolean load(StoredMessage message, long queue) {
      return replica.load(message, queue);
    }
  }
}
