package io.starling.cluster.link;

import io.starling.cluster.port.ClusterCounter;
import io.starling.cluster.port.ClusterStatus.Problem;
import io.starling.cluster.port.ClusterStatus.Problem.Kind;
import io.starling.cluster.port.Counts;
import io.starling.cluster.routes.RouteCorrection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reports repaired routes. Routes are wrong only after a bug, so a repair must not go unnoticed.
 *
 * <p>Threads: confined to the cluster's event loop.
 */
final class RouteRepairs {

  private static final long SHOWN = Duration.ofHours(1).toNanos();

  /** With assertions enabled, a repair is stored in this system property, and fails the test. */
  private static final String TEST_PROPERTY = "starling.route-repair";

  private record Repair(String text, long at) {}

  private final Counts counts;
  private final Map<String, Repair> latest = new TreeMap<>();

  RouteRepairs(Counts counts) {
    this.counts = counts;
  }

  /** Records the result of a comparison of a node's routes. */
  void compared(String node, List<RouteCorrection> repaired, long now) {
    counts.add(ClusterCounter.ROUTE_CHECKS, 1);
    if (repaired.isEmpty()) {
      return;
    }
    long routes = repaired.stream().mapToLong(RouteCorrection::size).sum();
    String text =
        "the route check has repaired "
            + (routes == 1 ? "1 route" : routes + " routes")
            + (" of " + node + ", such as " + repaired.getFirst().example())
            + "; report this as a bug";
    if (RouteRepairs.class.desiredAssertionStatus()) {
      System.setProperty(TEST_PROPERTY, text);
    }
    latest.put(node, new Repair(text, now));
    counts.add(ClusterCounter.ROUTES_REPAIRED, routes);
  }

  /** Returns the last repair for each node, if it is recent. */
  List<Problem> problems(long now) {
    latest.values().removeIf(repair -> now - repair.at() > SHOWN);
    return latest.entrySet().stream()
        .map(each -> new Problem(Kind.ROUTES_REPAIRED, each.getKey(), each.getValue().text()))
        .toList();
  }
}
