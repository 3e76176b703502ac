package io.starling.events.consumer.progress;

import io.starling.kit.Feature.Measure;
import io.starling.kit.Metric;
import io.starling.kit.Metrics;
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
public final class Traffic {

  public static final Metrics METRICS = new Metrics("starling.consumer");

  private static final Metric DONE =
      METRICS.counter("done", "Events processed by durable consumers.", "realm");
  private static final Metric FAILED =
      METRICS.counter(
          "failed", "Deliveries to workers that failed and were, or will be, retried.", "realm");
  private static final Metric DEAD_LETTERS =
      METRICS.counter("dead.letters", "Events published to a dead_letter topic.", "realm");
  private static final Metric MISSED =
      METRICS.counter("missed", "Events that consumers have lost.", "realm", "cause");
  private static final Metric SKIPPED =
      METRICS.counter(
          "skipped",
          "Events that consumers skipped because the publisher's receiver lists exclude the"
              + " consumer's creator.",
          "realm");

  public static final Metric PENDING =
      gauge("pending", "Events that a consumer has not processed, including delayed ones.");
  public static final Metric IN_FLIGHT = gauge("in.flight", "Calls that a consumer has in flight.");
  public static final Metric DEAD_LETTERS_PENDING =
      gauge("dead.letters.pending", "Dead letters that were neither replayed nor discarded.");
  public static final Metric OLDEST_PENDING =
      gauge("oldest.pending.seconds", "Time since a consumer's oldest pending event became due.");
  public static final Metric RATE =
      gauge("rate", "Events that a consumer processes per second, over ten seconds.");

  private final LongAdder done = new LongAdder();
  private final LongAdder failed = new LongAdder();
  private final LongAdder givenUp = new LongAdder();
  private final LongAdder skipped = new LongAdder();
  private final Map<String, LongAdder> missed =
      new ConcurrentHashMap<>(Map.of(Missed.EXPIRED.label(), new LongAdder()));

  private static Metric gauge(String name, String help) {
    return METRICS.gauge(name, help, "realm", "consumer");
  }

  public void done() {
    done.increment();
  }

  public void failed() {
    failed.increment();
  }

  public void givenUp() {
    givenUp.increment();
  }

  public void skipped() {
    skipped.increment();
  }

  public void missed(String cause, long events) {
    missed.computeIfAbsent(cause, _ -> new LongAdder()).add(events);
  }

  public List<Measure> measures(Uri realm) {
    List<Measure> measures = new ArrayList<>();
    measures.add(DONE.of(done.sum(), realm.text()));
    measures.add(FAILED.of(failed.sum(), realm.text()));
    measures.add(DEAD_LETTERS.of(givenUp.sum(), realm.text()));
    measures.add(SKIPPED.of(skipped.sum(), realm.text()));
    missed.forEach((cause, events) -> measures.add(MISSED.of(events.sum(), realm.text(), cause)));
    return measures;
  }
}
