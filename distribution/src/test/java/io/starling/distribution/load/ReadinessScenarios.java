package io.starling.distribution.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.node.NodeInternals;
import io.starling.simulator.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

/** The scenarios of {@link ClusterReadinessTest}. */
public final class ReadinessScenarios implements Callable<Void> {
  private final Path folder;
  private final String scenario;
  private Fleet fleet;
  private StoredItems items;

  /** Creates a run that keeps the nodes' data directories in a folder. */
  public ReadinessScenarios(Path folder, String scenario) {
    this.folder = folder;
    this.scenario = scenario;
  }

  @Override
  public Void call() throws Exception {
    switch (scenario) {
      case "full" -> fullDisk();
      case "dead" -> deadMember();
      case "clock" -> slowClock();
      case "early" -> earlyNode();
      case "together" -> together();
      case "restore" -> restore();
      default -> throw new IllegalArgumentException(scenario);
    }
    assertThat(items.missing(fleet.hosts.getFirst())).isEmpty();
    return null;
  }

  private void start(int nodes) throws Exception {
    start(nodes, EnumSet.complementOf(EnumSet.of(ItemKind.VALUE, ItemKind.SESSION)));
  }

  private void start(int nodes, Set<ItemKind> kinds) throws Exception {
    fleet = new Fleet(folder, nodes, new Random());
    items = new StoredItems(fleet.cluster, kinds);
    for (Host host : fleet.hosts) {
      items.writeAt(host);
    }
  }

  private void fullDisk() throws Exception {
    start(1);
    Host full = fleet.hosts.getFirst();
    full.process().setDiskFull(true);
    Thread.sleep(Duration.ofSeconds(2));

    Host added = fleet.add();
    fleet.await("the full node yields", () -> !fleet.cluster.isReady(full));

    assertThat(fleet.cluster.isReady(added)).isTrue();
    replace(full);
    fleet.awaitNoAlarm("(data|disk)_.*");
  }

  /** The first two nodes hold all replicas of the items. */
  private void deadMember() throws Exception {
    start(2);
    Host restarted = fleet.add();
    fleet.awaitReady(restarted);
    fleet.kill(fleet.hosts.get(1));
    Thread.sleep(Duration.ofSeconds(10));
    Duration before = Simulation.current().elapsed();

    fleet.awaitReady(fleet.start(fleet.kill(restarted)));

    assertThat(Simulation.current().elapsed().minus(before)).isLessThan(Duration.ofSeconds(20));
    replace(fleet.hosts.getFirst());
  }

  private void slowClock() throws Exception {
    start(1);
    Host empty = Host.member(folder, 1, 0);
    empty.skewClock(Duration.ofMinutes(-10));
    assertTakesLoginSecret(empty);
  }

  private void earlyNode() throws Exception {
    Host early = Host.member(folder, 1, 0);
    early.start();
    early.kill();
    start(1);
    assertTakesLoginSecret(early);
  }

  private void assertTakesLoginSecret(Host empty) throws Exception {
    Host first = fleet.hosts.getFirst();
    String key = derivedKey(first);

    items.writeAt(fleet.start(empty)); // It serves at once.
    fleet.awaitReady(empty);

    assertThat(derivedKey(first)).isEqualTo(key);
    assertThat(derivedKey(empty)).isEqualTo(key);
  }

  private void together() throws Exception {
    fleet = new Fleet(folder, 0, new Random());
    Set<String> keys = ConcurrentHashMap.newKeySet();
    List<Thread> starts = new ArrayList<>();
    for (int number = 0; number < 3; number++) {
      Host host = Host.member(folder, number, 0, 1, 2);
      starts.add(Thread.ofVirtual().start(() -> keys.add(derivedKey(fleet.start(host)))));
    }
    for (Thread start : starts) {
      start.join();
    }
    items = new StoredItems(fleet.cluster, EnumSet.of(ItemKind.STORE));
    for (Host host : fleet.hosts) {
      fleet.awaitReady(host);
      items.writeAt(host);
      keys.add(derivedKey(host));
    }

    assertThat(fleet.hosts).hasSize(3);
    assertThat(keys).hasSize(1);
    Thread.sleep(Duration.ofSeconds(10));
    assertThat(fleet.alarms()).noneMatch(alarm -> alarm.startsWith("ids_differ"));
  }

  private static String derivedKey(Host host) {
    return HexFormat.of().formatHex(NodeInternals.derivedKey(host.node()));
  }

  /** A supervisor has started the nodes on empty disks before the operator loads the backup. */
  private void restore() throws Exception {
    start(1, EnumSet.of(ItemKind.HISTORY, ItemKind.STORE));
    Path backup = fleet.cluster.backUp();
    fleet.kill(fleet.hosts.getFirst());
    Host restored = fleet.start(Host.member(folder, 1, 1, 2).with("bootstrap: false"));
    fleet.kill(restored).loadOver(backup, "--force");
    Host empty = fleet.start(Host.member(folder, 2, 1, 2).with("bootstrap: false"));

    fleet.awaitReady(fleet.start(restored));
    fleet.awaitReady(empty);
  }

  private void replace(Host host) throws Exception {
    Host empty = fleet.startEmpty(fleet.kill(host).number());
    items.writeAt(empty, EnumSet.of(ItemKind.HISTORY, ItemKind.MQTT)); // It serves at once.
    fleet.awaitReady(empty);
  }
}
