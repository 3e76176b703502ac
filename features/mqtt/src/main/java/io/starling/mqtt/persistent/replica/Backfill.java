package io.starling.mqtt.persistent.replica;

import io.starling.mqtt.persistent.state.Batch;
import io.starling.mqtt.persistent.state.Change;
import io.starling.mqtt.persistent.state.Mailbox;
import io.starling.mqtt.persistent.state.SessionTable;
import io.starling.mqtt.persistent.state.StoredMessage;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Queue;
import java.util.Set;

/**
 * Copies the absent contents that this node has become a holder of, because a node has failed, left
 * or joined. A former holder keeps its copies until their messages are delivered, so a wrong view
 * of the cluster can cost space, but never a replica.
 */
final class Backfill {

  /** A node that restarts within this time causes no copying. */
  private static final long RESTART_MILLIS = 30_000;

  private record Gap(StoredMessage message, long queue) {}

  private final Environment environment;
  private final SessionTable table;
  private final SessionLog log;
  private final Peers peers;
  private final Contents contents;
  private final Queue<Gap> gaps = new ArrayDeque<>();
  private boolean isScanDue = true;
  private long dueSinceMillis;
  private boolean hasCopied;

  Backfill(
      Environment environment, SessionTable table, SessionLog log, Peers peers, Contents contents) {
    this.environment = environment;
    this.table = table;
    this.log = log;
    this.peers = peers;
    this.contents = contents;
  }

  /** Schedules a search for the contents that this node should hold. */
  void scanSoon() {
    if (!isScanDue) {
      isScanDue = true;
      dueSinceMillis = environment.uptimeMillis();
    }
  }

  /** A sender with another view of the cluster can omit a content that this node should hold. */
  void received(Batch batch) {
    for (Change change : batch.changes()) {
      if (change instanceof Change.Enqueue enqueue
          && !enqueue.hasContent()
          && peers.isHeldHere(enqueue.message().origin())) {
        scanSoon();
        return;
      }
    }
  }

  /** Called every second. */
  void tick() {
    boolean isUrgent = peers.reachesAll() || peers.responsive().stream().anyMatch(Peer::isLeaving);
    if (isScanDue
        && gaps.isEmpty()
        && peers.isCaughtUp()
        && (isUrgent || environment.uptimeMillis() - dueSinceMillis >= RESTART_MILLIS)) {
      isScanDue = false;
      scan();
    }
    // A checkpoint without absent contents is a journal that earlier versions can read again.
    if (hasCopied && table.absentBytes() == 0) {
      hasCopied = false;
      log.checkpointSoon();
    }
  }

  private void scan() {
    if (table.absentBytes() == 0) {
      return;
    }
    Set<StoredMessage> found = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Mailbox mailbox : table.mailboxes()) {
      mailbox.forEachOf(
          peers::isHeldHere,
          message -> {
            if (message.isAbsent() && !message.isLost() && found.add(message)) {
              gaps.add(new Gap(message, mailbox.id()));
            }
          });
    }
  }

  /** Requests as many contents as leave room for the readers' requests. */
  void run() {
    while (!gaps.isEmpty() && contents.hasSpareCapacity()) {
      Gap gap = gaps.remove();
      if (gap.message().isQueued()
          && gap.message().isAbsent()
          && peers.isHeldHere(gap.message().origin())) {
        hasCopied |= !peers.placement().isPartial();
        contents.copy(gap.message(), gap.queue());
      }
    }
  }

  /** Returns whether this node has all contents that it should hold and can get. */
  boolean isFinished() {
    return !isScanDue && gaps.isEmpty() && !contents.isCopying();
  }
}
