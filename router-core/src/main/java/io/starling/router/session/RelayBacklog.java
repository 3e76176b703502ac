package io.starling.router.session;

import io.starling.router.loop.Loop;
import io.starling.router.loop.MemoryLease;
import io.starling.router.loop.Timer;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.NodeMessage.Relayed;
import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.uri.Uri;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;

/**
 * The relays of one realm that wait for room in its queue for one node. The link carries an event
 * once for each relay, but here all of them share its bytes.
 *
 * <p>Threads: belongs to one loop.
 */
final class RelayBacklog extends Timer {

  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /** The estimated bytes of a waiting message's objects. */
  private static final long OVERHEAD = 128;

  private static final byte[] NO_CONTENT = {};

  private final Loop loop;
  private final MemoryLease memory;
  private final Runnable onEnd;
  private final SequencedSet<RelayOutput> turns = new LinkedHashSet<>();
  private final IdentityHashMap<byte[], Integer> references = new IdentityHashMap<>();
  private long bytes;
  private boolean isOutOfMemory;

  /** Starts an empty backlog, which ends when its timer finds it empty. */
  RelayBacklog(Loop loop, Uri realm, Runnable onEnd) {
    this.loop = loop;
    this.memory = new MemoryLease(loop.budget().account(realm, MemoryHolder.RELAYED_MESSAGES));
    this.onEnd = onEnd;
    retrySoon();
  }

  /** Returns the memory of the waiting messages; the maximum if the budget has just refused one. */
  long bytes() {
    return isOutOfMemory ? Long.MAX_VALUE : bytes;
  }

  /** Charges a message to the memory budget, or returns false if that has no room. */
  boolean charge(Relayed message) {
    byte[] content = contentOf(message);
    long cost = OVERHEAD + (references.containsKey(content) ? 0 : content.length);
    if (!memory.take(cost)) {
      isOutOfMemory = true;
      return false;
    }
    references.merge(content, 1, Integer::sum);
    bytes += cost;
    return true;
  }

  void release(Relayed message) {
    byte[] content = contentOf(message);
    Integer left =
        references.computeIfPresent(content, (_, count) -> count == 1 ? null : count - 1);
    long cost = OVERHEAD + (left == null ? content.length : 0);
    memory.giveBack(cost);
    bytes -= cost;
  }

  private static byte[] contentOf(Relayed message) {
    return message.payload() instanceof ValuePayload values
            && !values.args().isEmpty()
            && values.args().getLast() instanceof byte[] content
        ? content
        : NO_CONTENT;
  }

  void add(RelayOutput output) {
    turns.add(output);
  }

  void remove(RelayOutput output) {
    turns.remove(output);
  }

  @Override
  public void expired(long nowNanos) {
    retrySoon(); // A turn can fail.
    while (!turns.isEmpty()) {
      RelayOutput next = turns.getFirst();
      if (!next.takeTurn(this)) {
        return;
      }
      isOutOfMemory = false;
      if (next.isWaiting()) {
        turns.addLast(next);
      }
    }
    loop.timers().cancel(this);
    onEnd.run();
  }

  private void retrySoon() {
    loop.timers().schedule(this, loop.now() + RETRY_NANOS);
  }
}
