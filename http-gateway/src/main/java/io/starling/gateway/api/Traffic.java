package io.starling.gateway.api;

import io.starling.gateway.endpoint.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * Counts requests by the paths of specifications, never by what clients write. What a specification
 * no longer has is forgotten with it.
 *
 * <p>Threads: safe for all.
 */
public final class Traffic {

  private static final int CLASSES = 6;

  /**
   * The requests of a path so far.
   *
   * @param api the id of the specification
   * @param path as it stands there, with the base path
   * @param byClass the number of answers whose status begins with 2, 3, 4 and 5, at these places
   * @param seconds the time that they have taken in all
   */
  public record Row(String api, String path, List<Long> byClass, double seconds) {}

  private record Name(String api, String path) {}

  private static final class Counters {
    private final AtomicLongArray byClass = new AtomicLongArray(CLASSES);
    private final LongAdder nanos = new LongAdder();
  }

  private final Map<Name, Counters> counters = new ConcurrentHashMap<>();
  private final Supplier<Set<String>> served;

  /**
   * Counts nothing yet.
   *
   * @param served the ids of the specifications that there are
   */
  Traffic(Supplier<Set<String>> served) {
    this.served = served;
  }

  void count(Endpoint endpoint, int status, long nanos) {
    Counters of =
        counters.computeIfAbsent(
            new Name(endpoint.specification(), endpoint.path()), _ -> new Counters());
    of.byClass.incrementAndGet(Math.clamp(status / 100, 0, CLASSES - 1));
    of.nanos.add(nanos);
  }

  /** Returns all paths that have had requests. */
  public List<Row> rows() {
    Set<String> present = served.get();
    counters.keySet().removeIf(name -> !present.contains(name.api));
    List<Row> rows = new ArrayList<>();
    counters.forEach(
        (name, of) -> {
          List<Long> byClass = new ArrayList<>();
          for (int i = 0; i < CLASSES; i++) {
            byClass.add(of.byClass.get(i));
          }
          rows.add(new Row(name.api, name.path, byClass, of.nanos.sum() / 1e9));
        });
    return rows;
  }
}
