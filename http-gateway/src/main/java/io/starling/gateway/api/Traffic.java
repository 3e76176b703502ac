package io.starling.gateway.api;

import io.starling.gateway.endpoint.Endpoint;
import io.starling.router.port.DurationHistogram;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Counts requests per specification path, never per client-supplied path. The counters of a removed
 * path are dropped.
 *
 * <p>Threads: safe for all.
 */
public final class Traffic {

  private static final int CLASSES = 6;

  /**
   * The counters of one path.
   *
   * @param realm the API's realm
   * @param api the API's id
   * @param path as written in the specification, with the base path
   * @param byClass the number of responses, indexed by the status's first digit
   * @param times the requests' durations
   */
  public record Row(
      String realm, String api, String path, List<Long> byClass, DurationHistogram times) {}

  private record Name(String realm, String api, String path) {
    static Name of(Endpoint endpoint) {
      return new Name(endpoint.realm().text(), endpoint.specification(), endpoint.path());
    }
  }

  private static final class Counters {
    private final AtomicLongArray byClass = new AtomicLongArray(CLASSES);
    private final DurationHistogram times = new DurationHistogram();
  }

  private final Map<Name, Counters> counters = new ConcurrentHashMap<>();
  private final Supplier<Stream<Endpoint>> served;

  /**
   * Creates empty counters.
   *
   * @param served the paths of all specifications
   */
  Traffic(Supplier<Stream<Endpoint>> served) {
    this.served = served;
  }

  void count(Endpoint endpoint, int status, long nanos) {
    Counters of = counters.computeIfAbsent(Name.of(endpoint), _ -> new Counters());
    of.byClass.incrementAndGet(Math.clamp(status / 100, 0, CLASSES - 1));
    of.times.add(nanos);
  }

  /** Returns all paths that have had requests. */
  public List<Row> rows() {
    counters.keySet().retainAll(served.get().map(Name::of).collect(Collectors.toSet()));
    List<Row> rows = new ArrayList<>();
    counters.forEach(
        (name, of) -> {
          List<Long> byClass = new ArrayList<>();
          for (int i = 0; i < CLASSES; i++) {
            byClass.add(of.byClass.get(i));
          }
          rows.add(new Row(name.realm, name.api, name.path, byClass, of.times));
        });
    return rows;
  }
}
