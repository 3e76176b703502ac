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
  private final Peers peers;
  private final Contents contents;
  private final Queue<Gap> gaps = new ArrayDeque<>();
  private boolean isScanDue = true;
  private boolean mayCopy;
  private long dueSinceMillis;
  private boolean isRebuilding;

  /** The messages that no responsive node has had since the last scan, and since when. */
  private final Queue<StoredMessage> unobtainable = new ArrayDeque<>();

  private long unobtainableMillis;

  Backfill(Environment environment, SessionTable table, Peers peers, Contents contents) {
    this.environment = environment;
    this.table = table;
    this.peers = peers;
    this.contents = contents;
  }

  /** This node has started without its data, so it copies its share without delay. */
  void rebuild() {
    isRebuilding = true;
  }

  /** Schedules a search for the contents that this node should hold. */
  void scanSoon() {
    if (!isScanDue && !isPostponed()) {
      dueSinceMillis = environment.uptimeMillis();
    }
    isScanDue = true;
  }

  /** Ends the wait for missing nodes, and looks again for contents that no node had. */
  void hurry() {
    isScanDue |= !isRebuilding && !hasWork();
    dueSinceMillis = environment.uptimeMillis() - RESTART_MILLIS;
  }

  private boolean isPostponed() {
    return !mayCopy && !gaps.isEmpty();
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
    if (isScanDue && (gaps.isEmpty() || isPostponed()) && peers.isCaughtUp()) {
      isScanDue = false;
      mayCopy = false;
      scan();
    }
    mayCopy |=
        isRebuilding
            || peers.reachesAll()
            || peers.responsive().stream().anyMatch(Peer::isLeaving)
            || environment.uptimeMillis() - dueSinceMillis >= RESTART_MILLIS;
    while (!unobtainable.isEmpty() && !isMissing(unobtainable.element())) {
      unobtainable.remove();
    }
  }

  private static boolean isMissing(StoredMessage message) {
    return message.isQueued() && message.isAbsent() && !message.isLost();
  }

  private void scan() {
    gaps.clear();
    unobtainable.clear();
    if (table.absentBytes() == 0) {
      return;
    }
    Set<StoredMessage> found = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Mailbox mailbox : table.mailboxes()) {
      mailbox.forEachOf(
          peers::isHeldHere,
          message -> {
            if (isMissing(message) && found.add(message)) {
              gaps.add(new Gap(message, mailbox.id()));
            }
          });
    }
  }

  /** Requests as many contents as leave room for the readers' requests. */
  void run() {
    while (mayCopy && !gaps.isEmpty() && contents.hasSpareCapacity()) {
      Gap gap = gaps.remove();
      if (isMissing(gap.message()) && peers.isHeldHere(gap.message().origin())) {
        contents.copy(gap.message(), gap.queue());
      }
    }
  }

  /** No responsive node has a content that this node should hold. */
  void failed(StoredMessage message) {
    if (unobtainable.isEmpty()) {
      unobtainableMillis = environment.uptimeMillis();
    }
    unobtainable.add(message);
  }

  /** Everything that this node has fetched is on its disk. */
  void synced() {
    if (isRebuilding && (peers.isAlone() ? peers.isComplete() : peers.isCaughtUp())) {
      isRebuilding = table.absentBytes() > 0 && !isFinished();
    }
  }

  /** Returns whether this node has all contents that it should hold and can get. */
  boolean isFinished() {
    return !isScanDue && !hasWork();
  }

  /** Returns whether this node is copying contents, or has found some that it will copy. */
  boolean hasWork() {
    return !gaps.isEmpty() || contents.isCopying();
  }

  /** Returns whether this node has started without its data, and is getting it from other nodes. */
  boolean isRebuilding() {
    return isRebuilding && !peers.isAlone();
  }

  /** Returns whether contents that this node should hold are only on missing nodes. */
  boolean hasUnobtainable() {
    return !unobtainable.isEmpty()
        && !peers.reachesAll()
        && environment.uptimeMillis() - unobtainableMillis >= Contents.DELIVERY_NEWS_MILLIS;
  }
}
