package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.ORDERS;
import static io.starling.distribution.load.Deployment.REALM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.simulator.InVirtualTime;
import io.starling.testing.FullTier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A realm is deleted at one node, and its data was written at the other. */
@FullTier
@InVirtualTime
class RealmDeletionTest {
  private static final Duration NOTICE = Duration.ofSeconds(7);
  private static final CallRequest DELETE = CallRequest.to("starling.realm.delete").withArgs(REALM);

  @TempDir private Path folder;

  private Fleet fleet;

  private void start() throws Exception {
    fleet = new Fleet(folder, 2, new Random());
    fleet.cluster.change("realm.create", Deployment.realm(Application.USER));
    fleet.cluster.change("grant.create", REALM, Deployment.grant(Application.USER, "wamp.call"));
  }

  private void deleteUser() throws InterruptedException {
    fleet.cluster.change("user.delete", REALM, Application.USER);
  }

  private String call(CallRequest request) {
    return fleet.cluster.call(fleet.hosts.getFirst(), request).kwargs().toString();
  }

  private void write(ItemKind kind) throws Exception {
    try (Visit at = new Visit(fleet.cluster, fleet.hosts.getLast())) {
      kind.prepare(at);
    }
    Thread.sleep(Cluster.REPLICATION);
    try (Visit at = new Visit(fleet.cluster, fleet.hosts.getLast())) {
      kind.write(at, 1);
      kind.write(at, 2);
    }
    Thread.sleep(Cluster.REPLICATION);
  }

  private void assertNeedsForce(CallRequest request, String loss) {
    assertThatThrownBy(() -> call(request)).hasMessageContainingAll(loss, "force");
    assertThat(call(request.withKwargs(Map.of("force", true)))).contains("discarded", loss);
  }

  @ParameterizedTest
  @CsvSource({
    "HISTORY, 2 events of the history",
    "RETAINED, 2 retained events",
    "TASK, 2 tasks",
    "MQTT, 2 queued MQTT messages"
  })
  void storedDataNeedsForce(ItemKind kind, String loss) throws Exception {
    start();
    write(kind);

    assertNeedsForce(DELETE, loss);
  }

  @ParameterizedTest
  @CsvSource({"false, 1 event of the history", "true, no reachable node stores"})
  void eventsThatOnlyTheOtherNodeHoldsNeedForce(boolean isDown, String loss) throws Exception {
    start();
    fleet.cluster.change("history.set", REALM, Map.of("uri", ORDERS, "durable", true, "copies", 1));
    try (Visit at = new Visit(fleet.cluster, fleet.hosts.getLast())) {
      at.publish(PublishRequest.to(ORDERS));
    }
    deleteUser();
    if (isDown) {
      fleet.kill(fleet.hosts.getLast());
      Thread.sleep(NOTICE);
    }

    assertNeedsForce(DELETE, loss);
  }

  @Test
  void theSurvivorOfTwoBacksUpAndDeletesAnEmptyRealm() throws Exception {
    start();
    try (Visit at = new Visit(fleet.cluster, fleet.hosts.getLast())) {
      for (ItemKind kind : List.of(ItemKind.HISTORY, ItemKind.TASK, ItemKind.MQTT)) {
        kind.prepare(at);
      }
    }
    Thread.sleep(Cluster.REPLICATION);
    deleteUser();
    fleet.kill(fleet.hosts.getLast());
    Thread.sleep(NOTICE);

    assertThat(fleet.cluster.get("backup.create").get("durable_events")).isEqualTo(0L);
    assertThat(call(DELETE)).doesNotContain("discarded");
  }

  @Test
  void aHistoryWithEventsAndASessionWithMessagesNeedForceToo() throws Exception {
    start();
    write(ItemKind.HISTORY);
    write(ItemKind.MQTT);

    assertNeedsForce(CallRequest.to("starling.history.delete").withArgs(REALM, ORDERS), "2 events");
    CallRequest session = CallRequest.to("starling.mqtt.session.delete").withArgs(REALM, "device");
    assertThatThrownBy(() -> call(session)).hasMessageContainingAll("2 queued", "force");
    call(session.withKwargs(Map.of("force", true)));
    deleteUser();
    call(DELETE);
  }
}
