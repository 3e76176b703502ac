package io.starling.tasks.run;

import io.starling.tasks.state.Phase;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** This node's counts from its time as a realm's runner. Any thread can read them. */
public record Counters(LongAdder started, LongAdder lostAttempts, Map<Phase, Long> ended) {

  Counters() {
    this(new LongAdder(), new LongAdder(), new ConcurrentHashMap<>());
  }
}
