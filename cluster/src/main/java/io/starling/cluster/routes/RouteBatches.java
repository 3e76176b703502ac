package io.starling.cluster.routes;

import io.starling.cluster.wire.ControlMessage.Routes;
import io.starling.router.port.Route;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Splits a realm's route changes into messages of limited size, removals first. */
final class RouteBatches implements Iterator<Routes> {

  /** The URI bytes at which a message is full, so that a frame stays far below its limit. */
  private static final int BYTES = 1 << 16;

  private final Uri realm;
  private final Route[] gone;
  private final Route[] come;
  private int next;

  RouteBatches(Uri realm, Route[] gone, Route[] come) {
    this.realm = realm;
    this.gone = gone;
    this.come = come;
  }

  @Override
  public boolean hasNext() {
    return next < gone.length + come.length;
  }

  @Override
  public Routes next() {
    List<Route> goneNow = new ArrayList<>();
    List<Route> comeNow = new ArrayList<>();
    int bytes = 0;
    for (int left = Routes.MAX; left > 0 && hasNext() && bytes < BYTES; left--) {
      boolean isGone = next < gone.length;
      Route route = isGone ? gone[next] : come[next - gone.length];
      (isGone ? goneNow : comeNow).add(route);
      bytes += route.uri().byteLength();
      next++;
    }
    return new Routes(realm, goneNow, comeNow);
  }
}
