package io.starling.mqtt.persistent.state;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The resource usage of the sessions of one realm, or of all realms.
 *
 * <p>Threads: one thread writes, and all can read.
 */
public final class Usage {

  private final @Nullable Usage total;
  private final LongConsumer charge;
  private final AtomicLong sessions = new AtomicLong();
  private final AtomicLong wills = new AtomicLong();
  private final AtomicLong messages = new AtomicLong();
  private final AtomicLong bytes = new AtomicLong();
  private final AtomicLong memory = new AtomicLong();
  private final AtomicLong indexMemory = new AtomicLong();

  /** The size of each origin's queued messages. Only the writing thread reads it. */
  private final Map<Long, Long> bytesByOrigin = new HashMap<>();

  Usage(@Nullable Usage total, LongConsumer charge) {
    this.charge = charge;
    this.total = total;
  }

  /** Returns the number of sessions. */
  public long sessions() {
    return sessions.get();
  }

  /** Returns the number of wills that wait for their delay. */
  public long wills() {
    return wills.get();
  }

  /** Returns the sum of all queue lengths. */
  public long messages() {
    return messages.get();
  }

  /** Returns the size of the queued messages. A message in several queues counts once. */
  public long bytes() {
    return bytes.get();
  }

  /** Returns the part of {@link #bytes} that some origins have queued. For the writing thread. */
  public long bytesOf(LongPredicate origins) {
    long sum = 0;
    for (Map.Entry<Long, Long> origin : bytesByOrigin.entrySet()) {
      sum += origins.test(origin.getKey()) ? origin.getValue() : 0;
    }
    return sum;
  }

  /** Returns the approximate heap for sessions and queue indexes. */
  public long memory() {
    return memory.get();
  }

  /** Returns the part of {@link #memory} that queue indexes take. */
  public long indexMemory() {
    return indexMemory.get();
  }

  /** Returns the part of {@link #memory} that sessions and their subscriptions take. */
  public long sessionMemory() {
    return memory() - indexMemory();
  }

  private void addMemory(long more) {
    memory.addAndGet(more);
    charge.accept(more);
  }

  /** Adds a record with the sign 1, or removes it with -1. */
  void count(SessionRecord record, int sign) {
    sessions.addAndGet(record.state() == SessionRecord.State.ENDED ? 0 : sign);
    wills.addAndGet(record.willMillis() == Long.MAX_VALUE ? 0 : sign);
    addMemory(sign * record.memory());
    if (total != null) {
      total.count(record, sign);
    }
  }

  /** Adds a queue entry with the sign 1, or removes it with -1. */
  void count(int sign, long origin, long size, long heap) {
    if (size > 0) {
      bytesByOrigin.merge(origin, sign * size, (a, b) -> a + b == 0 ? null : a + b);
    }
    messages.addAndGet(sign);
    bytes.addAndGet(sign * size);
    addMemory(sign * heap);
    indexMemory.addAndGet(sign * heap);
    if (total != null) {
      total.count(sign, origin, size, heap);
    }
  }
}
