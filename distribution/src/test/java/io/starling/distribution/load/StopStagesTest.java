package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.ORDERS;
import static io.starling.distribution.load.Deployment.PROCEDURE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.SessionListener;
import io.starling.client.WampClient;
import io.starling.simulator.InVirtualTime;
import io.starling.simulator.Simulation;
import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What clients and operators see of a node that stops or leaves. */
@FullTier
@InVirtualTime
class StopStagesTest extends AlarmScenarios {
  private static final String LONG_DRAIN = "limits.drain-timeout=60s";

  @Test
  void aStoppingNodeIsNoReplicaAndCausesNoCopying() throws Exception {
    Host stopping = start(3, LONG_DRAIN);
    store();
    Host other = fleet.hosts.getFirst();
    keepACallOpen(stopping);

    stopping.terminate();
    Thread.sleep(Duration.ofSeconds(1));
    Map<?, ?> first = (Map<?, ?>) fleet.call(other, "data.status");
    Thread.sleep(Duration.ofSeconds(55));

    assertThat(first.toString())
        .contains("without node-2, which is stopping")
        .doesNotContain("safe_to_stop=true");
    assertThat(historyRow(first).get("under_replicated")).isNotEqualTo(0L);
    assertThat(historyRow((Map<?, ?>) fleet.call(other, "data.status")))
        .isEqualTo(historyRow(first));
    assertThat(fleet.alarms()).noneMatch(alarm -> alarm.startsWith("data_"));
  }

  @Test
  void aNodeThatCannotCopyItsDataKeepsItsClientsUnlessItIsForcedToLeave() throws Exception {
    Host leaving = startTwoWithoutReplicas();
    WampClient client = join(leaving);
    storeWhatTheOtherNodeCannotTake(client);

    assertThatThrownBy(leave(false)::join).hasMessageContainingAll("could lose data", ORDERS);

    assertThat(client.state().isConnected()).isTrue();
    client.publish(PublishRequest.to(ORDERS).withAcknowledge()).join();

    leave(true).join();
    assertThat(client.state().isConnected()).isFalse();
  }

  @Test
  void aNodeWhoseLeaveIsRefusedAfterItsDrainAcceptsClientsAgain() throws Exception {
    Host leaving = startTwoWithoutReplicas();
    WampClient client = keepACallOpen(leaving);
    CompletableFuture<?> leave = leave(false);
    fleet.await("the node drains", () -> !fleet.cluster.isReady(leaving));
    storeWhatTheOtherNodeCannotTake(client);

    assertThatThrownBy(leave::join).hasMessageContaining("could lose data");

    assertThat(client.state().isConnected()).isFalse();
    assertThat(fleet.cluster.isReady(leaving)).isTrue();
    join(leaving).publish(PublishRequest.to(ORDERS).withAcknowledge()).join();
  }

  @Test
  void aLeaveOverHttpOutlastsTheDrain() throws Exception {
    String realms =
        """
        realms=[{uri: starling.master, authmethods: [trust, password],
          users: [{username: root, password: the-secret}],
          grants: [{permissions: [wamp.call], uri: starling., match: prefix, roles: [root]}],
          sources: [{usernames: all, authmethod: trust, cidr: 127.0.0.0/8},
            {usernames: all, authmethod: password, cidr: 127.0.0.0/8}]}]
        """;
    Host leaving = start(2, "limits.drain-timeout=6m", realms);
    Host other = fleet.hosts.getFirst();
    restart(
        other,
        realms,
        "listeners.admin-http.enabled=true",
        "listeners.admin-http.bind=127.0.0.1:4000");
    fleet.awaitReady(other);
    createRealm();
    keepACallOpen(leaving);
    String login = Base64.getEncoder().encodeToString("root:the-secret".getBytes(UTF_8));

    assertThat(
            request(
                4000, "POST /cluster/leave?node=node-1", "Authorization: Basic " + login + "\r\n"))
        .contains("200 OK", "\"left\"");
  }

  @Test
  void aStopTakesOverTheClientsOfALeave() throws Exception {
    Host leaving = start(2, LONG_DRAIN);
    store();
    WampClient waiting = keepACallOpen(leaving);
    CompletableFuture<?> leave = leave(false);
    Thread.sleep(Duration.ofSeconds(5));

    leaving.terminate();

    assertThatThrownBy(leave::join).hasMessageContaining("it is stopping");
    waiting.publish(PublishRequest.to(ORDERS).withArgs(0).withAcknowledge()).join();
    fleet.await("the node has exited", () -> !leaving.isUp());
  }

  @Test
  void theOnlyMemberAcceptsPublicationsAsSoonAsItIsReadyAgain() throws Exception {
    Host host = start(1);
    store();
    restart(host);
    fleet.awaitReady(host);
    Duration ready = Simulation.current().elapsed();

    items.writeAt(host, EnumSet.of(ItemKind.HISTORY, ItemKind.VALUE, ItemKind.TASK));

    assertThat(Simulation.current().elapsed().minus(ready)).isLessThan(Duration.ofSeconds(1));
  }

  private Host startTwoWithoutReplicas() throws Exception {
    Host last = start(2, LONG_DRAIN);
    createRealm();
    change("history.set", Map.of("uri", ORDERS, "durable", true, "copies", 1));
    return last;
  }

  private void storeWhatTheOtherNodeCannotTake(WampClient client) {
    client.publish(PublishRequest.to(ORDERS).withArgs("x".repeat(50_000)).withAcknowledge()).join();
    fleet.hosts.getFirst().process().setDiskFull(true);
  }

  /** Asks the first node to remove the second. */
  private CompletableFuture<?> leave(boolean isForced) {
    return fleet
        .cluster
        .join(fleet.hosts.getFirst(), "starling.master", "root", new SessionListener() {})
        .call(
            CallRequest.to("starling.cluster.leave")
                .withKwargs(Map.of("node", "node-1", "force", isForced)));
  }

  private static Map<?, ?> historyRow(Map<?, ?> status) {
    return ((List<?>) status.get("subjects"))
        .stream()
            .map(row -> (Map<?, ?>) row)
            .filter(row -> row.get("subject").equals("history " + ORDERS))
            .findFirst()
            .orElseThrow();
  }

  private WampClient keepACallOpen(Host host) {
    WampClient client = join(host);
    client.register(PROCEDURE, _ -> new CompletableFuture<>().join()).join();
    var _ = client.call(PROCEDURE);
    return client;
  }
}
