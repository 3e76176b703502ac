package io.starling.router.port;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongConsumer;

/**
 * The memory of a node for values that it makes of requests itself: bodies in JSON, answers of
 * services, arguments of administration. It is taken before the values are made, and given back
 * when the request is done:
 *
 * <pre>{@code
 * try (ValueMemory.Share memory = values.open()) {
 *   Object document = Json.read(text, memory);
 *   ...
 * }
 * }</pre>
 *
 * <p>Small requests have room of their own, so large ones keep nobody out.
 *
 * <p>This memory is the part of the node's {@link #budget} that belongs to no realm. Small requests
 * may overdraw the budget, so administrators can still act when it is used up.
 *
 * <p>Threads: safe for all; of a {@link Share} one takes at a time, and any closes it.
 */
public final class ValueMemory {

  /** A request that has no more than this is small. */
  private static final long SMALL = 256 << 10;

  /** What is left for small requests when large ones have taken all: this part as much again. */
  private static final int SMALL_PART = 4;

  /**
   * What a request takes at a time, so that not each number touches what all share: as much again
   * as it has, between these. Thousands of small ones may wait for long.
   */
  private static final long PORTION_MIN = 1 << 10;

  private static final long PORTION_MAX = 16 << 10;

  /** A request wants more than there is for it. */
  public static final class Refusal extends MemoryRefusal {

    private static final long serialVersionUID = 1;

    private Refusal(String text, boolean isFull) {
      super(text, isFull);
    }
  }

  /** What one request has. */
  public final class Share implements LongConsumer, AutoCloseable {

    private final Reservation charged = requests.open();
    private long has;
    private long unused;
    private boolean isClosed;

    private Share() {}

    /**
     * Takes memory.
     *
     * @throws Refusal when that is more than there is for the request, which keeps what it has
     */
    @Override
    public void accept(long bytes) {
      if (bytes > unused) {
        take(Math.max(bytes - unused, Math.clamp(has, PORTION_MIN, PORTION_MAX)));
      }
      unused -= bytes;
    }

    private synchronized void take(long bytes) {
      if (isClosed) { // Somebody still reads what nobody waits for.
        throw new Refusal("the request is done", true);
      }
      if (has + bytes > limits.requestSize()) {
        throw refusal(
            "the request's values need more than "
                + limits.requestSize()
                + " bytes of memory: limits.values-per-request",
            false);
      }
      long room = limits.size() + (has + bytes <= SMALL ? limits.size() / SMALL_PART : 0);
      long others;
      do { // Nobody sees what is not taken after all.
        others = taken.get();
        if (others + bytes > room) {
          throw refusal("there is no memory for the request's values: limits.values-size", true);
        }
      } while (!taken.compareAndSet(others, others + bytes));
      if (has + bytes <= SMALL) {
        charged.resize(has + bytes);
      } else if (!charged.tryResize(has + bytes)) {
        taken.addAndGet(-bytes);
        throw refusal("the node's memory budget is in use: limits.memory-budget", true);
      }
      has += bytes;
      unused += bytes;
    }

    private Refusal refusal(String text, boolean isFull) {
      refused.increment();
      return new Refusal(text, isFull);
    }

    /** Opens a separate share, for values that are released before the request is done. */
    public Share openSibling() {
      return open();
    }

    /** Gives all of it back, whichever thread has it: the request is done. */
    @Override
    public void close() {
      synchronized (this) {
        taken.addAndGet(-has);
        has = 0;
        isClosed = true;
      }
      charged.close();
    }
  }

  private final ValueLimits limits;
  private final MemoryAccount requests;
  private final AtomicLong taken = new AtomicLong();
  private final LongAdder refused = new LongAdder();

  /** Makes a memory of which nothing is taken. */
  public ValueMemory(ValueLimits limits) {
    this.limits = limits;
    this.requests =
        new MemoryBudget(limits.ofHeap().budget(), limits.requestSize())
            .account(MemoryBudget.NO_REALM, MemoryHolder.REQUESTS);
  }

  /** Returns the node's memory budget, which requests share with all other holders. */
  public MemoryBudget budget() {
    return requests.budget();
  }

  /** Begins a request. */
  public Share open() {
    return new Share();
  }

  /** Returns the bytes that requests have. */
  public long taken() {
    return taken.get();
  }

  /** Returns how many requests were refused. */
  public long refusals() {
    return refused.sum();
  }
}
