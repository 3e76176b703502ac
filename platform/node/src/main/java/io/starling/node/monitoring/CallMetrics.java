package io.starling.node.monitoring;

import io.starling.router.port.CallTimes;
import io.starling.router.port.CallTimes.Outcome;
import io.starling.router.port.CallTimes.Part;
import io.starling.wamp.uri.Uri;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Writes the times of calls as a histogram of Prometheus. Micrometer has none for what others have
 * counted.
 *
 * <p>Threads: one at a time.
 */
public final class CallMetrics {

  static final String NAME = "starling_call_seconds";

  /** So many realms have series of their own: each has about sixty. */
  static final int REALMS_MAX = 50;

  /** The label of all further realms; one that is called so is among them. */
  public static final String OTHERS = "others";

  private static final long[] NONE = new long[CallTimes.NUMBERS];

  private final Set<Uri> named = new HashSet<>();

  /** What has been added to the others of each realm that is among them. */
  private final Map<Uri, Map<String, long[]>> unnamed = new HashMap<>();

  /** The others together, also those that are gone: counters must not fall. */
  private final Map<String, long[]> others = new HashMap<>();

  /**
   * Returns the lines; none before the first call.
   *
   * @param realms the times of all realms that there are, of each loop
   */
  public String write(Map<Uri, List<CallTimes>> realms) {
    named.retainAll(realms.keySet());
    unnamed.keySet().retainAll(realms.keySet());
    Map<String, long[]> series = new TreeMap<>();
    realms.forEach(
        (realm, loops) -> {
          Map<String, long[]> numbers = numbers(loops);
          if (numbers.isEmpty()) {
            return;
          }
          if (isNamed(realm)) {
            add(series, Samples.escaped(realm.text()), numbers);
          } else {
            addToOthers(realm, numbers);
          }
        });
    add(series, OTHERS, others);
    StringBuilder text = new StringBuilder();
    if (!series.isEmpty()) {
      text.append(Samples.header(NAME, "histogram", "Duration of calls."));
    }
    series.forEach((labels, numbers) -> append(text, labels, numbers));
    return text.toString();
  }

  /** Returns what a realm has counted, by the labels of outcome and part. */
  private static Map<String, long[]> numbers(List<CallTimes> loops) {
    Map<String, long[]> all = new HashMap<>();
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

  private static String labels(Outcome outcome, Part part) {
    return "outcome=\""
        + outcome.name().toLowerCase(Locale.ROOT)
        + "\",part=\""
        + part.name().toLowerCase(Locale.ROOT)
        + "\"";
  }

  /** A realm stays where it was counted first, or the others would fall. */
  private boolean isNamed(Uri realm) {
    return named.contains(realm)
        || (named.size() < REALMS_MAX
            && !unnamed.containsKey(realm)
            && !realm.text().equals(OTHERS)
            && named.add(realm));
  }

  private static void add(Map<String, long[]> series, String realm, Map<String, long[]> numbers) {
    numbers.forEach((labels, each) -> series.put("realm=\"" + realm + "\"," + labels, each));
  }

  private void addToOthers(Uri realm, Map<String, long[]> numbers) {
    Map<String, long[]> added = unnamed.getOrDefault(realm, Map.of());
    numbers.forEach(
        (labels, present) -> {
          long[] sums = others.computeIfAbsent(labels, _ -> new long[CallTimes.NUMBERS]);
          long[] before = added.getOrDefault(labels, NONE);
          for (int i = 0; i < sums.length; i++) {
            // A realm that was removed and made again has begun anew.
            sums[i] += present[i] < before[i] ? present[i] : present[i] - before[i];
          }
        });
    unnamed.put(realm, numbers);
  }

  private static void append(StringBuilder text, String labels, long[] numbers) {
    long[] bounds = CallTimes.bounds();
    long count = 0;
    for (int i = 0; i < bounds.length; i++) {
      count += numbers[i];
      append(text, "_bucket", labels + ",le=\"" + seconds(bounds[i]) + "\"", count);
    }
    count += numbers[bounds.length];
    append(text, "_bucket", labels + ",le=\"+Inf\"", count);
    append(text, "_count", labels, count);
    append(text, "_sum", labels, seconds(numbers[bounds.length + 1]));
  }

  private static void append(StringBuilder text, String suffix, String labels, Object value) {
    text.append(NAME).append(suffix).append('{').append(labels).append("} ");
    text.append(value).append('\n');
  }

  private static String seconds(long nanos) {
    return BigDecimal.valueOf(nanos, 9).stripTrailingZeros().toPlainString();
  }
}
