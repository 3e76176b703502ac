package io.starling.router.dealer;

import io.starling.router.port.RemoteNode;
import io.starling.router.port.Route;
import io.starling.router.port.Route.Offering;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The callees of a realm at one moment, as routes. Immutable. */
public final class OfferingSnapshot {

  private final Consumer<Consumer<Registration>> registrations;
  private final List<Callee> keptOut;

  /**
   * Creates a snapshot.
   *
   * @param registrations visits an immutable table
   * @param keptOut the callees that are announced, but have lost a conflict
   */
  OfferingSnapshot(Consumer<Consumer<Registration>> registrations, List<Callee> keptOut) {
    this.registrations = registrations;
    this.keptOut = keptOut;
  }

  /** Visits the routes of this node. */
  public void forEachOwn(Consumer<Route> visitor) {
    visit(LocalCallee.class::isInstance, visitor);
  }

  /** Visits the routes of another node. */
  public void forEachOf(RemoteNode owner, Consumer<Route> visitor) {
    visit(callee -> callee instanceof RemoteCallee remote && remote.node.equals(owner), visitor);
  }

  private void visit(Predicate<Callee> which, Consumer<Route> visitor) {
    registrations.accept(
        registration -> {
          for (int i = 0; i < registration.size(); i++) {
            if (which.test(registration.callee(i))) {
              visitor.accept(route(registration.callee(i)));
            }
          }
        });
    keptOut.stream().filter(which).map(OfferingSnapshot::route).forEach(visitor);
  }

  private static Offering route(Callee callee) {
    return new Offering(
        callee.uri,
        callee.options,
        callee.order,
        0,
        callee.registration,
        callee.session(),
        Set.of());
  }
}
