package io.starling.router.heap;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.loop.RealmRoutingShare;
import io.starling.router.loop.RoutingMemory;
import io.starling.router.loop.RoutingShare;
import org.junit.jupiter.api.Test;

class RemoteRouteMemoryTest {

  private final NodeMemory node = new NodeMemory(2_000_000);
  private final NodeMemory.Pool pool = node.addPoolWithinTotal("routes", 1_000_000);
  private final RoutingShare loop = new RoutingShare(new RoutingMemory(500_000, 1));
  private final RemoteRouteMemory large = new RemoteRouteMemory(pool);

  private boolean accepts(RemoteRouteMemory realm, boolean isCall) {
    return new RealmRoutingShare(loop, new RealmRoutingShare.Totals(), realm).take(400, 0, isCall);
  }

  @Test
  void aRealmWithAFullShareCanCallButAddsNoRoutes() {
    large.add(750_000);
    assertThat(accepts(large, false)).isTrue();

    large.add(1);
    assertThat(accepts(large, false)).isFalse();
    assertThat(accepts(large, true)).isTrue();
  }

  @Test
  void anOverdrawnPoolStillServesASmallRealm() {
    RemoteRouteMemory small = new RemoteRouteMemory(pool);
    small.add(30_000);
    large.add(1_100_000);

    assertThat(accepts(small, false)).isTrue();
  }

  @Test
  void aDeletedRealmIsNotChargedForLateRoutes() {
    large.add(1_000);
    large.release();
    large.add(500);

    assertThat(node.usage().get("routes")).isZero();
  }
}
