package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.replica.LogicalClock;
import io.starling.mqtt.persistent.state.SessionRecord;
import io.starling.mqtt.persistent.state.StoredMessage;

/**
 * The deleted user who had a session's user name. Messages for that user can reach the session's
 * queue from the other side of a network partition.
 */
record EarlierUser(long deletedMillis) {

  private static final EarlierUser NONE = new EarlierUser(0);

  /**
   * A session's own messages have later stamps than its start. A deletion time after that start
   * comes from a wrong clock, and is ignored.
   */
  static EarlierUser of(Host host, SessionRecord session) {
    String user = session.owner().user();
    long deleted = user == null ? 0 : host.historyOf(session.owner().realm(), user).deletedMillis();
    if (deleted == 0) {
      return NONE;
    }
    long start = session.subscriptionSet().earliestStamp(session.version().epoch());
    return deleted > LogicalClock.millisOf(start) ? NONE : new EarlierUser(deleted);
  }

  /** Returns whether a message was queued before the deletion. */
  boolean owns(StoredMessage message) {
    return LogicalClock.millisOf(message.stamp()) < deletedMillis;
  }
}
