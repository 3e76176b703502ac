package io.starling.node.monitoring;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.Exemplars;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.starling.router.port.CallTimes;
import io.starling.router.port.CallTimes.Outcome;
import io.starling.router.port.CallTimes.Part;
import io.starling.settings.VisibleText;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;

/**
 * The durations of calls as a Prometheus histogram.
 *
 * <p>Threads: one at a time.
 */
public final class CallMetrics {

  private static final MetricMetadata METADATA =
      new MetricMetadata("starling_call_seconds", "Duration of calls.");

  private static final double[] BOUNDS =
      DoubleStream.concat(
              LongStream.of(CallTimes.bounds()).mapToDouble(CallMetrics::seconds),
              DoubleStream.of(Double.POSITIVE_INFINITY))
          .toArray();

  /** The maximum number of realms with their own series. Each has about sixty. */
  static final int REALMS_MAX = 50;

  /** The label that all further realms share, including a realm with this name. */
  public static final String OTHERS = "others";

  private static final long[] NONE = new long[CallTimes.NUMBERS];

  private final Set<Uri> named = new HashSet<>();

  /** The counts of each further realm that were already added to {@code others}. */
  private final Map<Uri, Map<Labels, long[]>> unnamed = new HashMap<>();

  /** The totals of the further realms, including deleted ones, because counters must not fall. */
  private final Map<Labels, long[]> others = new HashMap<>();

  /**
   * Returns the histogram, which has no series before the first call.
   *
   * @param realms the call times of every existing realm, per event loop
   */
  public HistogramSnapshot snapshot(Map<Uri, List<CallTimes>> realms) {
    named.retainAll(realms.keySet());
    unnamed.keySet().retainAll(realms.keySet());
    List<HistogramDataPointSnapshot> series = new ArrayList<>();
    realms.forEach(
        (realm, loops) -> {
          Map<Labels, long[]> numbers = numbers(loops);
          if (numbers.isEmpty()) {
            return;
          }
          if (isNamed(realm)) {
            add(series, label(realm), numbers);
          } else {
            addToOthers(realm, numbers);
          }
        });
    add(series, OTHERS, others);
    return new HistogramSnapshot(METADATA, series);
  }

  /** Sums a realm's counts over all loops, by the labels of outcome and part. */
  private static Map<Labels, long[]> numbers(List<CallTimes> loops) {
    Map<Labels, long[]> all = new HashMap<>();
    for (Outcome outcome : Outcome.values()) {
      for (Part part : Part.values()) {
        long[] numbers = new long[CallTimes.NUMBERS];
        loops.forEach(times -> times.addTo(numbers, outcome, part));
        if (LongStream.of(numbers).anyMatch(number -> number > 0)) {
          all.put(labels(outcome, part), numbers);
        }
      }
    }
    return all;
  }

  private static Labels labels(Outcome outcome, Part part) {
    return Labels.of(
        "outcome", outcome.name().toLowerCase(Locale.ROOT),
        "part", part.name().toLowerCase(Locale.ROOT));
  }

  /** A realm keeps its first label, or the counters of {@code others} would fall. */
  private boolean isNamed(Uri realm) {
    return named.contains(realm)
        || (named.size() < REALMS_MAX
            && !unnamed.containsKey(realm)
            && !realm.text().equals(OTHERS)
            && named.stream().map(CallMetrics::label).noneMatch(label(realm)::equals)
            && named.add(realm));
  }

  /** Two realms have the same label if one spells out the other's escapes. */
  private static String label(Uri realm) {
    return VisibleText.line(realm.text());
  }

  private static void add(
      List<HistogramDataPointSnapshot> series, String realm, Map<Labels, long[]> numbers) {
    numbers.forEach((labels, each) -> series.add(point(labels.add("realm", realm), each)));
  }

  private void addToOthers(Uri realm, Map<Labels, long[]> numbers) {
    Map<Labels, long[]> added = unnamed.getOrDefault(realm, Map.of());
    numbers.forEach(
        (labels, present) -> {
          long[] sums = others.computeIfAbsent(labels, _ -> new long[CallTimes.NUMBERS]);
          long[] before = added.getOrDefault(labels, NONE);
          for (int i = 0; i < sums.length; i++) {
            // A realm that was deleted and recreated counts from zero.
            sums[i] += present[i] < before[i] ? present[i] : present[i] - before[i];
          }
        });
    unnamed.put(realm, numbers);
  }

  static HistogramDataPointSnapshot point(Labels labels, long[] numbers) {
    var buckets = ClassicHistogramBuckets.of(BOUNDS, Arrays.copyOf(numbers, BOUNDS.length));
    double sum = seconds(numbers[BOUNDS.length]);
    return new HistogramDataPointSnapshot(buckets, sum, labels, Exemplars.EMPTY, 0);
  }

  private static double seconds(long nanos) {
    return nanos / 1e9;
  }
}
