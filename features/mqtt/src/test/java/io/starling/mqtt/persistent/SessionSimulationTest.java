package io.starling.mqtt.persistent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Three nodes fail one way after another while devices publish, sleep and roam. {@code -Dseeds=N}
 * runs more seeds, starting at {@code -Dseed=S}.
 */
final class SessionSimulationTest {

  private enum Fault {
    KILL,
    POWER_CUT,
    KILL_ALL,
    FREEZE,
    BROKEN_LINKS,
    WIPE,
    PARTITION,
    DAMAGE_WHILE_STOPPED,
    DAMAGE_WHILE_RUNNING
  }

  @Test
  void losesNothingAcknowledgedAndRepeatsQos2OnlyAfterAPartition() {
    runSeeds(40, false);
  }

  /** Before each fault, the cluster is stable for long enough that connections ask stewards. */
  @Test
  void keepsTheSameGuaranteesWithClaimsThatGoToStewards() {
    runSeeds(15, true);
  }

  private static void runSeeds(int defaultCount, boolean rests) {
    long first = Long.getLong("seed", 1);
    long count = Long.getLong("seeds", System.getProperty("seed") == null ? defaultCount : 1);
    Map<Long, String> failures = new TreeMap<>();
    for (long seed = first; seed < first + count && failures.size() < 10; seed++) {
      Scenario scenario = new Scenario(seed, rests);
      try {
        scenario.run();
      } catch (AssertionError failure) {
        failures.put(seed, scenario.faults + failure.getMessage());
      }
    }
    assertThat(failures).as("failed seeds").isEmpty();
  }

  /** In this seed, a node with a damaged journal sends a receipt long before its message. */
  @Test
  void repeatsNoQos2MessageThatWasSalvagedFromADamagedJournal() {
    new Scenario(627, false).run();
  }

  private static final class Scenario {
    final Random random;
    final int minReplicas;
    final SimulatedCluster cluster;
    final List<Fault> faults = new ArrayList<>();
    final List<SimulatedDevice> readers = new ArrayList<>();
    final List<SimulatedDevice> members = new ArrayList<>();
    final List<SimulatedDevice> all = new ArrayList<>();
    final Map<SimulatedDevice, List<String>> granted = new HashMap<>();
    final boolean rests;
    boolean isBusy = true;
    boolean isResting;
    boolean hasStartedWithDamage;

    Scenario(long seed, boolean rests) {
      this.rests = rests;
      random = new Random(new SplittableRandom(seed).nextLong());
      minReplicas = 1 + random.nextInt(2);
      cluster = new SimulatedCluster(random, 3, minReplicas);
      for (int i = 0; i < 3; i++) {
        readers.add(new SimulatedDevice(cluster, "reader" + i, "t/#", i == 0 ? 1 : 2));
      }
      for (int i = 0; i < 2; i++) {
        members.add(new SimulatedDevice(cluster, "member" + i, "$share/g/t/+", 1));
      }
      all.addAll(readers);
      all.addAll(members);
    }

    void run() {
      cluster.run(2000);
      settle();
      all.forEach(this::act);
      for (int i = 0; i < 3; i++) {
        if (rests) {
          rest();
        }
        cluster.run(random.nextInt(2000));
        fail(Fault.values()[random.nextInt(Fault.values().length)], cluster.anyNode());
        cluster.run(4000);
      }
      isBusy = false;
      settle();
      check();
    }

    void rest() {
      isResting = true;
      settle();
      cluster.runUntilStable();
      isResting = false;
      cluster.run(15_000);
    }

    /** Devices act in bursts, so that faults and roaming meet messages in flight. */
    void act(SimulatedDevice device) {
      if (!isBusy) {
        return;
      }
      if (isResting) {
        cluster.after(1000, () -> act(device));
        return;
      }
      int choice = random.nextInt(10);
      if (choice == 0) {
        device.sleep(random.nextBoolean());
      } else if (choice == 1 || !device.isOnline()) {
        device.connect(cluster.anyNode());
      } else if (choice == 2 && random.nextInt(4) == 0) {
        String filter = "other/" + cluster.now();
        device.subscribe(
            filter, () -> granted.computeIfAbsent(device, _ -> new ArrayList<>()).add(filter));
      } else {
        device.publish(1 + random.nextInt(2));
      }
      cluster.after(random.nextInt(random.nextBoolean() ? 10 : 2500), () -> act(device));
    }

    void fail(Fault fault, SimulatedCluster.Node node) {
      faults.add(fault);
      all.forEach(device -> device.publish(1 + random.nextInt(2)));
      if (fault == Fault.POWER_CUT) {
        node.killWhileWriting();
      }
      cluster.run(random.nextInt(10));
      switch (fault) {
        case KILL, POWER_CUT -> node.kill();
        case KILL_ALL -> cluster.nodes().forEach(SimulatedCluster.Node::kill);
        case FREEZE -> node.freeze(true);
        case BROKEN_LINKS -> node.breakLinks();
        case WIPE -> node.wipe();
        case DAMAGE_WHILE_STOPPED -> {
          node.kill();
          Damage.values()[random.nextInt(Damage.values().length)].inflict(node.disk(), random);
        }
        case DAMAGE_WHILE_RUNNING -> Damage.FLIPPED_BIT.inflict(node.disk(), random);
        case PARTITION -> cluster.isolate(node);
      }
      cluster.run(random.nextInt(random.nextBoolean() ? 1000 : 12_000));
      if (random.nextBoolean()) {
        slowDown(cluster.anyNode().linkTo(cluster.anyNode()));
      }
      if (fault == Fault.FREEZE) {
        node.freeze(false);
      } else if (fault == Fault.PARTITION) {
        cluster.isolate(null);
      }
      for (SimulatedCluster.Node each : cluster.nodes()) {
        if (each.process() == null) {
          hasStartedWithDamage |=
              faults.contains(Fault.DAMAGE_WHILE_STOPPED)
                  || faults.contains(Fault.DAMAGE_WHILE_RUNNING);
          each.start();
          cluster.run(random.nextInt(1000));
        }
      }
    }

    void slowDown(SimulatedCluster.Pipe link) {
      link.hold();
      cluster.after(random.nextInt(2500), link::release);
    }

    /** Keeps all devices connected until nothing is queued or unacknowledged. */
    void settle() {
      all.forEach(device -> device.connect(cluster.anyNode()));
      for (int round = 0; round < 20; round++) {
        cluster.run(1500);
        if (all.stream().allMatch(SimulatedDevice::isIdle) && queued() == 0) {
          return;
        }
        all.stream()
            .filter(device -> !device.isOnline())
            .forEach(device -> device.connect(cluster.anyNode()));
      }
      throw new AssertionError("the cluster does not settle; " + queued() + " messages are queued");
    }

    long queued() {
      return processes().mapToLong(it -> it.store().table().total().messages()).sum();
    }

    Stream<SimulatedCluster.Process> processes() {
      return cluster.nodes().stream().map(node -> Objects.requireNonNull(node.process()));
    }

    void check() {
      List<String> acknowledged = all.stream().flatMap(it -> it.acknowledged().stream()).toList();
      assertThat(acknowledged).isNotEmpty();
      for (SimulatedDevice reader : readers) {
        assertThat(missing(acknowledged, List.of(reader))).as("lost for %s", reader).isEmpty();
      }
      assertThat(missing(acknowledged, members)).as("lost for the group").isEmpty();
      granted.forEach(
          (device, filters) ->
              cluster
                  .nodes()
                  .forEach(node -> assertThat(device.filtersOn(node)).containsAll(filters)));
      if (!faults.contains(Fault.PARTITION)) {
        for (SimulatedDevice reader : readers.subList(1, readers.size())) {
          Set<String> seen = new HashSet<>();
          assertThat(reader.received().stream().filter(it -> it.startsWith("q2") && !seen.add(it)))
              .as("repeated for %s", reader)
              .isEmpty();
        }
      }
      if (hasStartedWithDamage) {
        cluster
            .losses()
            .remove(Loss.DAMAGED); // It can have hit changes that were never replicated.
      }
      assertThat(cluster.losses()).isEmpty();
      cluster.run(5000);
      long traffic = cluster.traffic();
      cluster.run(3000);
      assertThat(cluster.traffic()).as("idle traffic").isEqualTo(traffic);
    }

    static Set<String> missing(List<String> acknowledged, List<SimulatedDevice> receivers) {
      Set<String> missing = new TreeSet<>(acknowledged);
      receivers.forEach(receiver -> receiver.received().forEach(missing::remove));
      return missing;
    }
  }
}
