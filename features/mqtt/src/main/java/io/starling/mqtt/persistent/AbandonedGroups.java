package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.replica.Replica;
import io.starling.mqtt.persistent.state.Change;
import io.starling.mqtt.persistent.state.Mailbox;
import io.starling.mqtt.persistent.state.Progress;
import io.starling.mqtt.persistent.state.SessionRecord;
import io.starling.mqtt.persistent.state.Subscription;
import java.util.List;

/**
 * Discards the queues of the groups that a session has left for good as their last member, so that
 * a new group of the same name starts empty.
 */
final class AbandonedGroups {

  private final Host host;
  private final Replica replica;

  AbandonedGroups(Host host, Replica replica) {
    this.host = host;
    this.replica = replica;
  }

  /** Clears a session's former groups, unless a missing node may still have members. */
  void clear(SessionRecord former) {
    clear(former, () -> {});
  }

  /** Like {@link #clear(SessionRecord)}, and then runs {@code then}. */
  void clear(SessionRecord former, Runnable then) {
    if (!replica.peers().isComplete() || abandonedBy(former).isEmpty()) {
      then.run();
      return;
    }
    replica.whenCurrent(
        () -> {
          for (Subscription shared : abandonedBy(former)) {
            long discarded = discard(former.owner().groupId(shared));
            host.lost(former.owner().realm(), shared.filter(), Loss.SESSION_ENDED, discarded);
          }
          then.run();
        });
  }

  /** Clears the groups of a deleted realm's session. A new realm must not inherit any losses. */
  void clearUncounted(SessionRecord former) {
    List<Subscription> groups =
        former.subscriptions().stream().filter(Subscription::isShared).toList();
    if (!groups.isEmpty()) {
      replica.whenCurrent(() -> groups.forEach(it -> discard(former.owner().groupId(it))));
    }
  }

  private List<Subscription> abandonedBy(SessionRecord former) {
    return former.subscriptions().stream()
        .filter(it -> it.isShared() && replica.table().group(former.owner().groupId(it)) == null)
        .toList();
  }

  private long discard(long id) {
    Mailbox queue = replica.table().find(id);
    if (queue == null || queue.size() == 0) {
      return 0;
    }
    int size = queue.size();
    replica.write(new Change.Advance(id, queue.end(), Progress.NONE));
    replica.whenEverywhere(_ -> {});
    return size;
  }
}
