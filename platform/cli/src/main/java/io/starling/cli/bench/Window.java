package io.starling.cli.bench;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The bounded set of operations that one caller or publisher has in flight. Each has the same
 * number of receivers. An operation leaves the window when all of them have received it, when it is
 * abandoned, or when it expires.
 *
 * <p>A ticket identifies an operation, and is sent with it. It is a positive number below 2^53 that
 * combines the operation's number and its slot. Slots are reused but tickets are not, so late and
 * duplicate arrivals are detected.
 *
 * <p>The caller supplies all times, in nanoseconds. Safe for all threads.
 */
final class Window {
  /** The largest window. */
  static final int SIZE_MAX = 1 << 20;

  /** Returned instead of a ticket if the window is full. */
  static final long FULL = -1;

  /** Returned instead of an arrival that is a duplicate or too late. */
  static final long UNEXPECTED = -1;

  private static final int PLACE_BITS = 20;
  private static final long PLACE_MASK = SIZE_MAX - 1;

  private final int receivers;
  private final Operation[] places;
  private final int[] free;
  private int freeCount;
  private long lastNumber;

  /** One slot of the window. */
  private static final class Operation {
    private final BitSet awaited = new BitSet();
    private long ticket;
    private long sinceNanos;
  }

  /**
   * An expired operation.
   *
   * @param number the operation's number, from 1
   * @param receivers the receivers that missed it, numbered from 0
   */
  record Loss(long number, List<Integer> receivers) {}

  /**
   * Creates an empty window.
   *
   * @param size the maximum number of operations in flight, 1 to {@link #SIZE_MAX}
   * @param receivers the receivers per operation, at least 1
   */
  Window(int size, int receivers) {
    if (size < 1 || size > SIZE_MAX || receivers < 1) {
      throw new IllegalArgumentException("window of " + size + " for " + receivers + " receivers");
    }
    this.receivers = receivers;
    this.places = new Operation[size];
    this.free = new int[size];
    for (int place = size - 1; place >= 0; place--) {
      free[freeCount++] = place;
    }
  }

  /** Returns the number of the operation with a ticket: 1, 2, 3 and so on. */
  static long number(long ticket) {
    return ticket >>> PLACE_BITS;
  }

  /**
   * Starts an operation.
   *
   * @param sinceNanos the start of its latency; not in the future
   * @return its ticket, or {@link #FULL}
   */
  synchronized long begin(long sinceNanos) {
    if (freeCount == 0) {
      return FULL;
    }
    int place = free[--freeCount];
    Operation operation = places[place];
    if (operation == null) {
      operation = new Operation();
      places[place] = operation;
    }
    lastNumber++;
    operation.ticket = (lastNumber << PLACE_BITS) | place;
    operation.sinceNanos = sinceNanos;
    operation.awaited.set(0, receivers);
    return operation.ticket;
  }

  /**
   * Records that a receiver has received an operation.
   *
   * @return an arrival for {@link #latencyNanos} and {@link #isLast}, or {@link #UNEXPECTED}
   */
  synchronized long arrived(long ticket, int receiver, long nowNanos) {
    Operation operation = find(ticket);
    if (operation == null || !operation.awaited.get(receiver)) {
      return UNEXPECTED;
    }
    operation.awaited.clear(receiver);
    boolean isLast = operation.awaited.isEmpty();
    if (isLast) {
      free(operation);
    }
    return (Math.max(0, nowNanos - operation.sinceNanos) << 1) | (isLast ? 1 : 0);
  }

  /** Returns the nanoseconds from the beginning of an operation to an arrival. */
  static long latencyNanos(long arrival) {
    return arrival >>> 1;
  }

  /** Returns whether this arrival completed its operation. */
  static boolean isLast(long arrival) {
    return (arrival & 1) != 0;
  }

  /** Abandons an operation. Returns false if it had already ended. */
  synchronized boolean giveUp(long ticket) {
    Operation operation = find(ticket);
    if (operation == null) {
      return false;
    }
    free(operation);
    return true;
  }

  /** Removes and returns the operations that started before this time. */
  synchronized List<Loss> expire(long beforeNanos) {
    List<Loss> losses = new ArrayList<>();
    for (Operation operation : places) {
      if (operation != null && operation.ticket != 0 && operation.sinceNanos - beforeNanos < 0) {
        losses.add(new Loss(number(operation.ticket), operation.awaited.stream().boxed().toList()));
        free(operation);
      }
    }
    return losses;
  }

  /** Returns the number of operations in flight. */
  synchronized int size() {
    return places.length - freeCount;
  }

  private @Nullable Operation find(long ticket) {
    long place = ticket & PLACE_MASK;
    Operation operation = place < places.length ? places[(int) place] : null;
    return operation != null && ticket != 0 && operation.ticket == ticket ? operation : null;
  }

  private void free(Operation operation) {
    free[freeCount++] = (int) (operation.ticket & PLACE_MASK);
    operation.ticket = 0;
    operation.awaited.clear();
  }
}
