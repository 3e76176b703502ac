package io.starling.cli.bench;

import io.starling.client.WampException;
import io.starling.wamp.text.FailureText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * A load's results: latencies, failures and losses. Latencies are read per interval. Failures and
 * losses are counted from the start, because they also matter during the warm-up.
 *
 * <p>Safe for all threads.
 */
final class Tally {
  /** A session was not opened, or ended too early. */
  static final String CONNECTION_FAILED = "wamp.error.network_failure";

  /** The received payload differs from the sent one. */
  static final String WRONG_PAYLOAD = "starling.error.wrong_payload";

  /** A call was due while too many were in flight. */
  static final String NOT_SENT = "starling.error.not_sent";

  /** Bounds the memory that a broken router's errors can use. */
  private static final int URIS_MAX = 100;

  private static final String OTHERS = "starling.error.others";
  private static final int LOSSES_NAMED = 10;

  private final Latencies latencies = new Latencies();
  private final Latencies sendDelays = new Latencies();
  private final Map<String, Failures> failures = new ConcurrentHashMap<>();
  private final LongAdder lost = new LongAdder();
  private final LongAdder unexpected = new LongAdder();
  private final List<String> losses = new ArrayList<>();

  /** Failures with the same error. */
  private static final class Failures {
    private final LongAdder count = new LongAdder();
    private final String firstText;

    Failures(String firstText) {
      this.firstText = firstText;
    }
  }

  /**
   * Failures with the same error.
   *
   * @param uri the error
   * @param count their number
   * @param first the message of the first failure
   */
  record Failure(String uri, long count, String first) {}

  Tally() {}

  /** Returns the latencies of successful operations. */
  Latencies latencies() {
    return latencies;
  }

  /** Returns how late the generator itself sent. */
  Latencies sendDelays() {
    return sendDelays;
  }

  void failed(Throwable failure) {
    if (failure instanceof WampException error) {
      failed(error.uri(), error.args().isEmpty() ? "" : String.valueOf(error.args().getFirst()));
    } else {
      failed(CONNECTION_FAILED, FailureText.of(failure));
    }
  }

  void failed(String uri, String text) {
    String key = failures.containsKey(uri) || failures.size() < URIS_MAX ? uri : OTHERS;
    failures.computeIfAbsent(key, _ -> new Failures(text)).count.increment();
  }

  /**
   * Counts losses.
   *
   * @param count the number of calls, events or sessions
   * @param what a description; only the first few are kept
   */
  void lost(int count, String what) {
    lost.add(count);
    synchronized (losses) {
      if (losses.size() < LOSSES_NAMED) {
        losses.add(what);
      }
    }
  }

  /** Counts a duplicate or late arrival. */
  void unexpected() {
    unexpected.increment();
  }

  /** Returns how many calls, events or sessions were lost. */
  long lostCount() {
    return lost.sum();
  }

  /** Returns how many results or events came twice or too late. */
  long unexpectedCount() {
    return unexpected.sum();
  }

  long failedCount() {
    return failures.values().stream().mapToLong(same -> same.count.sum()).sum();
  }

  /** Returns descriptions of the first losses. */
  List<String> losses() {
    synchronized (losses) {
      return List.copyOf(losses);
    }
  }

  /** Returns the failures by error, the most frequent first. */
  List<Failure> failures() {
    return failures.entrySet().stream()
        .map(same -> failure(same.getKey(), same.getValue()))
        .sorted(Comparator.comparingLong(Failure::count).reversed().thenComparing(Failure::uri))
        .toList();
  }

  private static Failure failure(String uri, Failures same) {
    return new Failure(uri, same.count.sum(), same.firstText);
  }
}
