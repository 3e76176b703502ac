package io.starling.router.port;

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

  /** Returns whether even a full queue takes a payload of this size. */
  public boolean exempts(long bytes) {
    return bytes < exemptBytes;
  }
}
