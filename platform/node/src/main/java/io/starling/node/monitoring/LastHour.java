package io.starling.node.monitoring;

import io.starling.kit.Periodic;
import io.starling.router.port.CallTimes.Part;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The result of {@code starling.node.last_hour}: the node's status, sampled every ten seconds for
 * charts. An hour takes 40 KB.
 *
 * <p>Threads: safe for all.
 */
public final class LastHour implements AutoCloseable {

  private static final int SECONDS = 10;
  private static final int SAMPLES = 360;

  /** The sampled status keys. The time must be first. */
  private static final List<String> NAMES =
      List.of(
          "time_ms",
          "connections",
          "sessions",
          "messages_received",
          "messages_sent",
          "calls",
          "publications",
          "events",
          "errors",
          "heap_used_bytes");

  /** The shape of the samples that {@link #behind} returns. */
  public static final String SHAPE =
      """
      Samples {
        time_ms: integer[], connections: integer[], sessions: integer[],
        messages_received: integer[], messages_sent: integer[], calls: integer[],
        publications: integer[], events: integer[], errors: integer[], heap_used_bytes: integer[],
        callee_p99_us: integer[], router_p99_us: integer[]
      }
      """;

  private final Supplier<Map<String, Object>> status;
  private final CallQuantiles calls;
  private final Deque<long[]> samples = new ArrayDeque<>();
  private final Periodic sampling = new Periodic();

  public LastHour(Supplier<Map<String, Object>> status, CallQuantiles calls) {
    this.status = status;
    this.calls = calls;
  }

  /** Starts sampling. */
  public void start() {
    sampling.start("starling-last-hour", Duration.ofSeconds(SECONDS), this::look);
  }

  /** Takes a sample; to be called every ten seconds. */
  synchronized void look() {
    Map<String, Object> now = status.get();
    long[] sample = new long[NAMES.size() + 2];
    for (int i = 0; i < NAMES.size(); i++) {
      sample[i] = now.get(NAMES.get(i)) instanceof Number number ? number.longValue() : 0;
    }
    sample[NAMES.size()] = calls.next(Part.CALLEE);
    sample[NAMES.size() + 1] = calls.next(Part.ROUTER);
    if (samples.size() == SAMPLES) {
      samples.removeFirst();
    }
    samples.addLast(sample);
  }

  /** Returns the samples after a time, oldest first, as one list per name. */
  public synchronized Map<String, List<Long>> behind(long timeMillis) {
    List<String> names = new ArrayList<>(NAMES);
    names.addAll(List.of("callee_p99_us", "router_p99_us"));
    Map<String, List<Long>> view = new LinkedHashMap<>();
    for (int i = 0; i < names.size(); i++) {
      int column = i;
      view.put(
          names.get(i),
          samples.stream()
              .filter(sample -> sample[0] > timeMillis)
              .map(sample -> sample[column])
              .toList());
    }
    return view;
  }

  @Override
  public void close() {
    sampling.close();
  }
}
