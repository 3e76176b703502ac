package io.starling.cluster.routes;

import io.starling.cluster.port.Core;
import io.starling.router.port.Route;
import io.starling.router.port.RouteTable;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Compares what this node has announced with its router's tables, and announces the difference.
 * This check makes the digest of {@link OwnRoutes} a statement about the real tables.
 */
public final class OwnRouteCheck {

  /** A realm's table, and a copy of what was announced at the same moment. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Sample(RouteTable table, @Nullable Route[] announced) {}

  private OwnRouteCheck() {}

  /** Returns what it has repaired. It reads all tables, so it must not run on an event loop. */
  public static List<RouteCorrection> run(Core core, OwnRoutes own) {
    List<Sample> samples = new ArrayList<>();
    core.forEachRouteTable(table -> samples.add(new Sample(table, own.copyOf(table.realm()))));
    return samples.stream().flatMap(sample -> repair(sample).stream()).toList();
  }

  private static List<RouteCorrection> repair(Sample sample) {
    RouteTable table = sample.table();
    Uri realm = table.realm();
    List<Route> announced = List.of(RouteSet.in(sample.announced()));
    RouteComparison comparison =
        new RouteComparison(visitor -> announced.forEach(route -> visitor.accept(realm, route)));
    table.forEachOwn(route -> comparison.expect(realm, route));
    List<RouteCorrection> corrections = comparison.finish();
    for (RouteCorrection correction : corrections) {
      correction.stale().forEach(table::announceAgain);
      correction.missing().forEach(table::announceAgain);
    }
    return corrections;
  }
}
