package io.starling.mqtt.persistent;

import io.starling.kit.data.ClusterContact;
import io.starling.mqtt.persistent.replica.EarlyMessage;
import io.starling.mqtt.persistent.replica.LogicalClock;
import io.starling.mqtt.persistent.replica.Peers;
import io.starling.mqtt.persistent.replica.Replica;
import io.starling.mqtt.persistent.state.SessionRecord;
import io.starling.mqtt.persistent.state.SessionTable;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The messages that a cluster's first node accepts while other nodes may exist. If the node was
 * only cut off, their sessions get these messages when it joins.
 */
final class EarlyMessages {

  private static final Logger LOG = LoggerFactory.getLogger(EarlyMessages.class);
  private static final long RETRY_MILLIS = 10_000;

  private final SessionSettings settings;
  private final Host host;
  private final Replica replica;
  private final Quotas quotas;
  private final EarlyJournal journal;
  private final Function<Publication, long[]> match;
  private boolean isCommitting;
  private long retryMillis;

  EarlyMessages(
      SessionSettings settings,
      Host host,
      Replica replica,
      Quotas quotas,
      EarlyJournal journal,
      Function<Publication, long[]> match) {
    this.settings = settings;
    this.host = host;
    this.replica = replica;
    this.quotas = quotas;
    this.journal = journal;
    this.match = match;
  }

  boolean wants(Publication publication) {
    return publication.message().qos() > 0 && host.clusterContact() == ClusterContact.POSSIBLE;
  }

  /** A realm gets three quarters of what the other realms leave, as in {@link Quotas}. */
  boolean hasRoom(Publication publication) {
    long own = journal.bytes(publication.realm());
    long share = (settings.nodeSize() - (journal.bytes() - own)) / 4 * 3;
    return own + publication.size() <= Math.min(settings.realmSize(), share);
  }

  void add(Publication publication) {
    String realm = publication.realm();
    Set<Long> subscribers = new HashSet<>();
    SessionTable.RealmSessions known = replica.table().realms().get(realm);
    if (known != null) {
      known.routes().match(publication.message().topic().uri(), (id, _) -> subscribers.add(id));
    }
    journal.add(
        new EarlyMessage(
            realm,
            publication.incarnation(),
            replica.clock().current(),
            publication.id(),
            publication.message(),
            publication.receivers(),
            subscribers));
  }

  /** Returns whether new publications must wait, so that they do not overtake these messages. */
  boolean isDelivering() {
    return canDeliver() && journal.hasOtherOrigin(replica.table().seen());
  }

  private boolean canDeliver() {
    return journal.size() > 0
        && !journal.hasFailed()
        && replica.failure() == null
        && !replica.peers().isAlone()
        && host.uptimeMillis() >= retryMillis;
  }

  /** Saves the new messages, and queues a page of them once the other nodes' sessions are known. */
  void endTurn() {
    if (journal.size() == 0) {
      return;
    }
    journal.save();
    Peers peers = replica.peers();
    if (isCommitting
        || !canDeliver()
        || !peers.isCaughtUp()
        || host.clusterContact() != ClusterContact.SETTLED) {
      return;
    }
    try {
      if (isDelivering() && journal.hasNext()) {
        deliverPage();
      } else if (!journal.hasNext() || peers.isComplete()) {
        journal.clear();
      }
    } catch (IOException failure) {
      LOG.atError().setCause(failure).log("MQTT messages for the other nodes cannot be read");
      retryMillis = host.uptimeMillis() + RETRY_MILLIS;
    }
  }

  private void deliverPage() throws IOException {
    journal.trim();
    if (!journal.offerPage(this::enqueue)) {
      retryMillis = host.uptimeMillis() + RETRY_MILLIS;
    }
    awaitCommit(false);
  }

  private void awaitCommit(boolean isCommitted) {
    isCommitting = !isCommitted;
    if (isCommitting) {
      replica.whenCommitted(this::awaitCommit);
    }
  }

  /**
   * Ignores the limit of each queue, because its client had no chance to read. Returns false if the
   * realm is full.
   */
  private boolean enqueue(EarlyMessage early) {
    String realm = early.realm();
    int incarnation = host.incarnation(realm);
    Publication publication =
        new Publication(
            realm,
            incarnation,
            early.publication(),
            early.message(),
            early.receivers(),
            0,
            true,
            null);
    long[] queues =
        Arrays.stream(match.apply(publication)).filter(id -> isOwed(early, id)).toArray();
    if (early.incarnation() != incarnation) {
      host.lost(realm, null, Loss.BEFORE_JOINING, queues.length);
    } else if (queues.length > 0) {
      if (!quotas.hasRoom(realm, publication.size())) {
        return false;
      }
      replica.enqueue(
          realm, Intake.contentOf(publication), queues, LogicalClock.millisOf(early.stamp()));
    }
    return true;
  }

  /**
   * A client that has subscribed here since then may have had that subscription on the other nodes
   * all along, unless it has made a clean start.
   */
  private boolean isOwed(EarlyMessage early, long queue) {
    SessionRecord session = replica.table().mailbox(queue).session();
    return !early.subscribers().contains(queue)
        && (session == null
            || !session.node().equals(host.nodeName())
            || session.subscriptionSet().horizon() <= early.stamp());
  }
}
