package io.starling.transport.link;

import io.starling.transport.limits.ReceiveLimits;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory budget for partly received messages, shared by all loops of a transport. A charge
 * never fails, because the bytes have already arrived. The caller checks the limit afterwards.
 *
 * <p>Threads: safe for all.
 */
public final class ReceiveBudget {

  /**
   * Messages up to this size, such as logins, may fill 150% of the budget, so that large messages
   * cannot lock clients out.
   */
  private static final int SHORT = 8 << 10;

  /** A buffer is at most {@code GROWTH} times the received bytes, plus this many. */
  private static final int AHEAD = 64 << 10;

  /** Low enough that a little input cannot hold much memory, and a long message is copied once. */
  private static final int GROWTH = 16;

  private final ReceiveLimits limits;
  private final long size;
  private final AtomicLong taken = new AtomicLong();

  public ReceiveBudget(ReceiveLimits limits) {
    this.limits = limits;
    this.size = limits.unfinishedMax();
  }

  ReceiveLimits limits() {
    return limits;
  }

  /** Charges bytes, or releases them if the number is negative. */
  void take(long octets) {
    taken.addAndGet(octets);
  }

  /** Returns the bytes in use. */
  public long taken() {
    return taken.get();
  }

  /**
   * Returns the buffer capacity for a partly received message.
   *
   * @param size its full size
   * @param octets the bytes received so far
   */
  int memoryFor(int size, int octets) {
    return (int) Math.min(size, isFull() ? 2L * octets : (long) GROWTH * octets + AHEAD);
  }

  /** Returns whether a message that already uses this many bytes may grow. */
  boolean hasRoom(long octets) {
    return taken.get() <= (octets <= SHORT ? size + size / 2 : size);
  }

  /** Returns whether input may wait for a turn. Half is reserved for unfinished messages. */
  boolean hasRoomForBacklog() {
    return taken.get() < size / 2;
  }

  boolean isFull() {
    return taken.get() > size;
  }

  /** Returns whether usage is so high that clients are refused instead of paused. */
  boolean isOverrun() {
    return taken.get() > 2 * size;
  }
}
