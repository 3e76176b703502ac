package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.ORDERS;
import static io.starling.distribution.load.Deployment.PROCEDURE;
import static io.starling.distribution.load.Deployment.REALM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.cluster.port.ClusterCounter;
import io.starling.node.NodeInternals;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.Route;
import io.starling.router.port.Route.Interest;
import io.starling.simulator.InVirtualTime;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import io.starling.testing.RouteRepairCheck;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Damages the routes of whole nodes, as a bug could. */
@FullTier
@InVirtualTime
class RouteRepairTest extends AlarmScenarios {
  private static final Uri REALM_URI = Uri.of(REALM);
  private static final Route STALE = new Interest(MatchPolicy.EXACT, Uri.of("com.gone"), 1);

  private final AtomicInteger events = new AtomicInteger();
  private Host owner;
  private Host other;
  private WampClient caller;

  @BeforeEach
  void registerAndSubscribe() throws Exception {
    owner = start(2);
    other = fleet.hosts.getFirst();
    createRealm();
    caller = join(other);
    WampClient service = join(owner);
    service.register(PROCEDURE, _ -> "done").join();
    service.subscribe(ORDERS, _ -> events.incrementAndGet()).join();
    fleet.await("the routes", () -> heldRoutes().size() == 2);
  }

  @Test
  void lostAndStaleRoutesOfAnotherNodeAreRepairedOverTheSameLink() throws Exception {
    install(List.of(STALE), heldRoutes());
    assertThatThrownBy(() -> caller.call(PROCEDURE).join()).hasMessageContaining(PROCEDURE);

    assertRepairedBy(other);
  }

  @Test
  void aNodeAnnouncesWhatDiffersFromItsOwnTables() throws Exception {
    var port = NodeInternals.otherNodes(owner.node());
    heldRoutes().forEach(route -> port.changed(REALM_URI, route, false));
    port.changed(REALM_URI, STALE, true);

    assertRepairedBy(owner);
  }

  @Test
  @LongTier
  void theAlarmEndsAnHourAfterTheRepair() throws Exception {
    install(List.of(STALE), heldRoutes());
    assertRepairedBy(other);

    Thread.sleep(Duration.ofHours(1));
    awaitHealth();
  }

  private void assertRepairedBy(Host host) throws InterruptedException {
    awaitAlarms("routes_repaired");
    assertThat(RouteRepairCheck.accept()).contains("3 routes of node-1", "in the realm " + REALM);
    fleet.await("the routes", () -> heldRoutes().size() == 2);

    assertThat(caller.call(PROCEDURE).join().value()).isEqualTo("done");
    caller.publish(PublishRequest.to(ORDERS).withAcknowledge()).join();
    fleet.await("the event", () -> events.get() == 1);
    Thread.sleep(Duration.ofSeconds(10));
    assertThat(NodeInternals.count(host.node(), ClusterCounter.ROUTES_REPAIRED)).isEqualTo(3);
    assertThat(NodeInternals.count(host.node(), ClusterCounter.LINKS_CLOSED)).isZero();
  }

  private RemoteNode linkToOwner() {
    return NodeInternals.otherNodes(other.node()).nodes().getFirst();
  }

  private List<Route> heldRoutes() {
    List<Route> routes = new ArrayList<>();
    NodeInternals.router(other.node())
        .forEachRouteTable(
            table -> {
              if (table.realm().equals(REALM_URI)) {
                table.forEachOf(linkToOwner(), routes::add);
              }
            });
    return routes;
  }

  private void install(List<Route> come, List<Route> gone) {
    NodeInternals.router(other.node())
        .install(linkToOwner(), REALM_URI, come, gone, System.nanoTime());
  }
}
