package io.starling.cluster.routes;

import io.starling.cluster.port.Core;
import io.starling.cluster.routes.RouteComparison.HeldRoutes;
import io.starling.cluster.wire.ControlMessage;
import io.starling.cluster.wire.ControlMessage.ListedRoutes;
import io.starling.cluster.wire.ControlMessage.RouteDigest;
import io.starling.cluster.wire.ControlMessage.RouteDigestWanted;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.Route;
import io.starling.router.port.RouteTable;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One comparison of this node's tables with the routes of the node at the other end of a link.
 *
 * <pre>
 *   RouteDigestWanted              ------>
 *                                  <------  RouteDigest      equal: the check ends
 *   RouteDigestWanted, with routes ------>
 *                                  <------  ListedRoutes, ..., RouteDigest
 * </pre>
 *
 * <p>The answers are in sequence with the route changes, so the comparison is exact while routes
 * change. It is abandoned if this node refuses or requests a realm's routes in the meantime.
 *
 * <p>Threads: belongs to the link's thread.
 */
public final class RemoteRouteCheck {

  /** What a check needs from the node. */
  public interface Surroundings {

    /** Sends a message to the other node. */
    void send(ControlMessage message);

    /**
     * Computes a value on another thread, and then passes it to the link's thread. It arrives after
     * the tasks that were queued for that thread before.
     */
    <T> void compute(Supplier<T> work, Consumer<T> then);

    /** Reports a completed comparison, with what it has repaired. */
    void compared(List<RouteCorrection> repaired);

    /** Reports that the check is over, whether or not it was completed. */
    void ended();
  }

  private final Core core;
  private final RemoteNode owner;
  private final RouteIntake intake;
  private final Surroundings surroundings;
  private final long realmRequests;
  private RouteDigestWanted request;
  private @Nullable RouteComparison comparison;

  /** Prepares a check of a link whose snapshot has arrived. */
  public RemoteRouteCheck(
      Core core, RemoteNode owner, RouteIntake intake, Surroundings surroundings) {
    this.core = core;
    this.owner = owner;
    this.intake = intake;
    this.surroundings = surroundings;
    this.realmRequests = intake.requests();
    this.request = new RouteDigestWanted(intake.someRefused(), false);
  }

  /** Asks the other node for its digest. */
  public void start() {
    surroundings.send(request);
  }

  /** Compares a part of the other node's list. */
  public void take(ListedRoutes listed) {
    RouteComparison running = comparison();
    listed.routes().forEach(route -> running.expect(listed.realm(), route));
  }

  /** Handles the digest that ends an answer. */
  public void take(RouteDigest digest) {
    Set<Uri> skipped = Set.copyOf(digest.skipped());
    request.skipped().stream().filter(realm -> !skipped.contains(realm)).forEach(intake::emptied);
    if (!isValid() || !intake.hasRefusedOnly(skipped)) {
      surroundings.ended();
    } else if (request.withRoutes()) {
      repair(digest);
    } else {
      HeldRoutes held = heldRoutes();
      surroundings.compute(() -> matches(held, digest), this::hashed);
    }
  }

  private boolean isValid() {
    return intake.requests() == realmRequests;
  }

  private HeldRoutes heldRoutes() {
    List<RouteTable> tables = new ArrayList<>();
    core.forEachRouteTable(tables::add);
    tables.removeIf(table -> intake.isRefused(table.realm()));
    return visitor ->
        tables.forEach(
            table -> table.forEachOf(owner, route -> visitor.accept(table.realm(), route)));
  }

  private static boolean matches(HeldRoutes held, RouteDigest digest) {
    long[] countAndHash = {0, 0};
    held.forEach(
        (realm, route) -> {
          countAndHash[0]++;
          countAndHash[1] += RouteHash.of(realm, route);
        });
    return countAndHash[0] == digest.count() && countAndHash[1] == digest.hash();
  }

  private void hashed(boolean isEqual) {
    if (isEqual || !isValid()) {
      end(List.of());
    } else {
      request = new RouteDigestWanted(intake.someRefused(), true);
      start();
    }
  }

  private RouteComparison comparison() {
    if (comparison == null) {
      comparison = new RouteComparison(heldRoutes());
    }
    return comparison;
  }

  /** Must finish before the link's next route change, so it blocks the link's thread. */
  private void repair(RouteDigest digest) {
    if (comparison().expected() != digest.count()) {
      surroundings.ended(); // An incomplete list would make correct routes look stale.
      return;
    }
    List<RouteCorrection> repaired = new ArrayList<>();
    for (RouteCorrection correction : comparison().finish()) {
      new RouteBatches(
              correction.realm(),
              correction.stale().toArray(Route[]::new),
              correction.missing().toArray(Route[]::new))
          .forEachRemaining(intake::take);
      if (!intake.isRefused(correction.realm())) {
        repaired.add(correction);
      }
    }
    // A realm that was closed just now looks damaged, until the link's thread hears of it.
    surroundings.compute(() -> repaired, this::end);
  }

  private void end(List<RouteCorrection> repaired) {
    if (isValid()) {
      surroundings.compared(repaired);
    }
    surroundings.ended();
  }
}
