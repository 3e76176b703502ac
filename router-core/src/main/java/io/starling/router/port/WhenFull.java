package io.starling.router.port;

import io.starling.wamp.message.Payload;

/**
 * What the sender of a message does when its realm's queue for another node is full. This also
 * decides when the queue counts as full: the cheaper a refusal, the earlier it comes. A refusal is
 * counted, except for {@link #WAIT}.
 */
public enum WhenFull {
  /** A relay keeps its message, and tries again. All relays together use half of the queue. */
  WAIT(0),
  /** An event is dropped, or a new call is refused, at {@code cluster.link.queue}. */
  SHED(0),
  /** The open call that the message belongs to fails, at four times that size. */
  FAIL_CALL(WhenFull.SHORT_BYTES),
  /**
   * A short message is dropped, or its call fails, when its queue has nearly all memory that the
   * other queues leave. This is for a source that never pauses, and whose messages matter more than
   * events.
   */
  SHED_LATE(0),
  /** A request fails, or an event is dropped, only when the links' memory and reserve are gone. */
  FAIL_LAST(WhenFull.SHORT_BYTES),
  /** The source pauses by itself; see {@link RemoteNode#sendPaced}. */
  PAUSE(Long.MAX_VALUE);

  /** The error that would replace a message of this size is no smaller. */
  private static final int SHORT_BYTES = 512;

  private final long exemptBytes;

  WhenFull(long exemptBytes) {
    this.exemptBytes = exemptBytes;
  }

  /**
   * Returns the choice for a result or a chunk. A call can have any number of short ones, so only
   * its last one is exempt.
   */
  public static WhenFull inCall(Payload payload, boolean hasMore) {
    return hasMore && FAIL_CALL.exempts(payload.size()) ? SHED_LATE : FAIL_CALL;
  }

  /** Returns whether even a full queue takes a payload of this size. */
  public boolean exempts(long bytes) {
    return bytes < exemptBytes;
  }
}
