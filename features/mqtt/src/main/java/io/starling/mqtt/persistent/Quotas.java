package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.replica.Placement;
import io.starling.mqtt.persistent.state.Group;
import io.starling.mqtt.persistent.state.Mailbox;
import io.starling.mqtt.persistent.state.SessionRecord;
import io.starling.mqtt.persistent.state.SessionTable;
import io.starling.mqtt.persistent.state.Usage;
import io.starling.router.heap.NodeMemory;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Decides whether there is room for a session, a subscription or a message. A realm gets three
 * quarters of what the other realms leave, so room remains for the next realm.
 */
final class Quotas {

  /** A client that keeps up still gets messages when offline clients have filled its realm. */
  private static final long RESERVE_BYTES = 256 << 10;

  /** Room for the messages that arrive before the {@link QueueTrimmer} has dropped older ones. */
  private static final long UNTRIMMED_BYTES_MIN = 16 << 20;

  private static final long LAG_BYTES_MAX = 1 << 20;

  private final SessionSettings settings;
  private final Host host;
  private final SessionTable table;
  private final NodeMemory.Pool heap;
  private final long memoryMax;
  private final Supplier<Placement> placement;

  Quotas(SessionSettings settings, Host host, SessionTable table, Supplier<Placement> placement) {
    this.settings = settings;
    this.host = host;
    this.table = table;
    this.heap = host.sessionPool();
    this.memoryMax = heap.size();
    this.placement = placement;
  }

  /**
   * Sessions leave an eighth of the memory to queue indexes, so they never crowd out messages. For
   * the same reason, only sessions are refused when the other pools have shrunk this one.
   */
  boolean hasMemory(String realm, long bytes) {
    Usage total = table.total();
    long pool = memoryMax - Math.max(memoryMax / 8, total.indexMemory());
    return isWithinShare(Usage::sessionMemory, realm, bytes, pool)
        && (heap.limit() == memoryMax || heap.isWithinShare(table.realm(realm).usage().memory()));
  }

  /** Returns whether the realm and the holders of this node's messages have room for a message. */
  boolean hasRoom(String realm, int size) {
    return table.realm(realm).usage().bytes() + size <= settings.realmSize()
        && isWithinShare(Usage::indexMemory, realm, 0, indexMemoryMax())
        && (fitsNode(Usage::bytes, realm, size) || fitsHolders(realm, size));
  }

  private long indexMemoryMax() {
    return memoryMax - table.total().sessionMemory();
  }

  private boolean fitsHolders(String realm, int size) {
    Placement current = placement.get();
    return current.isPartial()
        && current.holdersOf(host.origin()).stream()
            .allMatch(node -> fitsNode(usage -> current.bytesOn(node, usage), realm, size));
  }

  private boolean fitsNode(ToLongFunction<Usage> bytes, String realm, int size) {
    boolean isNodeShared = settings.realmSize() < settings.nodeSize();
    return bytes.applyAsLong(table.total()) + size <= settings.nodeSize()
        && (!isNodeShared || isWithinShare(bytes, realm, size, settings.nodeSize()));
  }

  /**
   * Returns the size of the queued and removed messages that this node may keep from another one.
   * All nodes together stay below a quarter of the lowest limit. Near the limit of a realm or a
   * node, it also matters which clients are online, so nothing is delayed.
   */
  long lagBytesMax() {
    Placement current = placement.get();
    Usage total = table.total();
    boolean isNearLimit =
        isNear(total.indexMemory(), indexMemoryMax())
            || table.realms().values().stream()
                .anyMatch(realm -> isNear(realm.usage().bytes(), settings.realmSize()))
            || (isNear(total.bytes(), settings.nodeSize())
                && current.nodes().stream()
                    .anyMatch(node -> isNear(current.bytesOn(node, total), settings.nodeSize())));
    long lowest =
        Math.min(settings.queueSize(), Math.min(settings.realmSize(), settings.nodeSize()));
    return isNearLimit ? 0 : Math.min(LAG_BYTES_MAX, lowest / 4 / current.nodes().size());
  }

  private static boolean isNear(long used, long limit) {
    return used > limit / 3 * 2;
  }

  private boolean isWithinShare(ToLongFunction<Usage> used, String realm, long more, long pool) {
    long own = used.applyAsLong(table.realm(realm).usage());
    long left = pool - (used.applyAsLong(table.total()) - own);
    return own + more <= left - left / 4;
  }

  /** Returns whether a queue takes a message, given the result of {@link #hasRoom}. */
  boolean admits(Mailbox mailbox, int size, boolean hasRoom) {
    long excess = mailbox.bytes() + size - settings.queueSize();
    if (size > settings.queueSize() || (excess > 0 && !canTrim(excess))) {
      return false;
    }
    return hasRoom || (mailbox.bytes() < RESERVE_BYTES && isRead(mailbox));
  }

  private boolean canTrim(long excess) {
    return settings.overflow() == SessionSettings.Overflow.DROP_OLDEST
        && excess <= Math.max(settings.queueSize() / 4, UNTRIMMED_BYTES_MIN);
  }

  boolean isRead(Mailbox mailbox) {
    SessionRecord record = mailbox.record();
    Group group = record == null ? table.group(mailbox.id()) : null;
    return group == null
        ? record != null && record.state() == SessionRecord.State.ONLINE
        : group.online().findAny().isPresent();
  }
}
