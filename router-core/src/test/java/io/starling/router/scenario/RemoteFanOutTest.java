package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.Router;
import io.starling.router.port.Limits;
import io.starling.router.port.NodeMessage.Published;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.Told;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.Uri;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class RemoteFanOutTest {

  private static final int SUBSCRIBERS_PER_LOOP = 100;

  @Test
  void onlyTheBusyRealmWaitsOnceAnotherLoopHasManyDeliveriesToMake() {
    try (Scenario scenario = new Scenario(Topology.TWO_LOOPS, Limits.DEFAULT)) {
      for (int i = 0; i < 2 * SUBSCRIBERS_PER_LOOP; i++) {
        scenario.play(
            "S%d joins\nS%<d -> [32, 1, {}, 'com.topic']\nS%<d <- [33, 1, *]".formatted(i));
      }
      for (int i = 0; i < 2; i++) {
        scenario.play(
            "Q%d joins lenient\nQ%<d -> [32, 1, {}, 'com.topic']\nQ%<d <- [33, 1, *]".formatted(i));
      }
      Router router = scenario.router().router();
      Receivers nobody = new Receivers(null, null, null, Set.of(1L), null, null);
      Published event =
          new Published(
              Uri.of("realm1"), 1, Uri.of("com.topic"), nobody, Told.NOTHING, Payload.EMPTY);
      int events = 0;
      BooleanSupplier hasRoom = null;

      while (hasRoom == null && events++ < 10_000) {
        router.loop(0).receive(currentNode(), event, scenario.router().now());
        hasRoom = router.loop(0).takeAwaitedRoom();
      }

      assertThat(events * SUBSCRIBERS_PER_LOOP).isBetween(65_000, 66_000);
      assertThat(hasRoom.getAsBoolean()).isFalse();
      Published quiet =
          new Published(
              Uri.of("lenient"), 1, Uri.of("com.topic"), nobody, Told.NOTHING, Payload.EMPTY);
      router.loop(0).receive(currentNode(), quiet, scenario.router().now());
      assertThat(router.loop(0).takeAwaitedRoom()).isNull();
      scenario.cluster().run();
      assertThat(hasRoom.getAsBoolean()).isTrue();
    }
  }

  /** The router only asks it for its capabilities. */
  private static RemoteNode currentNode() {
    return (RemoteNode)
        Proxy.newProxyInstance(
            RemoteNode.class.getClassLoader(),
            new Class<?>[] {RemoteNode.class},
            (_, _, _) -> true);
  }
}
