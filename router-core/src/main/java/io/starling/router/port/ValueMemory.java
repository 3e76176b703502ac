package io.starling.router.port;

import io.starling.router.heap.NodeMemory;
import io.starling.wamp.uri.Uri;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The memory for values that the node parses itself: JSON bodies, service responses and
 * administration arguments. It is reserved before parsing, and released when the request ends:
 *
 * <pre>{@code
 * try (ValueMemory.Share memory = values.open()) {
 *   Object document = Json.read(text, memory);
 *   ...
 * }
 * }</pre>
 *
 * <p>Small requests have a reserve of their own, so large ones cannot block them. A realm's
 * requests get two thirds of what all others leave, so they cannot block other realms or
 * administrators while they wait. The realm's administration is limited in the same way, but
 * separately, so that it can still act when the realm's traffic has used its share.
 *
 * <p>This memory is the part of the node's {@link #budget} that belongs to no realm. Small requests
 * may overdraw the budget, so administrators can still act when it is used up.
 *
 * <p>Threads: safe for all; one thread at a time grows a {@link Share}, and any can close it.
 */
public final class ValueMemory {

  /** The maximum size of a small request, in bytes. */
  private static final long SMALL = 256 << 10;

  /** The reserve for small requests is the total limit divided by this. */
  private static final int SMALL_PART = 4;

  /**
   * A request reserves memory in portions, so that not every value updates the shared counters.
   * Each portion doubles its memory, within these bounds, which are low because thousands of small
   * requests can wait for a long time.
   */
  private static final long PORTION_MIN = 1 << 10;

  private static final long PORTION_MAX = 16 << 10;

  /** A request needs more memory than it can get. */
  public static final class Refusal extends MemoryRefusal {

    private static final long serialVersionUID = 1;

    private Refusal(String text, boolean isFull) {
      super(text, isFull);
    }
  }

  /** The requests that are limited together. */
  private record Holder(Uri realm, boolean isAdministration) {}

  /** The memory of one request. */
  public final class Share implements LongConsumer, AutoCloseable {

    private final Reservation charged = requests.open();
    private final @Nullable Holder holder;
    private long has;
    private long unused;
    private boolean isClosed;

    private Share(@Nullable Holder holder) {
      this.holder = holder;
    }

    /**
     * Reserves memory.
     *
     * @throws Refusal if a limit would be exceeded; the request keeps its earlier memory
     */
    @Override
    public void accept(long bytes) {
      if (bytes > unused) {
        take(Math.max(bytes - unused, Math.clamp(has, PORTION_MIN, PORTION_MAX)));
      }
      unused -= bytes;
    }

    private synchronized void take(long bytes) {
      if (isClosed) { // A thread still parses a request that has ended.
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
      do { // CAS, so other threads never see a refused amount.
        others = taken.get();
        if (others + bytes > room) {
          throw refusal(
              "there is no memory for the request's values; retry later, or raise"
                  + " limits.values-size",
              true);
        }
      } while (!taken.compareAndSet(others, others + bytes));
      if (holder != null) {
        long ofHolder = takenByHolder.merge(holder, bytes, Long::sum);
        long leftByOthers = room - (others + bytes - ofHolder);
        boolean isOnlyRequest = ofHolder == has + bytes;
        if (!isOnlyRequest && 3 * ofHolder > 2 * leftByOthers) {
          giveBack(bytes);
          throw refusal("the realm's share of limits.values-size is used up by its requests", true);
        }
      }
      if (has + bytes <= SMALL) {
        charged.resize(has + bytes);
      } else if (!charged.tryResize(has + bytes)) {
        giveBack(bytes);
        throw refusal(
            "the node's memory budget is used up; retry later, or raise limits.memory-budget",
            true);
      }
      has += bytes;
      unused += bytes;
    }

    private void giveBack(long bytes) {
      taken.addAndGet(-bytes);
      if (holder != null && bytes > 0) {
        takenByHolder.computeIfPresent(holder, (_, held) -> held == bytes ? null : held - bytes);
      }
    }

    private Refusal refusal(String text, boolean isFull) {
      refused.increment();
      return new Refusal(text, isFull);
    }

    /** Opens a separate share, for values that are released before the request is done. */
    public Share openSibling() {
      return new Share(holder);
    }

    /** Releases all of the request's memory; from any thread. */
    @Override
    public void close() {
      synchronized (this) {
        giveBack(has);
        has = 0;
        isClosed = true;
      }
      charged.close();
    }
  }

  private final NodeMemory node = new NodeMemory(Runtime.getRuntime().maxMemory());
  private final ValueLimits limits;
  private final MemoryAccount requests;
  private final AtomicLong taken = new AtomicLong();
  private final LongAdder refused = new LongAdder();
  private final Map<Holder, Long> takenByHolder = new ConcurrentHashMap<>();

  public ValueMemory(ValueLimits limits) {
    this.limits = limits;
    this.requests =
        new MemoryBudget(node.addPool("budget", limits.ofHeap().budget()), limits.requestSize())
            .account(MemoryBudget.NO_REALM, MemoryHolder.REQUESTS);
  }

  /** Returns the root of the node's memory accounts. */
  public NodeMemory node() {
    return node;
  }

  /** Returns the node's memory budget, which requests share with all other holders. */
  public MemoryBudget budget() {
    return requests.budget();
  }

  /** Begins a request of the master realm, or work of the node that never waits. */
  public Share open() {
    return new Share(null);
  }

  /** Begins a request that can wait for a realm's callee or service. */
  public Share open(Uri realm) {
    return new Share(new Holder(realm, false));
  }

  /** Begins an administrative request from a session of a realm. */
  public Share openAdministration(Uri realm) {
    return new Share(new Holder(realm, true));
  }

  /** Returns the bytes that requests have reserved. */
  public long taken() {
    return taken.get();
  }

  /** Returns how many requests were refused. */
  public long refusals() {
    return refused.sum();
  }
}
