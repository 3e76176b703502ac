package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.replica.Replica;
import io.starling.mqtt.persistent.state.StoredMessage;
import io.starling.mqtt.persistent.state.VersionVector;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Records up to which stored message this node has routed the earlier events of each realm and
 * origin. One fence covers all messages that the store has when it begins, for all sessions.
 */
public final class RoutedEvents {

  private final Host host;
  private final Replica replica;
  private final Map<String, VersionVector> byRealm = new ConcurrentHashMap<>();

  RoutedEvents(Host host, Replica replica) {
    this.host = host;
    this.replica = replica;
  }

  /** Returns whether the events before a message are known to be routed. Safe for all threads. */
  public boolean reach(StoredMessage message) {
    VersionVector routed = byRealm.getOrDefault(message.realm(), VersionVector.EMPTY);
    return routed.get(message.origin()) >= message.sequence();
  }

  /**
   * Runs {@code then} on any thread, once the events before a message are routed. It waits for the
   * whole backlog of the message's origin, because MQTT promises the order of a topic.
   */
  public void await(StoredMessage message, Runnable then) {
    long origin = message.origin();
    long last = Math.max(message.sequence(), replica.table().seen().get(origin));
    host.afterEventsOf(
        replica.peers().nameOf(origin),
        message.realm(),
        () -> {
          byRealm.merge(
              message.realm(), VersionVector.EMPTY.with(origin, last), VersionVector::max);
          then.run();
        });
  }

  /** Removes the realms without sessions. */
  void tick() {
    byRealm.keySet().retainAll(replica.table().realms().keySet());
  }

  /** Removes all positions, because some belong to processes that have ended. */
  void membersChanged() {
    byRealm.clear();
  }
}
