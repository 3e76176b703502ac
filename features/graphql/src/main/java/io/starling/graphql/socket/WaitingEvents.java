package io.starling.graphql.socket;

import io.starling.wamp.message.Payload;
import java.util.IdentityHashMap;

/**
 * Counts the bytes of the events that wait in a socket's subscriptions. A payload that several of
 * them share counts once.
 *
 * <p>Threads: confined to the socket's loop.
 */
final class WaitingEvents {

  /** The heap that a waiting event needs in addition to its payload. */
  static final int EVENT_BYTES = 200;

  private final IdentityHashMap<Payload, Integer> holders = new IdentityHashMap<>(2);
  private long bytes;

  void add(Payload payload) {
    boolean isFirst = holders.merge(payload, 1, Integer::sum) == 1;
    bytes += EVENT_BYTES + (isFirst ? payload.size() : 0);
  }

  void remove(Payload payload) {
    boolean isLast =
        holders.compute(payload, (_, count) -> count == null || count == 1 ? null : count - 1)
            == null;
    bytes -= EVENT_BYTES + (isLast ? payload.size() : 0);
  }

  long bytes() {
    return bytes;
  }
}
