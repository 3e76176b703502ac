package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.replica.Replica;
import io.starling.mqtt.persistent.state.Change;
import io.starling.mqtt.persistent.state.Group;
import io.starling.mqtt.persistent.state.Mailbox;
import io.starling.mqtt.persistent.state.Progress;
import io.starling.mqtt.persistent.state.SessionRecord;
import io.starling.mqtt.persistent.state.StoredMessage;
import io.starling.mqtt.persistent.state.VersionVector;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;

/**
 * Drops the oldest messages of full queues, under {@link SessionSettings.Overflow#DROP_OLDEST}.
 *
 * <p>Any node adds to a queue, but only one trims it: the node of a session's connection, or else
 * the steward. That node knows which messages are already with a client, so each loss is counted
 * once. {@link Quotas} lets a queue exceed its limit in the meantime.
 */
final class QueueTrimmer {

  /** The messages of a queue up to a position, and their number. */
  private record Excess(VersionVector position, int messages) {}

  private final SessionSettings settings;
  private final Host host;
  private final Replica replica;
  private final Connections connections;
  private final Groups groups;
  private final Set<Mailbox> overfull = new LinkedHashSet<>();

  QueueTrimmer(
      SessionSettings settings,
      Host host,
      Replica replica,
      Connections connections,
      Groups groups) {
    this.settings = settings;
    this.host = host;
    this.replica = replica;
    this.connections = connections;
    this.groups = groups;
  }

  void enqueued(Mailbox mailbox) {
    if (settings.overflow() == SessionSettings.Overflow.DROP_OLDEST
        && mailbox.bytes() > settings.queueSize()) {
      overfull.add(mailbox);
    }
  }

  /** Trims the queues that have grown too large. It precedes the deliveries of a turn. */
  void run() {
    if (!overfull.isEmpty() && replica.isCurrent() && replica.failure() == null) {
      overfull.stream().filter(it -> it.bytes() > settings.queueSize()).forEach(this::trim);
      overfull.clear();
    }
  }

  private void trim(Mailbox mailbox) {
    long id = mailbox.id();
    SessionRecord session = mailbox.session();
    Group group = replica.table().group(id);
    Attachment reader = connections.find(id);
    Exchange exchange = reader == null ? null : reader.exchange;
    boolean isOffline = session != null && session.state() == SessionRecord.State.OFFLINE;
    if (session != null
        && (exchange != null || (isOffline && replica.peers().stewards().isLocal(id)))) {
      Excess excess = excessOf(mailbox);
      long sent =
          exchange == null
              ? received(mailbox, excess.position())
              : exchange.drop(excess.position());
      remove(mailbox, excess);
      count(session.owner().realm(), session.owner().clientId(), excess.messages() - sent);
    } else if (group != null && replica.peers().stewards().isLocal(id)) {
      Excess excess = excessOf(mailbox);
      long sent = groups.drop(id, excess.position());
      remove(mailbox, excess);
      count(group.owner().realm(), group.subscription().filter(), excess.messages() - sent);
    }
  }

  private Excess excessOf(Mailbox mailbox) {
    VersionVector position = VersionVector.EMPTY;
    int messages = 0;
    for (long bytes = mailbox.bytes(); bytes > settings.queueSize(); messages++) {
      StoredMessage oldest = Objects.requireNonNull(mailbox.firstAfter(position));
      position = position.with(oldest.origin(), oldest.sequence());
      bytes -= oldest.size();
    }
    return new Excess(position, messages);
  }

  /** Returns how many messages up to a position an offline client has confirmed. */
  private static long received(Mailbox mailbox, VersionVector position) {
    long unconfirmed =
        mailbox.progress().flights().stream()
            .filter(it -> it.step() == Progress.Step.PUBACK || it.step() == Progress.Step.PUBREC)
            .filter(it -> it.sequence() <= position.get(it.origin()))
            .filter(it -> mailbox.find(it.origin(), it.sequence()) != null)
            .count();
    return mailbox.countUpTo(position.min(mailbox.progress().sent())) - unconfirmed;
  }

  private void remove(Mailbox mailbox, Excess excess) {
    replica.write(new Change.Advance(mailbox.id(), excess.position(), Progress.NONE));
  }

  private void count(String realm, String queue, long messages) {
    host.lost(realm, queue, Loss.OLDEST_DROPPED, messages);
  }
}
