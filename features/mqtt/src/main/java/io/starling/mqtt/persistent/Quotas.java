package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.state.Group;
import io.starling.mqtt.persistent.state.Mailbox;
import io.starling.mqtt.persistent.state.SessionRecord;
import io.starling.mqtt.persistent.state.SessionTable;

/** Decides whether there is room for a session, a subscription or a message. */
final class Quotas {

  /** A client that keeps up still gets messages when offline clients have filled its realm. */
  private static final long RESERVE_BYTES = 256 << 10;

  private final SessionSettings settings;
  private final SessionTable table;
  private final long memoryMax;

  Quotas(SessionSettings settings, SessionTable table, long memoryMax) {
    this.settings = settings;
    this.table = table;
    this.memoryMax = memoryMax;
  }

  /** One realm can take three quarters of the memory. */
  boolean hasMemory(String realm, long bytes) {
    return table.total().memory() + bytes <= memoryMax
        && table.realm(realm).usage().memory() + bytes <= memoryMax - memoryMax / 4;
  }

  /** Returns whether the realm and the node have room for a message. */
  boolean hasRoom(String realm, int size) {
    return table.realm(realm).usage().bytes() + size <= settings.realmSize()
        && table.total().bytes() + size <= settings.nodeSize()
        && hasMemory(realm, 0);
  }

  /** Returns whether a queue takes a message, given the result of {@link #hasRoom}. */
  boolean admits(Mailbox mailbox, int size, boolean hasRoom) {
    if (mailbox.bytes() + size > settings.queueSize()) {
      return false;
    }
    return hasRoom || (mailbox.bytes() < RESERVE_BYTES && isRead(mailbox));
  }

  boolean isRead(Mailbox mailbox) {
    SessionRecord record = mailbox.record();
    Group group = record == null ? table.group(mailbox.id()) : null;
    return group == null
        ? record != null && record.state() == SessionRecord.State.ONLINE
        : group.online().findAny().isPresent();
  }
}
