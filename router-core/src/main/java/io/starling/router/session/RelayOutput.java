package io.starling.router.session;

import io.starling.router.port.NodeMessage.Relayed;
import io.starling.router.port.RelayStep;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.WhenFull;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * What one end of a relay sends to the other. While relays fill half of the realm's queue, the
 * messages wait here, and take turns with those of other relays in a {@link RelayBacklog}.
 *
 * <p>Threads: belongs to one loop.
 */
final class RelayOutput {

  private final NodeRelays relays;
  private final RemoteNode node;
  private final long number;
  private final boolean toClient;
  private final Runnable onDrained;
  private final Deque<Relayed> waiting = new ArrayDeque<>(0);

  /** Null while nothing waits. */
  private @Nullable RelayBacklog backlog;

  /**
   * Creates an empty output.
   *
   * @param onDrained runs in a timer, when the last waiting message has left
   */
  RelayOutput(
      NodeRelays relays, RemoteNode node, long number, boolean toClient, Runnable onDrained) {
    this.relays = relays;
    this.node = node;
    this.number = number;
    this.toClient = toClient;
    this.onDrained = onDrained;
  }

  /** Sends a few bytes of flow control, or an abrupt end. They overtake the waiting messages. */
  void signal(RelayStep step, @Nullable Object... arguments) {
    if (node.isReachable()) {
      node.sendPaced(relays.loopIndex(), message(step, arguments));
    }
  }

  /**
   * Sends a message after the earlier ones.
   *
   * @param realm pays for the memory; without one, the message cannot wait
   * @return false if neither that memory nor the queue has room. The relay must then end
   */
  boolean send(@Nullable Uri realm, RelayStep step, @Nullable Object... arguments) {
    Relayed message = message(step, arguments);
    if (realm == null) {
      return offer(message, WhenFull.FAIL_CALL);
    }
    if (!relays.hasBacklog(node, realm) && backlog == null && offer(message, WhenFull.WAIT)) {
      return true;
    }
    RelayBacklog shared = backlog == null ? relays.backlog(node, realm) : backlog;
    if (!shared.charge(message)) {
      return sendAll(shared) && offer(message, WhenFull.SHED);
    }
    waiting.add(message);
    backlog = shared;
    shared.add(this);
    return true;
  }

  private Relayed message(RelayStep step, @Nullable Object[] arguments) {
    return new Relayed(number, toClient, step, Payload.of(arguments));
  }

  private boolean offer(Relayed message, WhenFull whenFull) {
    return !node.isReachable() || node.send(relays.loopIndex(), message, whenFull);
  }

  private boolean sendAll(RelayBacklog shared) {
    boolean hasRoom = true;
    while (hasRoom && isWaiting()) {
      hasRoom = sendNext(shared, WhenFull.SHED);
    }
    return hasRoom;
  }

  /** Sends the oldest waiting message, or returns false if the queue has no room for it. */
  boolean takeTurn(RelayBacklog shared) {
    boolean isSent = sendNext(shared, WhenFull.WAIT);
    if (!isWaiting()) {
      onDrained.run();
    }
    return isSent;
  }

  private boolean sendNext(RelayBacklog shared, WhenFull whenFull) {
    if (!offer(waiting.getFirst(), whenFull)) {
      return false;
    }
    removeFirst(shared);
    return true;
  }

  private void removeFirst(RelayBacklog shared) {
    shared.release(waiting.removeFirst());
    if (waiting.isEmpty()) {
      shared.remove(this);
      backlog = null;
    }
  }

  boolean isWaiting() {
    return backlog != null;
  }

  /** Returns {@link RelayBacklog#bytes} while messages wait here, and otherwise 0. */
  long realmBacklog() {
    return backlog == null ? 0 : backlog.bytes();
  }

  /** Drops the waiting messages. */
  void discard() {
    while (backlog != null) {
      removeFirst(backlog);
    }
  }
}
