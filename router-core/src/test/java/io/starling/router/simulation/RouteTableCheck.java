package io.starling.router.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Route;
import io.starling.router.port.Route.Offering;
import io.starling.router.port.RouteTable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Fails where the route check of a real cluster would have to repair something. */
final class RouteTableCheck {

  private RouteTableCheck() {}

  static void verify(SimulatedNode node) {
    List<RouteTable> tables = new ArrayList<>();
    node.router().router().forEachRouteTable(tables::add);
    for (RouteTable table : tables) {
      assertThat(keys(table::forEachOwn))
          .as("the own routes in the table of %s, and those that it has announced", node)
          .isEqualTo(announced(node, table));
      for (SimulatedLink link : node.links()) {
        if (link.hasAllRoutes()) {
          assertThat(keys(visitor -> table.forEachOf(link, visitor)))
              .as("the routes of %s in the table of %s", link.there(), node)
              .isEqualTo(announced(link.there(), table));
        }
      }
    }
  }

  private static List<String> announced(SimulatedNode node, RouteTable table) {
    return keys(node.routes().getOrDefault(table.realm(), new RouteSet()).all()::forEach);
  }

  private static List<String> keys(Consumer<Consumer<Route>> routes) {
    List<String> keys = new ArrayList<>();
    routes.accept(
        route ->
            keys.add(
                route.match()
                    + " "
                    + route.uri()
                    + (route instanceof Offering it ? " " + it.session() + " " + it.order() : "")));
    keys.sort(null);
    return keys;
  }
}
