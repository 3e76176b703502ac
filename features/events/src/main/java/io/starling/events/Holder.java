package io.starling.events;

import io.starling.router.port.RemoteNode;

/**
 * What {@link Copying} knows of another node that has a replica of a log, or may get one.
 *
 * <p>Threads: guarded by its {@link Copying}.
 */
final class Holder {

  /** Instead of the number of a node's last event. */
  static final long UNKNOWN = -2;

  static final int PAGES_IN_FLIGHT_MAX = 4;

  final RemoteNode node;
  long last = UNKNOWN;

  /** The number of its last event while that is yet to be compared; otherwise 0. */
  long claimed;

  private boolean isCompared;
  boolean isToBeAsked = true;
  int pagesInFlight;

  /** The number of the last event that it will have if it stores the pages in flight. */
  long sent = UNKNOWN;

  /** Whether its last answer confirmed events, so a later page cannot start a new replica. */
  boolean isStreaming;

  boolean isAwaited = true;

  Holder(RemoteNode node) {
    this.node = node;
  }

  /** Returns whether a batch that starts at a number can follow the pages in flight. */
  boolean isReadyFor(long first) {
    return isStreaming
        && isAwaited
        && !isToBeAsked
        && sent == first - 1
        && pagesInFlight < PAGES_IN_FLIGHT_MAX
        && node.keepsUp();
  }

  /** Takes the number of its last event, or a refusal. */
  void answered(long reached, boolean isStored) {
    isCompared |= reached == 0 || (reached > 0 && claimed > 0);
    claimed = isCompared ? 0 : Math.max(reached, 0);
    last = claimed > 0 ? UNKNOWN : reached;
    isStreaming = isStored;
    if (--pagesInFlight == 0) {
      sent = last;
    }
  }

  /** Returns whether it may count soon: when it has answered, or the log is a new sequence. */
  boolean isUnsettled() {
    return last == UNKNOWN || last == Copying.DIVERGED;
  }
}
