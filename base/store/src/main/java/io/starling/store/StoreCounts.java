package io.starling.store;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/**
 * The value of each {@link StoreCounter}.
 *
 * <p>Threads: safe for all.
 */
final class StoreCounts {

  private final Map<StoreCounter, LongAdder> counts = new EnumMap<>(StoreCounter.class);

  StoreCounts() {
    for (StoreCounter counter : StoreCounter.values()) {
      counts.put(counter, new LongAdder());
    }
  }

  long get(StoreCounter counter) {
    return adder(counter).sum();
  }

  void add(StoreCounter counter, long count) {
    adder(counter).add(count);
  }

  private LongAdder adder(StoreCounter counter) {
    return Objects.requireNonNull(counts.get(counter));
  }
}
