package io.starling.router.loop;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jctools.queues.varhandle.MpscUnboundedVarHandleArrayQueue;

/**
 * Work that other threads leave for an event loop: a queue with many producers, one consumer, one
 * wake-up per batch and a soft bound in bytes.
 *
 * <p>A post is always taken, because a call that was lost here would never be answered. What may be
 * dropped, which are events, is posted only after {@link #hasRoom} has said yes. Items of one
 * producer keep their order.
 *
 * <p>The wake-up runs in the thread that posts, when the mailbox turns from idle to having work,
 * and in the consumer's thread, when {@link #drain} leaves items behind. It must make the consumer
 * call {@code drain} soon and not call it itself, and it must not throw.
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

  /** What an item counts in addition to the bytes that its poster names: its place in the queue. */
  public static final int ITEM_BYTES = 32;

  private static final int CHUNK_ITEMS = 1024;

  // Two contended words, kept a few cache lines away from everything else and from each other.
  private static final int ACCOUNT = 16;
  private static final int AWAKE = 32;
  private static final int CELLS = 48;

  /** An item whose bytes are given back when it is drained. */
  private record Weighed(Object item, long bytes) {}

  // A chunk is used in circles while the consumer keeps up; another one is linked when it is full.
  private final MpscUnboundedVarHandleArrayQueue<Object> queue =
      new MpscUnboundedVarHandleArrayQueue<>(CHUNK_ITEMS);
  private final long bytesMax;
  private final Runnable wakeup;

  // ACCOUNT: the bytes of all items posted and not yet drained.
  // AWAKE: 1 from the wake-up until the consumer has found the queue empty.
  private final AtomicLongArray cells = new AtomicLongArray(CELLS);

  /**
   * Makes an empty mailbox.
   *
   * @param bytesMax the soft bound for {@link #hasRoom}, in bytes
   * @param wakeup makes the consumer call {@link #drain}; called by posters and by the consumer
   */
  public Mailbox(long bytesMax, Runnable wakeup) {
    if (bytesMax < 0) {
      throw new IllegalArgumentException("bytesMax " + bytesMax + " is negative");
    }
    this.bytesMax = bytesMax;
    this.wakeup = Objects.requireNonNull(wakeup, "wakeup");
  }

  /**
   * Leaves an item for the consumer; never blocks, whatever the bound. It allocates only for items
   * with bytes and when the queue grows.
   *
   * @param bytes the memory that the item holds beyond itself, at least 0
   */
  public void post(T item, long bytes) {
    if (postUnnoticed(item, bytes)) {
      wakeup.run();
    }
  }

  /**
   * Leaves an item as {@link #post} does, but leaves the wake-up to the caller: who posts many
   * items in a row wakes the consumer once, behind the last, so that it finds all of them. Until
   * then nobody else wakes it.
   *
   * @param bytes the memory that the item holds beyond itself, at least 0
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

  /** Wakes the consumer up, as {@link #postUnnoticed} has asked for; from any thread. */
  public void wakeUp() {
    wakeup.run();
  }

  /** Returns whether an item with these bytes fits under the soft bound now. */
  public boolean hasRoom(long bytes) {
    return bytes <= bytesMax - bytes() - ITEM_BYTES;
  }

  /** Returns the bytes of all items inside, each with {@link #ITEM_BYTES}. */
  public long bytes() {
    return cells.get(ACCOUNT);
  }

  /**
   * Hands items to a handler in order. When items remain, or arrive meanwhile, the wake-up is
   * called again. An exception of the handler ends the drain; its item counts as handled.
   *
   * @param max the number of items handled at most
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
   * A poster offers first and looks at the flag afterwards, the consumer clears the flag first and
   * looks at the queue afterwards: one of the two sees the other.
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
