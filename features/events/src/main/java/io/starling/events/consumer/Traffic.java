package io.starling.events.consumer;

import io.starling.kit.Feature.Measure;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts what the consumers of a realm have done on this node.
 *
 * <p>Threads: safe for all.
 */
final class Traffic {

  private final LongAdder done = new LongAdder();
  private final LongAdder failed = new LongAdder();
  private final LongAdder givenUp = new LongAdder();
  private final LongAdder skipped = new LongAdder();
  private final Map<String, LongAdder> missed =
      new ConcurrentHashMap<>(Map.of(Missed.EXPIRED, new LongAdder()));

  void done() {
    done.increment();
  }

  void failed() {
    failed.increment();
  }

  void givenUp() {
    givenUp.increment();
  }

  void skipped() {
    skipped.increment();
  }

  void missed(String cause, long events) {
    missed.computeIfAbsent(cause, _ -> new LongAdder()).add(events);
  }

  List<Measure> measures(Uri realm) {
    Map<String, String> tags = Map.of("realm", realm.text());
    List<Measure> measures = new ArrayList<>();
    measures.add(new Measure("starling.consumer.done", tags, done.sum()));
    measures.add(new Measure("starling.consumer.failed", tags, failed.sum()));
    measures.add(new Measure("starling.consumer.dead.letters", tags, givenUp.sum()));
    measures.add(new Measure("starling.consumer.skipped", tags, skipped.sum()));
    missed.forEach(
        (cause, events) ->
            measures.add(
                new Measure(
                    "starling.consumer.missed",
                    Map.of("realm", realm.text(), "cause", cause),
                    events.sum())));
    return measures;
  }
}
