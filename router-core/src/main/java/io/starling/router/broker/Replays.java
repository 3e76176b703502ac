package io.starling.router.broker;

import io.starling.router.broker.Replay.Due;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.loop.Timer;
import io.starling.wamp.message.Event;
import java.util.LinkedHashSet;

/**
 * Sends a session's replays one at a time, at its client's pace. They fill at most half of the
 * outbound queue, leaving the rest for live events and responses. A client that keeps up gets a
 * short replay at once.
 *
 * <p>A timer polls for room, because a link signals room only after its queue was so long that live
 * events were dropped.
 *
 * <p>Threads: belongs to the session's loop.
 */
final class Replays extends Timer {

  private static final long DELAY_NANOS_MIN = 10_000_000;
  private static final long DELAY_NANOS_MAX = 16 * DELAY_NANOS_MIN;

  /** A replay costs a search even if it finds nothing, so only a few fit into one turn. */
  private static final long BYTES_OF_SEARCH = 256 << 10;

  private final Subscriber subscriber;
  private final Peer peer;
  private final Loop loop;
  private final LinkedHashSet<Replay> replays = new LinkedHashSet<>();
  private long heldBytes;
  private long delay = DELAY_NANOS_MIN;

  Replays(Subscriber subscriber) {
    this.subscriber = subscriber;
    this.peer = subscriber.peer;
    this.loop = peer.loop();
  }

  /** Replays the retained events up to a position. A running replay restarts. */
  void begin(Replay replay, long upTo, boolean wantsEnd) {
    replay.membership.setReplay(replay);
    replays.add(replay);
    replay.begin(upTo, wantsEnd);
    if (!isScheduled()) {
      proceed();
    }
  }

  /** Queues a live event after the retained ones. Its payload must be on the heap. */
  void hold(Replay replay, Event event) {
    heldBytes += replay.hold(event);
  }

  /** Returns the approximate size of the queued live events. */
  long heldBytes() {
    return heldBytes;
  }

  /** Ends a replay, and discards its unsent events. */
  void end(Replay replay) {
    replay.membership.setReplay(null);
    heldBytes -= replay.liveBytes();
    replays.remove(replay);
    if (replays.isEmpty()) {
      loop.timers().cancel(this);
      subscriber.forgetReplays();
    }
  }

  @Override
  public void expired(long nowNanos) {
    proceed();
  }

  private void proceed() {
    long room = peer.link().isAttached() ? roomOfLink() : 0;
    delay = room > 0 ? DELAY_NANOS_MIN : Math.min(2 * delay, DELAY_NANOS_MAX);
    while (room > 0 && !replays.isEmpty()) {
      room -= sendNext(replays.getFirst());
    }
    if (!replays.isEmpty()) {
      loop.timers().schedule(this, loop.now() + delay);
    }
  }

  private long roomOfLink() {
    return loop.limits().outboundSoft() / 2 - peer.link().queuedBytes();
  }

  /** Sends the next event, or ends the replay. Returns the approximate cost in bytes. */
  private long sendNext(Replay replay) {
    long held = replay.liveBytes();
    Due next = replay.next();
    if (next == null) {
      end(replay);
      return peer.link().replaysAll() ? BYTES_OF_SEARCH : 0;
    }
    heldBytes += replay.liveBytes() - held;
    peer.send(next.event());
    return next.bytes();
  }
}
