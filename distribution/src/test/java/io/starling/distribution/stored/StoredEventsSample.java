package io.starling.distribution.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.PublishRequest;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The events of a stored sample: a history with the orders 1 to 5, and a retained event. A
 * consumer, both directions of a paused bridge, and a subscriber have read the orders 1 to 3.
 */
final class StoredEventsSample {

  private static final String PLANT = "com.example.plant";
  private static final String ORDERS = "com.example.orders";
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final TestNode node;
  private final WampClient root;
  private final WampClient plant;
  private final WampClient centre;
  private final Map<?, ?> saved;

  /**
   * Joins the realms of the sample.
   *
   * @param saved the subscriber's position and the bridge's document
   */
  StoredEventsSample(TestNode node, WampClient root, Map<?, ?> saved) {
    this.node = node;
    this.root = root;
    this.plant = join(PLANT);
    this.centre = join("com.example.centre");
    this.saved = saved;
  }

  private WampClient join(String realm) {
    return node.join(realm, Authentication.anonymous());
  }

  /** Each reader gets the stored orders that it has not read, and then a new one. */
  void assertAllReadersContinue() {
    SubscribeRequest orders = SubscribeRequest.to(ORDERS);
    Map<String, List<Object>> readers =
        Map.of(
            "subscriber", subscribe(plant, orders.withAfter((String) saved.get("position"))),
            "consumer", work(),
            "bridge out", subscribe(centre, SubscribeRequest.to("com.example.pushed")),
            "bridge in", subscribe(centre, SubscribeRequest.to("com.example.pulled")));
    List<Object> all = subscribe(join(PLANT), orders.withAfter("earliest"));
    resumeBridge();

    readers.forEach((name, received) -> assertReceives(name, received, 4L, 5L));
    assertReceives("new subscriber", all, 1L, 2L, 3L, 4L, 5L);
    join(PLANT).publish(PublishRequest.to(ORDERS).withArgs(6).withAcknowledge()).join();
    readers.forEach((name, received) -> assertReceives(name, received, 4L, 5L, 6L));
    assertReceives("new subscriber", all, 1L, 2L, 3L, 4L, 5L, 6L);

    SubscribeRequest state = SubscribeRequest.to("com.example.state").withRetained();
    assertReceives("retained", subscribe(plant, state), "open");
  }

  private static List<Object> subscribe(WampClient client, SubscribeRequest request) {
    List<Object> received = new CopyOnWriteArrayList<>();
    client.subscribe(request, event -> received.add(event.args().getFirst())).join();
    return received;
  }

  private List<Object> work() {
    List<Object> received = new CopyOnWriteArrayList<>();
    plant.register("com.example.bill", call -> received.add(call.args().getFirst())).join();
    return received;
  }

  /** The bridge connects two realms of the node itself, whose port differs in each run. */
  private void resumeBridge() {
    Map<Object, Object> bridge =
        new HashMap<>((Map<?, ?>) Objects.requireNonNull(saved.get("bridge")));
    bridge.put("urls", List.of("ws://" + node.node().listeners().get("http").getFirst() + "/ws"));
    root.call("starling.bridge.load", bridge).join();
    root.call("starling.bridge.resume", "centre").join();
  }

  private static void assertReceives(String reader, List<Object> received, Object... expected) {
    await(reader).atMost(PATIENCE).until(() -> received.size() >= expected.length);
    assertThat(received).as(reader).containsExactly(expected);
  }
}
