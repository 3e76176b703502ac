package io.starling.tasks.run;

import io.starling.tasks.state.Phase;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** What this node has counted while it was a realm's runner. Any thread can read it. */
public record Counters(LongAdder started, LongAdder lostAttempts, Map<Phase, Long> ended) {

  Counters() {
    this(new LongAdder(), new LongAdder(), new ConcurrentHashMap<>());
  }
}
