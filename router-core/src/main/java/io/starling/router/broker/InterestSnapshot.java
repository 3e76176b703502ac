package io.starling.router.broker;

import io.starling.router.port.RemoteNode;
import io.starling.router.port.Route;
import io.starling.router.port.Route.Interest;
import io.starling.router.routing.PatternTable;
import io.starling.wamp.uri.MatchPolicy;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The subscriptions of a realm at one moment, as routes. Immutable. */
public final class InterestSnapshot {

  private final PatternTable<Subscription> table;

  InterestSnapshot(PatternTable<Subscription> table) {
    this.table = table;
  }

  /** Visits the routes of this node. */
  public void forEachOwn(Consumer<Route> visitor) {
    visit(subscription -> subscription.loops() != 0, visitor);
  }

  /** Visits the routes of another node. */
  public void forEachOf(RemoteNode owner, Consumer<Route> visitor) {
    visit(subscription -> subscription.nodes().contains(owner), visitor);
  }

  private void visit(Predicate<Subscription> which, Consumer<Route> visitor) {
    for (MatchPolicy match : MatchPolicy.values()) {
      table.forEach(
          match,
          subscription -> {
            if (which.test(subscription)) {
              visitor.accept(new Interest(match, subscription.uri(), subscription.created()));
            }
          });
    }
  }
}
