package io.starling.distribution.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.client.PublishRequest;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.simulator.InVirtualTime;
import io.starling.simulator.Simulation;
import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A reply that waits behind a burst is late, which is not the same as a node that has failed. */
@FullTier
@InVirtualTime
class BackloggedLinkTest extends AlarmScenarios {
  private static final int BYTES_PER_SECOND = 100_000;
  private static final String BURST = "com.burst";

  private Host origin;
  private Host replica;

  @ParameterizedTest
  @EnumSource(names = {"HISTORY", "VALUE", "TASK"})
  void whatIsAcknowledgedDuringABurstSurvivesItsNode(ItemKind kind) throws Exception {
    startWith(kind);
    for (int round = 0; round < 2; round++) { // One of the two nodes runs the tasks.
      burst(origin, replica, 40);
      for (int i = 0; i < 3; i++) {
        items.tryWriteAt(origin, items.kinds());
      }

      origin.kill();
      assertThat(items.missing(replica)).isEmpty();

      origin.start();
      fleet.awaitReady(origin);
      fleet.awaitSafeToStop(replica);
      Host survivor = replica;
      replica = origin;
      origin = survivor;
    }
  }

  /** Each node is slow in turn, because any one can have the replicas. */
  @ParameterizedTest
  @EnumSource(names = {"HISTORY", "VALUE", "TASK", "MQTT", "STORE"})
  void oneSlowNodeOfThreeDelaysOnlyTheFirstWrite(ItemKind kind) throws Exception {
    startWith(kind, 3);
    Host writer = kind == ItemKind.TASK ? taskRunner() : origin;
    List<Host> others = fleet.hosts.stream().filter(host -> host != writer).toList();
    for (Host slow : others) {
      Thread.sleep(Duration.ofSeconds(45));
      try (Visit at = new Visit(fleet.cluster, writer)) {
        burst(writer, slow, 40);
        assertThat(timeToWrite(at)).isLessThan(Duration.ofMillis(2_500));
        for (int i = 0; i < 5; i++) {
          assertThat(timeToWrite(at)).isLessThan(Duration.ofMillis(500));
          Thread.sleep(Duration.ofSeconds(1));
        }
      }
    }

    writer.kill();
    assertThat(items.missing(others.getFirst())).isEmpty();
  }

  @Test
  void aPublisherWaitsForAShortBurstInEitherDirection() throws Exception {
    startWith(ItemKind.HISTORY);

    burst(origin, replica, 6);
    assertThat(timeToPublish()).isBetween(Duration.ofSeconds(5), Duration.ofSeconds(7));
    burst(replica, origin, 6);
    assertThat(timeToPublish()).isBetween(Duration.ofSeconds(5), Duration.ofSeconds(7));
  }

  @Test
  void aPublisherIsDeferredAfterTenSecondsAndTheEventIsReplicatedLater() throws Exception {
    startWith(ItemKind.HISTORY);
    burst(origin, replica, 30);
    Duration start = Simulation.current().elapsed();

    assertThatThrownBy(this::timeToPublish).hasMessageContaining("starling.error.deferred");
    assertThat(since(start)).isBetween(Duration.ofSeconds(9), Duration.ofMillis(10_100));

    Thread.sleep(Duration.ofSeconds(25));
    origin.kill();
    assertThat(replayAt(replica)).contains(-1);
  }

  @Test
  void aReplayWaitsForAPageThatTakesLongToArrive() throws Exception {
    startWith(ItemKind.HISTORY);
    replica.stop();
    String text = "x".repeat(4 * BYTES_PER_SECOND);
    join(origin).publish(order().withKwargs(Map.of("text", text))).join();
    replica.start();
    DiskStall.begin(replica); // It gets no replica, and has to ask the origin.

    assertThat(replayAt(replica)).contains(-1);
  }

  @Test
  void anMqttSubscriptionIsConfirmedOnlyWhenTheNodeBehindTheBurstHasIt() throws Exception {
    startWith(ItemKind.SESSION, 3);
    burst(origin, replica, 17);
    try (Visit at = new Visit(fleet.cluster, origin)) {
      at.connect("device", _ -> {}).subscribe(ItemKind.COMMANDS.replace('.', '/'));
    }

    join(replica)
        .publish(PublishRequest.to(ItemKind.COMMANDS).withArgs(7).withAcknowledge())
        .join();

    List<Integer> received = new ArrayList<>();
    try (Visit at = new Visit(fleet.cluster, replica)) {
      at.connect("device", received::add);
      Thread.sleep(Duration.ofSeconds(20));
    }
    assertThat(received).containsExactly(7);
  }

  @Test
  void aStalledDiskDelaysAPublisherForTwoSeconds() throws Exception {
    startWith(ItemKind.HISTORY);
    DiskStall.begin(replica);

    assertThat(timeToPublish()).isLessThan(Duration.ofMillis(2_100));
  }

  @Test
  void aFrozenNodeDelaysAPublisherUntilItsHeartbeatsAreMissed() throws Exception {
    startWith(ItemKind.HISTORY);
    burst(origin, replica, 30);
    replica.freeze();

    assertThat(timeToPublish()).isLessThan(Duration.ofMillis(2_600));
  }

  private void startWith(ItemKind kind) throws Exception {
    startWith(kind, 2);
  }

  private void startWith(ItemKind kind, int nodes) throws Exception {
    Simulation.current().watchConnections(new SlowLinks(BYTES_PER_SECOND));
    replica = start(nodes, "transport.loops=1"); // All data then shares the burst's connection.
    origin = fleet.hosts.getFirst();
    items = new StoredItems(fleet.cluster, Set.of(kind));
    items.writeAt(origin);
    items.writeAt(replica);
  }

  /** Occupies one direction of the link with events of the realm itself. */
  private void burst(Host from, Host to, int seconds) throws InterruptedException {
    String topic = BURST + to.number();
    join(to).subscribe(topic, _ -> {}).join();
    Thread.sleep(Cluster.REPLICATION);
    WampClient publisher = join(from);
    for (int i = 0; i < seconds; i++) {
      PublishRequest event = PublishRequest.to(topic).withArgs("x".repeat(BYTES_PER_SECOND));
      publisher.publish(event.withAcknowledge()).join();
    }
  }

  private Host taskRunner() {
    List<?> rows = (List<?>) fleet.call(origin, "realm.task.status", Deployment.REALM);
    Object name = ((Map<?, ?>) rows.getFirst()).get("node");
    return fleet.hosts.stream()
        .filter(host -> host.toString().equals(name))
        .findAny()
        .orElseThrow();
  }

  private Duration timeToWrite(Visit at) throws Exception {
    Duration start = Simulation.current().elapsed();
    items.writeAt(at, items.kinds());
    return since(start);
  }

  private Duration timeToPublish() {
    WampClient publisher = join(origin);
    Duration start = Simulation.current().elapsed();
    publisher.publish(order()).join();
    return since(start);
  }

  private static PublishRequest order() {
    return PublishRequest.to(Deployment.ORDERS).withArgs(-1).withAcknowledge();
  }

  private List<Integer> replayAt(Host host) throws InterruptedException {
    List<Integer> found = new ArrayList<>();
    try (Visit at = new Visit(fleet.cluster, host)) {
      at.subscribe(SubscribeRequest.to(Deployment.ORDERS).withAfter("earliest"), found::add);
      Thread.sleep(Duration.ofSeconds(15));
    }
    return found;
  }

  private static Duration since(Duration start) {
    return Simulation.current().elapsed().minus(start);
  }
}
