package io.starling.transport.link;

import io.starling.transport.metrics.TransportCounter;
import io.starling.transport.metrics.TransportCounters;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Input that a connection has read, and cannot handle yet. It keeps its order, and its end always
 * follows its content: the end waits until each item has been read, or until {@link #discard} has
 * counted the loss.
 *
 * <p>Threads: confined to the connection's loop.
 *
 * @param <T> a piece of input, such as a buffer, a frame or a request
 */
public final class HeldInput<T> {

  /** Handles the items, and accounts for their memory. */
  public interface Reader<T> {

    /** Takes over the next item. It can call {@link #hold} to stop after this one. */
    void read(T item);

    /** Releases an item that will never be read. */
    void release(T item);

    /** Returns the memory that a waiting item is charged for, in bytes. */
    default long memoryOf(T item) {
      return 0;
    }

    /** Charges memory, or gives it back if the number is negative. */
    default void charge(long bytes) {}

    /** Called when a hold has ended, before the first item is read. It can hold again. */
    default void resumed() {}
  }

  private final Reader<T> reader;
  private final TransportCounters counters;
  private final Deque<T> items = new ArrayDeque<>(1);
  private long memory;
  private boolean isHeld;
  private boolean isReading;
  private @Nullable Runnable end;

  /** Creates an input that is not held. */
  public HeldInput(Reader<T> reader, TransportCounters counters) {
    this.reader = reader;
    this.counters = counters;
  }

  /** Creates an input whose content waits in a library's decoder, so that only its end is held. */
  public static HeldInput<Void> inDecoder() {
    return new HeldInput<>(
        new Reader<>() {
          @Override
          public void read(Void none) {}

          @Override
          public void release(Void none) {}
        },
        new TransportCounters());
  }

  /** Lets all further items, and the end, wait until {@link #proceed}. */
  public void hold() {
    isHeld = true;
  }

  public boolean isHeld() {
    return isHeld;
  }

  public boolean isEmpty() {
    return items.isEmpty();
  }

  /** Returns the memory that the waiting items are charged for, in bytes. */
  public long memory() {
    return memory;
  }

  /** Takes over an item, which is read at once unless it has to wait. */
  public void add(T item) {
    if (isHeld || isReading) {
      items.addLast(item);
      charge(reader.memoryOf(item));
    } else {
      reader.read(item);
    }
  }

  /** Takes back the unread rest of the current item. The reader must have called {@link #hold}. */
  public void putBack(T rest) {
    items.addFirst(rest);
    charge(reader.memoryOf(rest));
  }

  /** Ends the hold, and reads items until the reader holds again. The end follows the last one. */
  public void proceed() {
    isHeld = false;
    if (isReading) {
      return; // The loop below has called the reader, and continues when it returns.
    }
    isReading = true;
    try {
      reader.resumed();
      while (!isHeld && !items.isEmpty()) {
        reader.read(removeFirst());
      }
    } finally {
      isReading = false;
    }
    if (!isHeld) {
      runEnd();
    }
  }

  /** Runs an action after all content: at once if nothing waits. It replaces an earlier action. */
  public void end(Runnable action) {
    end = action;
    if (!isHeld && !isReading) {
      runEnd();
    }
  }

  /** Returns whether an action waits for the content. */
  public boolean isEnding() {
    return end != null;
  }

  /** Ends the hold without reading. Waiting items are counted as a loss, and the end follows. */
  public void discard() {
    if (!items.isEmpty()) {
      counters.add(TransportCounter.HELD_INPUT_DISCARDED);
    }
    while (!items.isEmpty()) {
      reader.release(removeFirst());
    }
    isHeld = false;
    runEnd();
  }

  private T removeFirst() {
    T item = items.removeFirst();
    charge(-reader.memoryOf(item));
    return item;
  }

  private void charge(long bytes) {
    memory += bytes;
    reader.charge(bytes);
  }

  private void runEnd() {
    Runnable action = end;
    end = null;
    if (action != null) {
      action.run();
    }
  }
}
