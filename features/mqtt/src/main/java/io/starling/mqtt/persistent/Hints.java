package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.replica.Peers;
import io.starling.mqtt.persistent.replica.Replica;
import io.starling.mqtt.persistent.state.Mailbox;
import io.starling.mqtt.persistent.state.SessionRecord;
import io.starling.mqtt.persistent.state.VersionVector;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Gets messages to a client that has just connected. Only its steward learns of a connection at
 * once, so other nodes may still be delaying the messages that they queue for it. The steward gets
 * these messages at once too, and tells the client's node to pull them.
 */
final class Hints {

  /** After this time, all nodes know of a connection. */
  private static final long NEW_MILLIS = 2 * Replica.LAG_MILLIS;

  private final Host host;
  private final Peers peers;
  private final Set<Mailbox> changed = new LinkedHashSet<>();

  Hints(Host host, Peers peers) {
    this.host = host;
    this.peers = peers;
  }

  /** A session has a new record. This node may have queued messages before it knew the reader. */
  void updated(Mailbox mailbox) {
    String reader = remoteReaderOf(mailbox);
    if (reader != null && mailbox.size() > 0) {
      changed.add(mailbox);
      if (mailbox.lastUpTo(host.origin(), Long.MAX_VALUE) != null) {
        peers.flush(reader);
      }
    }
  }

  /** A session has a new message. */
  void enqueued(Mailbox mailbox) {
    if (remoteReaderOf(mailbox) != null
        && host.earliestMillis() - Objects.requireNonNull(mailbox.record()).sinceMillis()
            < NEW_MILLIS) {
      changed.add(mailbox);
    }
  }

  private @Nullable String remoteReaderOf(Mailbox mailbox) {
    SessionRecord record = mailbox.record();
    return peers.placement().isPartial()
            && record != null
            && record.state() == SessionRecord.State.ONLINE
            && !record.node().equals(host.nodeName())
        ? record.node()
        : null;
  }

  /** Sends the hints of this turn, one to each node. */
  void run() {
    if (changed.isEmpty()) {
      return;
    }
    Map<String, VersionVector> byReader = new HashMap<>();
    for (Mailbox mailbox : changed) {
      String reader = remoteReaderOf(mailbox);
      if (reader != null && peers.stewards().isLocal(mailbox.id())) {
        byReader.merge(reader, mailbox.end(), VersionVector::max);
      }
    }
    changed.clear();
    byReader.forEach(peers::hint);
  }
}
