package io.starling.transport.link;

import io.starling.transport.limits.SendLimits;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory for what is queued for clients that do not keep up, of all loops of a transport. What
 * is taken is there already, so it is never refused: when there is too much, each loop looks for
 * the slowest of its clients.
 *
 * <p>Threads: safe for all.
 */
public final class SendBudget {

  /** Encoding this much takes a few hundredths of a second, like a round of clients' input. */
  private static final long ORDINARY_BURST_MAX = 32 << 20;

  private final long size;
  private final long burstMax;
  private final AtomicLong burst = new AtomicLong();
  private final AtomicLong taken = new AtomicLong();
  private final List<SlowReceivers> loops = new CopyOnWriteArrayList<>();

  /** Makes a budget of which nothing is taken. */
  public SendBudget(SendLimits limits) {
    this(limits, Math.max(limits.outboundMax(), SendLimits.DEFAULT.outboundMax()) / 2 * 5);
  }

  /** The default {@code burstMax} is 5/8 of the heap's size, which also limits direct memory. */
  SendBudget(SendLimits limits, long burstMax) {
    this.size = limits.outboundMax();
    this.burstMax = burstMax;
  }

  /** Records bytes of an {@link OutputBurst}, or their flush if the number is negative. */
  void addToBurst(long bytes) {
    burst.addAndGet(bytes);
  }

  /** Returns whether all loops have encoded too much, and this one more than its part. */
  boolean isBurstTooLarge(long own) {
    return own > burstMax / loops.size() && burst.get() > burstMax;
  }

  /** Returns what a loop may encode before it should flush. Smaller batches need more writes. */
  long ordinaryBurst() {
    return Math.min(ORDINARY_BURST_MAX, burstMax / loops.size() / 8);
  }

  void add(SlowReceivers loop) {
    loops.add(loop);
  }

  /** Takes octets, or with a negative number gives them back. */
  void take(long octets) {
    taken.addAndGet(octets);
  }

  /** Returns the octets that are taken. */
  public long taken() {
    return taken.get();
  }

  /** Returns whether more is taken than shall be: {@link #relieve} follows. */
  boolean isFull() {
    return taken.get() > size;
  }

  /** Lets all loops look for clients that are too slow. */
  void relieve() {
    loops.forEach(SlowReceivers::lookSoon);
  }

  /**
   * Returns whether a loop is to end its slowest client. An eighth becomes free each time, so that
   * this is not looked for again soon. While there is too much, at least one loop has more than its
   * part.
   *
   * @param own what the loop has taken
   */
  boolean isTooMuch(long own) {
    long most = size - size / 8;
    return taken.get() > most && own > most / loops.size();
  }
}
