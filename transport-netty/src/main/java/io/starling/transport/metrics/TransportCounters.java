package io.starling.transport.metrics;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/** One loop's counters. Only the loop writes them. Other threads can read slightly stale values. */
@SuppressWarnings("EnumOrdinal") // A counter is one addition to a plain array.
public final class TransportCounters {

  private static final VarHandle ELEMENT = MethodHandles.arrayElementVarHandle(long[].class);

  private final long[] counts = new long[TransportCounter.values().length];

  public TransportCounters() {}

  /** Adds one; on the loop's thread. */
  public void add(TransportCounter counter) {
    add(counter, 1);
  }

  /** Adds a number; on the loop's thread. */
  public void add(TransportCounter counter, long number) {
    int index = counter.ordinal();
    ELEMENT.setOpaque(counts, index, counts[index] + number);
  }

  /** Returns a count; from any thread. */
  public long get(TransportCounter counter) {
    return (long) ELEMENT.getOpaque(counts, counter.ordinal());
  }
}
