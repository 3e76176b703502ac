package io.starling.router.loop;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jctools.queues.varhandle.MpscUnboundedVarHandleArrayQueue;

/**
 * An event loop's work queue, with many producers, one consumer, one wake-up per batch and a soft
 * limit in bytes.
 *
 * <p>A post always succeeds, because a lost call would never be answered. Events can be dropped, so
 * their producers check {@link #hasRoom} first. Items of one producer keep their order.
 *
 * <p>The wake-up runs in the thread that posts, when the mailbox turns from idle to having work,
 * and in the consumer's thread, when {@link #drain} leaves items behind. It must schedule {@code
 * drain} on the consumer, and must neither call it directly nor throw.
 *
 * <pre>{@code
 * var mailbox = new Mailbox<Work>(64 << 20, () -> loop.execute(this::drainMailbox));
 * mailbox.post(work, 0);                     // any thread
 * mailbox.drain(256, work -> work.run());    // the loop
 * }</pre>
 *
 * <p>Threads: {@link #post}, {@link #hasRoom} and the accessors from any thread, {@link #drain}
 * from the consumer's only.
 *
 * @param <T> the items, never null
 */
public final class Mailbox<T> {

  /** The bytes charged for an item's queue slot, in addition to those that its producer states. */
  public static final int ITEM_BYTES = 32;

  private static final int CHUNK_ITEMS = 1024;

  // Two contended words, kept a few cache lines away from everything else and from each other.
  private static final int ACCOUNT = 16;
  private static final int AWAKE = 32;
  private static final int CELLS = 48;

  /** An item whose bytes are released when it is drained. */
  private record Weighed(Object item, long bytes) {}

  // A chunk is a ring buffer while the consumer keeps up; another one is linked when it is full.
  private final MpscUnboundedVarHandleArrayQueue<Object> queue =
      new MpscUnboundedVarHandleArrayQueue<>(CHUNK_ITEMS);
  private final long bytesMax;
  private final Runnable wakeup;

  // ACCOUNT: the bytes of all items posted and not yet drained.
  // AWAKE: 1 from the wake-up until the consumer has found the queue empty.
  private final AtomicLongArray cells = new AtomicLongArray(CELLS);

  /**
   * Creates a mailbox.
   *
   * @param bytesMax the soft limit for {@link #hasRoom}, in bytes
   * @param wakeup makes the consumer call {@link #drain}; called by producers and by the consumer
   */
  public Mailbox(long bytesMax, Runnable wakeup) {
    if (bytesMax < 0) {
      throw new IllegalArgumentException("bytesMax " + bytesMax + " is negative");
    }
    this.bytesMax = bytesMax;
    this.wakeup = Objects.requireNonNull(wakeup, "wakeup");
  }

  /**
   * Queues an item, even above the limit, and never blocks. It allocates only for items with bytes
   * and when the queue grows.
   *
   * @param bytes the additional memory that the item holds, at least 0
   */
  public void post(T item, long bytes) {
    if (postUnnoticed(item, bytes)) {
      wakeup.run();
    }
  }

  /**
   * Like {@link #post}, but leaves the wake-up to the caller, which can then wake the consumer once
   * for a whole batch. Until then, no other producer wakes it.
   *
   * @param bytes the additional memory that the item holds, at least 0
   * @return whether the caller must call {@link #wakeUp()} soon
   */
  public boolean postUnnoticed(T item, long bytes) {
    Objects.requireNonNull(item, "item");
    if (bytes < 0) {
      throw new IllegalArgumentException("bytes " + bytes + " is negative");
    }
    cells.getAndAdd(ACCOUNT, bytes + ITEM_BYTES);
    queue.offer(bytes == 0 ? item : new Weighed(item, bytes));
    return cells.get(AWAKE) == 0 && cells.compareAndSet(AWAKE, 0, 1);
  }

  /** Wakes the consumer, after {@link #postUnnoticed} has returned true; from any thread. */
  public void wakeUp() {
    wakeup.run();
  }

  /** Returns whether an item with these bytes fits under the soft bound now. */
  public boolean hasRoom(long bytes) {
    return bytes <= bytesMax - bytes() - ITEM_BYTES;
  }

  /** Returns the bytes of all queued items, including {@link #ITEM_BYTES} for each. */
  public long bytes() {
    return cells.get(ACCOUNT);
  }

  /**
   * Passes items to a handler in order, and calls the wake-up again if any remain. If the handler
   * throws, the drain ends, and that item counts as handled.
   *
   * @param max the maximum number of items to handle
   * @return the number handled
   */
  public int drain(int max, Consumer<? super T> handler) {
    return drain(max, () -> false, handler);
  }

  /** Like {@link #drain(int, Consumer)}, but also stops as soon as a condition holds. */
  int drain(int max, BooleanSupplier isEnough, Consumer<? super T> handler) {
    int handled = 0;
    long released = 0;
    try {
      while (handled < max && !isEnough.getAsBoolean()) {
        Object entry = queue.relaxedPoll();
        if (entry == null) {
          break;
        }
        handled++;
        released += ITEM_BYTES + bytesOf(entry);
        handler.accept(itemOf(entry));
      }
    } finally {
      if (released > 0) {
        cells.getAndAdd(ACCOUNT, -released);
      }
      wakeUpAgainOrRest();
    }
    return handled;
  }

  /**
   * A producer adds its item and then reads the flag. The consumer clears the flag and then reads
   * the queue. So no wake-up is lost.
   */
  private void wakeUpAgainOrRest() {
    if (queue.isEmpty()) {
      cells.set(AWAKE, 0);
      if (queue.isEmpty() || !cells.compareAndSet(AWAKE, 0, 1)) {
        return;
      }
    } else {
      cells.set(AWAKE, 1);
    }
    wakeup.run();
  }

  private static long bytesOf(Object entry) {
    return entry instanceof Weighed weighed ? weighed.bytes() : 0;
  }

  @SuppressWarnings("unchecked")
  private T itemOf(Object entry) {
    return (T) (entry instanceof Weighed weighed ? weighed.item() : entry);
  }
}
