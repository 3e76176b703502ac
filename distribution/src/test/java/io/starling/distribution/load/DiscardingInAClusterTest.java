package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.ORDERS;
import static io.starling.distribution.load.Deployment.REALM;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.CallRequest;
import io.starling.client.CallResult;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.simulator.InVirtualTime;
import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;

/** Erasures, and edits of the nodes' files, while the nodes of a cluster fail or restart. */
@FullTier
@InVirtualTime
class DiscardingInAClusterTest extends AlarmScenarios {

  private static final String SHOP =
      """
      {uri: shop, authmethods: [trust], users: [{username: app}], event_history: [%s],
          grants: [{permissions: [wamp.publish, wamp.subscribe], uri: "*", roles: [app]}],
          sources: [{usernames: all, authmethod: trust, cidr: 127.0.0.0/8}]}
      """;

  private static final String HISTORY = "{uri: " + ORDERS + ", durable: true}";

  @Test
  void nodesThatStartTogetherKeepARemovedHistoryOnlyIfItHasEvents() throws Exception {
    List<Host> hosts = startWith(HISTORY + ", {uri: com.empty, durable: true}");
    publish(hosts.getLast(), 1);
    hosts.forEach(fleet::kill);

    List<CompletableFuture<?>> starts = new ArrayList<>();
    for (Host host : hosts) {
      host.withRealm(SHOP.formatted(""));
      starts.add(CompletableFuture.runAsync(() -> fleet.start(host), Thread::startVirtualThread));
      Thread.sleep(Duration.ofSeconds(1));
    }
    starts.forEach(CompletableFuture::join);

    awaitAlarms("history_change_held");
    assertThat(fleet.call(hosts.getFirst(), "history.list", REALM).toString())
        .contains(ORDERS)
        .doesNotContain("com.empty");
    fleet.cluster.change("history.delete", REALM, ORDERS);
    fleet.awaitNoAlarm("history_change_held.*");
  }

  @Test
  void aTopicIsErasedAlthoughTheClocksDiffer() throws Exception {
    List<Host> hosts = startWith(HISTORY);
    hosts.getLast().skewClock(Duration.ofMinutes(10));
    awaitAlarms("clocks_differ");
    publish(hosts.getFirst(), 1001);
    publish(hosts.getLast(), 1002);

    CallResult erased = erase(hosts.getLast());
    publish(hosts.getFirst(), 1003);

    assertThat(erased.kwargs().toString()).contains("not erased", "clocks differ");
    assertThat(fleet.call(hosts.getFirst(), "history.read", REALM, ORDERS).toString())
        .contains("args=[1003]")
        .doesNotContain("args=[1001]", "args=[1002]");
  }

  @Test
  void aNodeThatMissedAnErasureDoesNotDeliverItsQueuedMessage() throws Exception {
    List<Host> hosts = startWith(HISTORY);
    Host absent = hosts.getLast();
    Queue<Integer> received = new ConcurrentLinkedQueue<>();
    Device device = new Device(absent, "device", received::add);
    device.subscribe(ORDERS.replace('.', '/'));
    device.close();
    Thread.sleep(Cluster.REPLICATION);
    publish(absent, 1001);
    fleet.kill(absent);
    awaitAlarms("node_down");

    erase(hosts.getFirst());
    fleet.awaitReady(fleet.start(absent));
    publish(absent, 1002);
    Device returned = new Device(absent, "device", received::add);

    fleet.await("a message", () -> !received.isEmpty());
    assertThat(received).containsExactly(1002);
    returned.close();
  }

  private List<Host> startWith(String histories) throws Exception {
    fleet = new Fleet(folder, 0, new Random());
    for (int i = 0; i < 3; i++) {
      fleet.awaitReady(fleet.start(Host.member(folder, i, 0).withRealm(SHOP.formatted(histories))));
    }
    return List.copyOf(fleet.hosts);
  }

  private void publish(Host host, int order) {
    try (WampClient client = join(host)) {
      client.publish(PublishRequest.to(ORDERS).withArgs(order).withAcknowledge()).join();
    }
  }

  private CallResult erase(Host host) {
    return fleet.cluster.call(
        host,
        CallRequest.to("starling.history.erase")
            .withArgs(REALM)
            .withKwargs(Map.of("topic", ORDERS)));
  }
}
