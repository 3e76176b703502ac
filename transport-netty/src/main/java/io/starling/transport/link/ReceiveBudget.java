package io.starling.transport.link;

import io.starling.transport.limits.ReceiveLimits;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory for messages of which octets are missing, of all loops of a transport. What is taken
 * is there already, so it is never refused here: who takes it looks whether there is too much.
 *
 * <p>Threads: safe for all.
 */
public final class ReceiveBudget {

  /**
   * What takes no more than this is short, as a login is. For short messages there is half as much
   * memory again when long ones have taken theirs, so that these keep nobody out.
   */
  private static final int SHORT = 8 << 10;

  /** A message gets no more memory than this beyond a multiple of what has arrived. */
  private static final int AHEAD = 64 << 10;

  /** The multiple: so that who sends a little cannot hold much, and a long one is moved once. */
  private static final int GROWTH = 16;

  private final ReceiveLimits limits;
  private final long size;
  private final AtomicLong taken = new AtomicLong();

  /** Makes a budget of which nothing is taken. */
  public ReceiveBudget(ReceiveLimits limits) {
    this.limits = limits;
    this.size = limits.unfinishedMax();
  }

  ReceiveLimits limits() {
    return limits;
  }

  /** Takes octets, or with a negative number gives them back. */
  void take(long octets) {
    taken.addAndGet(octets);
  }

  /** Returns the octets that are taken. */
  public long taken() {
    return taken.get();
  }

  /**
   * Returns how much memory a message gets.
   *
   * @param size what it takes when it is whole
   * @param octets what there is of it
   */
  int memoryFor(int size, int octets) {
    return (int) Math.min(size, isFull() ? 2L * octets : (long) GROWTH * octets + AHEAD);
  }

  /** Returns whether a message that takes so much already may have more. */
  boolean hasRoom(long octets) {
    return taken.get() <= (octets <= SHORT ? size + size / 2 : size);
  }

  /** Returns whether input may wait for a turn. Half is reserved for unfinished messages. */
  boolean hasRoomForBacklog() {
    return taken.get() < size / 2;
  }

  /** Returns whether more is taken than shall be. */
  boolean isFull() {
    return taken.get() > size;
  }

  /** Returns whether so much is taken that nobody can be left to wait with what they have sent. */
  boolean isOverrun() {
    return taken.get() > 2 * size;
  }
}
