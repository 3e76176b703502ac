package io.starling.cluster.link;

import io.starling.cluster.port.ClusterStatus.State;
import io.starling.cluster.routes.OwnRouteCheck;
import io.starling.cluster.routes.RouteCorrection;
import io.starling.router.loop.GuardedWork;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Schedules the checks of this node's own routes, and of the routes of each linked node. A check
 * reads all routing tables, so only one runs at a time, and a pause follows it.
 *
 * <p>Threads: confined to the cluster's event loop. The tables are read on a thread of their own.
 */
final class RouteChecks {

  /** Bounds the traffic in a large cluster, where a round then takes longer than the interval. */
  private static final int CHECKS_PER_INTERVAL = 10;

  /** Checks may take 1/TIME_SHARE of the time. */
  private static final int TIME_SHARE = 50;

  private final Mesh.Place place;
  private final String ownName;
  private final Executor eventLoop;
  private final RouteRepairs repairs;
  private final long interval;
  private final GuardedWork guard;
  private volatile boolean isClosed;
  private long ownCheckedAt = System.nanoTime();
  private long nextAt = ownCheckedAt;

  RouteChecks(Mesh.Place place, String ownName, Executor eventLoop, RouteRepairs repairs) {
    this.place = place;
    this.ownName = ownName;
    this.eventLoop = eventLoop;
    this.repairs = repairs;
    this.interval = place.routeCheckInterval().toNanos();
    this.guard = new GuardedWork("cluster-route-check", () -> isClosed);
  }

  /** Starts the check that is due, if any. */
  void tick(List<NodeLink> links, long now) {
    if (now - nextAt < 0 || isClosed) {
      return;
    }
    NodeLink oldest =
        links.stream()
            .filter(link -> link.state() == State.UP && link.routes().canCheck())
            .min(Comparator.comparingLong(link -> link.routes().checkedAt() - now))
            .orElse(null);
    long linkAge = oldest == null ? 0 : now - oldest.routes().checkedAt();
    if (now - ownCheckedAt >= Math.max(interval, linkAge)) {
      ownCheckedAt = now;
      checkOwnRoutes(new Turn(ownName, now));
    } else if (oldest != null && linkAge >= interval) {
      oldest.routes().check(new Turn(oldest.peer().node().name(), now));
    }
  }

  private void checkOwnRoutes(Turn turn) {
    turn.compute(
        () -> OwnRouteCheck.run(place.core(), place.routes()),
        repaired -> {
          turn.compared(repaired);
          turn.ended();
        });
  }

  void close() {
    isClosed = true;
  }

  /** The check of one node's routes. If it never ends, it delays the next one for an interval. */
  final class Turn {

    private final String node;
    private final long startedAt;

    private Turn(String node, long now) {
      this.node = node;
      this.startedAt = now;
      nextAt = now + interval;
    }

    <T> void compute(Supplier<T> work, Consumer<T> then) {
      GuardedWork.Round<RuntimeException> round =
          () -> {
            T result = work.get();
            eventLoop.execute(() -> then.accept(result));
          };
      Thread.ofPlatform().daemon().name("starling-route-check").start(() -> guard.attempt(round));
    }

    void compared(List<RouteCorrection> repaired) {
      repairs.compared(node, repaired, System.nanoTime());
    }

    void ended() {
      long cost = (System.nanoTime() - startedAt) * TIME_SHARE;
      nextAt = startedAt + Math.clamp(cost, interval / CHECKS_PER_INTERVAL, interval);
    }
  }
}
