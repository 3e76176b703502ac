package io.starling.transport.link;

import io.starling.transport.limits.SendLimits;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory budget for the output of slow clients, shared by all loops of a transport. A charge
 * never fails, because the bytes are already queued. Above the limit, each loop disconnects its
 * slowest clients.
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

  /** Charges bytes, or releases them if the number is negative. */
  void take(long octets) {
    taken.addAndGet(octets);
  }

  /** Returns the bytes in use. */
  public long taken() {
    return taken.get();
  }

  /** Returns whether the limit is exceeded. The caller then calls {@link #relieve}. */
  boolean isFull() {
    return taken.get() > size;
  }

  /** Asks all loops to check for slow clients. */
  void relieve() {
    loops.forEach(SlowReceivers::lookSoon);
  }

  /**
   * Returns whether a loop must disconnect its slowest client. An eighth of the budget is freed, so
   * that the next check does not follow at once. Above that target, at least one loop exceeds its
   * share.
   *
   * @param own the bytes that the loop uses
   */
  boolean isTooMuch(long own) {
    long most = size - size / 8;
    return taken.get() > most && own > most / loops.size();
  }
}
