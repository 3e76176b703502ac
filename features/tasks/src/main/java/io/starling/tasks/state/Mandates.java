package io.starling.tasks.state;

import io.starling.router.heap.HeapSize;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** The mandates of a table. Each has one instance and a small index, for as long as it is used. */
final class Mandates {

  /** The heap for a mandate's bookkeeping and queue, in addition to its own size. */
  private static final int OVERHEAD = 768;

  /** Learns of the heap that a mandate takes, or has released if the amount is negative. */
  interface Meter {
    void add(Mandate mandate, long bytes);
  }

  private static final class Shared {
    final Mandate mandate;
    final int index;
    final long memory;
    int uses;

    Shared(Mandate mandate, int index) {
      this.mandate = mandate;
      this.index = index;
      this.memory = OVERHEAD + HeapSize.of(mandate);
    }
  }

  private final Map<Mandate, Shared> byValue = new HashMap<>();
  private final Map<Integer, Mandate> byIndex = new HashMap<>();
  private final BitSet indexes = new BitSet();
  private final Meter meter;

  Mandates(Meter meter) {
    this.meter = meter;
  }

  /** Counts one more use, and returns the shared instance. */
  Mandate retain(Mandate mandate) {
    Shared shared = byValue.computeIfAbsent(mandate, it -> new Shared(it, indexes.nextClearBit(0)));
    if (shared.uses++ == 0) {
      indexes.set(shared.index);
      byIndex.put(shared.index, mandate);
      meter.add(mandate, shared.memory);
    }
    return shared.mandate;
  }

  void release(Mandate mandate) {
    Shared shared = Objects.requireNonNull(byValue.get(mandate));
    if (--shared.uses == 0) {
      indexes.clear(shared.index);
      byIndex.remove(shared.index);
      byValue.remove(mandate);
      meter.add(mandate, -shared.memory);
    }
  }

  int indexOf(Mandate mandate) {
    return Objects.requireNonNull(byValue.get(mandate)).index;
  }

  Mandate get(int index) {
    return Objects.requireNonNull(byIndex.get(index));
  }
}
