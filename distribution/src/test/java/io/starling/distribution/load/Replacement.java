package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.REALM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.client.CallRequest;
import io.starling.client.ConnectionException;
import io.starling.simulator.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/** The scenarios of {@link ReplacementTest}. */
public final class Replacement implements Callable<Void> {

  private static final int STEPS = 6;
  private static final int NODES_MAX = 5;
  private static final int PAUSE_MILLIS_MAX = 1500;

  private enum Step {
    REPLACE,
    RENAME,
    RESTART,
    INTERRUPTED_REPLACE,
    ADD,
    REMOVE
  }

  private final Path folder;
  private final String scenario;
  private RandomGenerator random;
  private Fleet fleet;
  private StoredItems items;

  /** A node that is gone has no readiness to wait for, so the next stop has to be checked too. */
  private boolean hasRemoved;

  /** Creates a run that keeps the nodes' data directories in a folder. */
  public Replacement(Path folder, String scenario) {
    this.folder = folder;
    this.scenario = scenario;
  }

  @Override
  public Void call() throws Exception {
    random = new SplittableRandom(new Random().nextLong()); // The simulation seeds it.
    switch (scenario) {
      case "careful" -> careful();
      case "reckless" -> reckless();
      case "every disk" -> inTurn(Step.REPLACE, "(data_|node_down).*");
      case "every name" -> inTurn(Step.RENAME, "data_.*");
      case "three of five" -> threeOfFive();
      case "two in a row" -> twoInARow();
      case "first replacement dies" -> firstReplacementDies();
      case "half" -> half();
      case "grace" -> grace();
      case "cut off" -> cutOff(false);
      case "cut off and restarted" -> cutOff(true);
      case "cut off while joining" -> cutOffWhileJoining();
      case "each other" -> eachOther();
      case "consumer" -> consumer();
      case "forgotten" -> forgotten();
      case "rejoin" -> rejoin();
      case "failed hand-over" -> failedHandOver();
      case "alone" -> alone();
      case "old disk" -> oldDisk();
      case "reverted and full" -> revertedAndFull();
      case "no bootstrap" -> noBootstrap();
      case "stranded" -> stranded();
      default -> throw new IllegalArgumentException(scenario);
    }
    return null;
  }

  private void start(int nodes) throws Exception {
    fleet = new Fleet(folder, nodes, new Random());
    items =
        new StoredItems(
            fleet.cluster, EnumSet.complementOf(EnumSet.of(ItemKind.VALUE, ItemKind.SESSION)));
    for (Host host : fleet.hosts) {
      items.writeAt(host);
    }
  }

  private void careful() throws Exception {
    start(random.nextInt(2, NODES_MAX));
    SteadyWriter writer = new SteadyWriter(fleet.cluster, items, new Random());
    for (int i = 0; i < STEPS; i++) {
      take(Step.values()[random.nextInt(Step.values().length)], anyHost());
      if (random.nextBoolean()) {
        items.writeAt(anyHost());
      }
    }
    writer.stop();
    fleet.awaitNoAlarm(hasRemoved ? "data_unreachable.*" : "data_.*");
    assertThat(items.missing(anyHost())).isEmpty();
  }

  private void take(Step step, Host host) throws Exception {
    Simulation.current().log(step + " " + host);
    if (step == Step.REMOVE && fleet.hosts.size() < 3) {
      return;
    }
    if (step != Step.ADD) {
      if (step == Step.REMOVE || hasRemoved) {
        fleet.awaitSafeToStop(host);
      }
      fleet.kill(host);
      Thread.sleep(random.nextInt(PAUSE_MILLIS_MAX));
    }
    hasRemoved = step == Step.REMOVE || (hasRemoved && step == Step.RESTART);
    switch (step) {
      case REPLACE -> fleet.awaitReady(fleet.startEmpty(host.number()));
      case RENAME, ADD -> fleet.awaitReady(fleet.add());
      case RESTART -> fleet.awaitReady(fleet.start(host));
      case INTERRUPTED_REPLACE ->
          fleet.awaitReady(fleet.start(fleet.kill(fleet.startEmpty(host.number()))));
      case REMOVE -> {}
    }
  }

  /** Replaces all disks but one, and waits for nothing. */
  private void reckless() throws Exception {
    start(random.nextInt(3, NODES_MAX + 1));
    SteadyWriter writer = new SteadyWriter(fleet.cluster, items, new Random());
    Thread.sleep(random.nextInt(PAUSE_MILLIS_MAX));
    List<Host> victims = new ArrayList<>(fleet.hosts);
    victims.remove(anyHost());
    if (random.nextBoolean()) {
      victims.forEach(fleet::kill);
    }
    for (Host host : victims) {
      fleet.startEmpty((host.isUp() ? fleet.kill(host) : host).number());
      Thread.sleep(random.nextInt(PAUSE_MILLIS_MAX));
    }
    writer.stop();
    Map<ItemKind, BitSet> lost = items.missing(anyHost());
    Simulation.current().log("lost: " + lost);
    for (ItemKind kind : lost.keySet()) {
      fleet.awaitAlarm(
          "(?i)(data_unreachable|durable_data_lost) " + kind + ".*(replaced disks|disk_lost).*");
    }
    assertThat(fleet.alarms()).noneMatch(alarm -> alarm.matches(".*cause (expired|damaged).*"));
  }

  private void inTurn(Step step, String endingAlarms) throws Exception {
    start(3);
    for (Host host : List.copyOf(fleet.hosts)) {
      take(step, host);
    }
    assertThat(items.missing(anyHost())).isEmpty();
    fleet.awaitNoAlarm(endingAlarms);
  }

  /** The second node is asked before the others have checked the loss of the first. */
  private void twoInARow() throws Exception {
    start(2);
    fleet.awaitReady(fleet.add());
    fleet.awaitReady(fleet.add());
    for (int i = 0; i < 2; i++) {
      fleet.awaitSafeToStop(fleet.hosts.getLast());
      fleet.kill(fleet.hosts.getLast());
    }
    Thread.sleep(Duration.ofSeconds(10));
    assertThat(fleet.alarms()).noneMatch(alarm -> alarm.startsWith("data_unreachable"));
    assertThat(items.missing(anyHost())).isEmpty();
  }

  /** The survivor has had no time to check its replicas without the first member. */
  private void firstReplacementDies() throws Exception {
    start(2);
    fleet.kill(fleet.hosts.getLast());
    Thread.sleep(random.nextInt(PAUSE_MILLIS_MAX));
    Host replacement = Host.member(folder, 9, 0);
    Thread.startVirtualThread(replacement::start);
    fleet.await(
        "the replacement is a member",
        () -> ((List<?>) fleet.call(anyHost(), "cluster.members")).size() == 3);
    Thread.sleep(random.nextInt(PAUSE_MILLIS_MAX));
    replacement.kill();
    fleet.awaitReady(fleet.add());
    if (random.nextBoolean()) {
      take(Step.REPLACE, fleet.hosts.getFirst());
    }

    fleet.awaitNoAlarm("data_.*");
    assertThat(fleet.cluster.backUp()).exists();
    forget("node-1", false);
    forget("node-9", false);
    assertThat(fleet.alarms()).noneMatch(alarm -> alarm.startsWith("durable_data_lost"));
    assertThat(items.missing(anyHost())).isEmpty();
  }

  /** The second of four nodes goes before the replicas of the first are rebuilt. */
  private void half() throws Exception {
    start(2);
    fleet.awaitReady(fleet.add());
    fleet.awaitReady(fleet.add());
    take(Step.REMOVE, fleet.hosts.getFirst());
    take(Step.REMOVE, fleet.hosts.getLast());
    take(Step.REPLACE, fleet.hosts.getLast());
    Thread.sleep(Duration.ofSeconds(10));
    take(Step.RESTART, fleet.hosts.getFirst());
    fleet.awaitNoAlarm("data_.*");
    assertThat(items.missing(anyHost())).isEmpty();
  }

  private void threeOfFive() throws Exception {
    start(5);
    List<Host> stopped = List.copyOf(fleet.hosts.subList(0, 3));
    stopped.forEach(fleet::kill);
    fleet.awaitAlarm("data_unreachable history com.shop.orders.*start node-0, node-1, node-2");
    stopped.forEach(fleet::start);
    fleet.awaitNoAlarm("data_.*");
    assertThat(items.missing(anyHost())).isEmpty();
  }

  private void grace() throws Exception {
    start(3);
    fleet.kill(anyHost());
    Thread.sleep(Duration.ofSeconds(290));
    assertThat(fleet.alarms()).anyMatch(alarm -> alarm.startsWith("data_under_replicated history"));
    Thread.sleep(Duration.ofSeconds(20));
    fleet.awaitNoAlarm("data_.*");
    take(Step.REPLACE, anyHost());
    assertThat(items.missing(anyHost())).isEmpty();
  }

  private void stranded() throws Exception {
    start(1);
    Host first = fleet.hosts.getFirst();
    first.kill();
    waitsForTheReturnOf(first, fleet.start(fleet.kill(fleet.add())));
  }

  /** One empty node lists itself, and the two reach each other. */
  private void noBootstrap() throws Exception {
    start(1);
    Host first = fleet.hosts.getFirst();
    first.kill();
    Host empty = fleet.start(Host.member(folder, 1, 0, 1).with("bootstrap: false"));
    fleet.start(Host.member(folder, 2, 0, 1).with("bootstrap: false"));
    Thread.sleep(Duration.ofSeconds(10));
    assertThat(fleet.call(empty, "alarm.list").toString()).contains("cluster_not_joined");
    waitsForTheReturnOf(first, empty);
    fleet.await("the alarm ends", () -> !fleet.hasAlarm("cluster_not_joined.*"));

    fleet.awaitReady(fleet.start(Host.member(folder, 3, 1).with("bootstrap: false")));
    List.copyOf(fleet.hosts).forEach(fleet::kill);
    fleet.awaitReady(fleet.start(empty));
  }

  private void waitsForTheReturnOf(Host first, Host empty) throws Exception {
    assertThatThrownBy(() -> fleet.call(empty, "realm.create", Deployment.realm(Application.USER)))
        .hasMessageContainingAll("starling.error.unavailable", "nothing was changed");
    Thread.sleep(Duration.ofSeconds(20));

    assertThat(fleet.cluster.isReady(empty)).isFalse();
    assertThatThrownBy(() -> new Visit(fleet.cluster, empty).close())
        .hasCauseInstanceOf(ConnectionException.class);

    first.start();
    fleet.awaitReady(empty);
    items.writeAt(empty);
    assertThat(fleet.call(empty, "cluster.status").toString()).doesNotContain("different ids");
    take(Step.REPLACE, first);
    assertThat(items.missing(empty)).isEmpty();
  }

  private void alone() throws Exception {
    start(2);
    fleet.kill(fleet.hosts.getLast());
    fleet.hosts.getFirst().kill();
    fleet.hosts.getFirst().startAlone();
    fleet.awaitAlarm("cluster_settings_missing node-0.* with node-1,.*");
  }

  private void oldDisk() throws Exception {
    start(2);
    fleet.cluster.change("user.add", REALM, Map.of("username", "dismissed"));
    Host old = fleet.hosts.getLast();
    new Device(old, "dismissed", _ -> {}).close();
    Thread.sleep(Duration.ofSeconds(1));
    old.takeSnapshot();
    take(Step.REPLACE, old);
    fleet.cluster.change("user.delete", REALM, "dismissed");
    fleet.cluster.change("mqtt.session.delete", REALM, "dismissed");
    items.writeAt(fleet.hosts.getLast());
    Thread.sleep(Duration.ofMinutes(3)); // The user's tombstone is dropped.

    fleet.kill(fleet.hosts.getLast());
    old.restoreSnapshot();
    fleet.awaitReady(fleet.start(old));

    assertThat(fleet.cluster.listOnAllNodes("alarm.list").toString())
        .doesNotContain("data_unreachable");
    for (Host host : fleet.hosts) {
      assertThat(fleet.call(host, "user.list", REALM).toString()).doesNotContain("dismissed");
      assertThat(fleet.call(host, "mqtt.session.list", REALM).toString())
          .contains("device")
          .doesNotContain("dismissed");
    }
    take(Step.REPLACE, fleet.hosts.getFirst());
    assertThat(items.missing(old)).isEmpty();
  }

  private void revertedAndFull() throws Exception {
    start(2);
    Host reverted = fleet.hosts.getLast();
    reverted.takeSnapshot();
    items.writeAt(reverted);
    fleet.kill(reverted).restoreSnapshot();
    fleet.start(reverted).process().setDiskFull(true);
    Thread.sleep(Duration.ofSeconds(25));
    assertThat(fleet.cluster.isReady(reverted)).isFalse();
    reverted.process().setDiskFull(false);
    fleet.awaitReady(reverted);
    take(Step.REPLACE, fleet.hosts.getFirst());
    assertThat(items.missing(reverted)).isEmpty();
  }

  /** Only the later events of one node have a replica on the node that survives. */
  private void killBothHolders() throws Exception {
    start(2);
    Host origin = fleet.hosts.getFirst();
    Host replica = fleet.hosts.getLast();
    fleet.cluster.change(
        "consumer.create",
        REALM,
        Map.of("name", "billing", "topic", Deployment.ORDERS, "procedure", Deployment.PROCEDURE));
    fleet.cluster.change("consumer.pause", REALM, "billing");
    items.writeAt(origin);
    fleet.awaitReady(fleet.add());
    fleet.kill(replica);
    Thread.sleep(
        Duration.ofSeconds(6)); // Two failures at once would look like a network partition.
    items.writeAt(origin);
    fleet.kill(origin);
    fleet.awaitAlarm("data_unreachable history.*");
  }

  private void consumer() throws Exception {
    killBothHolders();
    fleet.startEmpty(0);
    fleet.startEmpty(1);

    fleet.awaitAlarm("durable_data_lost consumer billing.*1 with the cause disk_lost.*");
    expireMore();
  }

  private void forgotten() throws Exception {
    killBothHolders();
    forget("node-0", true);
    Thread.sleep(Duration.ofSeconds(40));
    assertThat(fleet.hasAlarm("data_unreachable history.*start node-1")).isTrue();
    assertThat(fleet.alarms()).noneMatch(alarm -> alarm.startsWith("durable_data_lost"));
    assertThatThrownBy(() -> forget("node-1", false)).hasMessageContaining("could lose data");

    forget("node-1", true);

    fleet.awaitAlarm("durable_data_lost history.*\\(3 with the cause node_removed.*");
    fleet.awaitAlarm("durable_data_lost consumer billing.*1 with the cause disk_lost.*");
    expireMore();
  }

  private void expireMore() throws Exception {
    fleet.cluster.change(
        "history.set", REALM, Map.of("uri", Deployment.ORDERS, "durable", true, "time", "5s"));
    for (int i = 0; i < 3; i++) {
      items.writeAt(fleet.hosts.getFirst());
    }
    Thread.sleep(Duration.ofSeconds(75)); // Idle replicas are trimmed once a minute.
    assertThat(fleet.call(fleet.hosts.getFirst(), "consumer.get", REALM, "billing").toString())
        .contains("disk_lost=1, expired=4");
  }

  /** To the others, a node that runs only while they are down is one behind a partition. */
  private void rejoin() throws Exception {
    start(3);
    Host cutOff = fleet.hosts.getLast();
    List<Host> others = List.copyOf(fleet.hosts.subList(0, 2));
    fleet.cluster.change("user.add", REALM, Map.of("username", "dismissed"));
    Thread.sleep(Duration.ofSeconds(2));
    others.forEach(fleet::kill);
    Thread.sleep(Duration.ofSeconds(10));
    items.writeAt(cutOff, EnumSet.of(ItemKind.RETAINED, ItemKind.HISTORY, ItemKind.STORE));
    fleet.kill(cutOff);
    others.forEach(fleet::start);
    Thread.sleep(Duration.ofSeconds(10));
    assertThat(fleet.call(anyHost(), "data.status").toString()).contains("node-2 is down");

    assertThatThrownBy(() -> forget("node-2", false)).hasMessageContaining("could lose data");
    Object id = forget("node-2", true).get("id");
    fleet.cluster.change("user.delete", REALM, "dismissed");
    items.writeAt(anyHost());
    Thread.sleep(Duration.ofMinutes(3)); // The user's tombstone is dropped.

    fleet.awaitReady(fleet.start(cutOff.with("rejoin: " + id)));
    take(Step.RESTART, cutOff);
    assertThat((List<?>) fleet.call(cutOff, "cluster.members")).hasSize(3);
    fleet.call(cutOff, "cluster.leave");
    fleet.kill(cutOff);
    assertThat(fleet.call(anyHost(), "user.list", REALM).toString()).doesNotContain("dismissed");
    assertThat(items.missing(anyHost())).isEmpty();
  }

  /** A supervisor kills both nodes just after one has begun its hand-over. */
  private void failedHandOver() throws Exception {
    start(2);
    List<Host> both = List.copyOf(fleet.hosts);
    take(Step.RESTART, both.getLast().with("hand-over-on-stop: 10m"));
    both.getLast().terminate();
    while (!both.getFirst().hasInStore("handing_over_member")) {
      Thread.sleep(1);
    }
    both.forEach(fleet::kill);

    fleet.start(both.getFirst());
    fleet.awaitReady(fleet.add());
    take(Step.REPLACE, both.getFirst());
    Thread.sleep(Duration.ofSeconds(10));
    assertThat(fleet.alarms())
        .anyMatch(
            alarm -> alarm.matches("data_unreachable history.*prune no volumes; start node-1"));
    assertThatThrownBy(() -> forget("node-1", false)).hasMessageContaining("could lose data");

    fleet.start(both.getLast());
    fleet.awaitNoAlarm("data_.*");
    assertThat(items.missing(anyHost())).isEmpty();
  }

  private Map<?, ?> forget(String node, boolean isForced) {
    return (Map<?, ?>)
        fleet
            .cluster
            .call(
                fleet.hosts.getFirst(),
                CallRequest.to("starling.cluster.forget")
                    .withArgs(node)
                    .withKwargs(Map.of("force", isForced)))
            .value();
  }

  private void cutOff(boolean restarts) throws Exception {
    start(1);
    Host first = fleet.kill(fleet.hosts.getFirst());
    Host empty = fleet.start(Host.member(folder, 1, 0, 1).with("bootstrap: true"));
    fleet.awaitReady(empty);
    fleet.call(empty, "realm.create", Deployment.realm(Application.USER));
    fleet.call(empty, "history.set", REALM, Map.of("uri", Deployment.ORDERS, "durable", true));
    fleet.call(empty, "policy.load", REALM, ItemKind.JOB_POLICY);
    fleet.call(empty, "grant.create", REALM, Deployment.grant(Application.USER, "wamp.call"));
    items.writeAt(empty);
    CallRequest backup = CallRequest.to("starling.backup.create").withArgs(Map.of("events", true));
    assertThat(fleet.cluster.call(empty, backup).kwargs().toString())
        .contains("until it has joined them: 3");

    if (restarts) {
      fleet.awaitReady(fleet.start(fleet.kill(empty)));
      items.writeAt(empty);
    }

    fleet.start(first);
    fleet.await(
        "the nodes have met", () -> ((List<?>) fleet.call(first, "cluster.members")).size() == 2);
    Thread.sleep(Duration.ofSeconds(5));
    assertThat(items.missing(first)).isEmpty();
    assertThat(fleet.alarms()).noneMatch(alarm -> alarm.startsWith("durable_data_lost"));
  }

  /** The node has fetched the store, but not the MQTT sessions. */
  private void cutOffWhileJoining() throws Exception {
    start(1);
    Host first = fleet.hosts.getFirst();
    Host empty = Host.member(folder, 1, 0, 1);
    CompletableFuture<?> started =
        CompletableFuture.runAsync(() -> fleet.start(empty), Thread::startVirtualThread);
    while (!empty.hasInStore("declared")) { // The node applies its file once it has the store.
      Thread.sleep(1);
    }
    fleet.kill(first);
    started.join();
    Thread.sleep(Duration.ofSeconds(20));
    items.writeAt(empty);
    assertThat(empty.data().resolve("mqtt-sessions/before-joining")).exists();
    fleet.start(first);
    Thread.sleep(Duration.ofSeconds(5));
    assertThat(items.missing(first)).isEmpty();
  }

  private void eachOther() throws Exception {
    fleet = new Fleet(folder, 0, random);
    Host first = fleet.start(Host.member(folder, 0, 1));
    fleet.awaitReady(fleet.start(Host.member(folder, 1, 0)));
    fleet.awaitReady(first);
  }

  private Host anyHost() {
    return fleet.hosts.get(random.nextInt(fleet.hosts.size()));
  }
}
