package io.starling.mqtt.persistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.mqtt.persistent.replica.Replica;
import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.LongToIntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Nodes fail one way after another while devices publish, sleep and roam. {@code -Dseeds=N} runs
 * more seeds, starting at {@code -Dseed=S}.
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
    DAMAGE_WHILE_RUNNING,

    // Only with more nodes than replicas.
    KILL_TWO,
    WIPE_AND_KILL,
    LONG_OUTAGE,
    REPLACE
  }

  @Test
  @Sweep
  void losesNothingAcknowledgedAndRepeatsQos2OnlyAfterAPartition() {
    runSeeds(8, false, _ -> 3);
  }

  /** Before each fault, the cluster is stable for long enough that connections ask stewards. */
  @Test
  @Sweep
  void keepsTheSameGuaranteesWithClaimsThatGoToStewards() {
    runSeeds(3, true, _ -> 3);
  }

  /** In these clusters, most nodes hold only the index entry of a message. */
  @Test
  @Sweep
  void keepsTheSameGuaranteesWithMoreNodesThanReplicas() {
    runSeeds(2, false, SessionSimulationTest::largerSize);
  }

  @Test
  @Sweep
  void keepsTheSameGuaranteesWithMoreNodesThanReplicasAndStewards() {
    runSeeds(1, true, SessionSimulationTest::largerSize);
  }

  private static int largerSize(long seed) {
    return 4 + (int) (seed % 5);
  }

  private static void runSeeds(int inFullTier, boolean rests, LongToIntFunction size) {
    Seeds.sweep(
        inFullTier,
        seed -> {
          Scenario scenario = new Scenario(seed, rests, size.applyAsInt(seed));
          try {
            scenario.run();
          } catch (AssertionError failure) {
            throw new AssertionError(scenario.faults + failure.getMessage(), failure);
          }
        });
  }

  /** In this seed, a node with a damaged journal sends a receipt long before its message. */
  @Test
  void repeatsNoQos2MessageThatWasSalvagedFromADamagedJournal() {
    new Scenario(627, false, 3).run();
  }

  /**
   * In this seed, a node passes on a dead node's changes a second after it got them as a snapshot.
   */
  @Test
  void aSnapshotOfRecentChangesHasThoseThatCameInAnotherSnapshot() {
    new Scenario(120_312, false, largerSize(120_312)).run();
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
    final boolean isLarge;

    /** QoS 2 makes a node send its changes to all nodes at once, so some runs do without it. */
    final int qosMax;

    boolean isBusy = true;
    boolean isResting;
    boolean hasStartedWithDamage;

    Scenario(long seed, boolean rests, int size) {
      this.rests = rests;
      isLarge = size > 3;
      qosMax = isLarge && seed % 3 > 0 ? 1 : 2;
      random = new Random(new SplittableRandom(seed).nextLong());
      minReplicas = 1 + random.nextInt(2);
      cluster = new SimulatedCluster(random, size, minReplicas);
      for (int i = 0; i < 3; i++) {
        readers.add(new SimulatedDevice(cluster, "reader" + i, "t/#", i == 0 ? 1 : qosMax));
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
        int kinds = isLarge ? Fault.values().length : Fault.KILL_TWO.ordinal();
        fail(Fault.values()[random.nextInt(kinds)], cluster.anyNode());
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
        device.publish(1 + random.nextInt(qosMax));
      }
      cluster.after(random.nextInt(random.nextBoolean() ? 10 : 2500), () -> act(device));
    }

    void fail(Fault fault, SimulatedCluster.Node node) {
      faults.add(fault);
      all.forEach(device -> device.publish(1 + random.nextInt(qosMax)));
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
        case KILL_TWO -> {
          node.kill();
          cluster.anyNode().kill();
        }
        case WIPE_AND_KILL -> {
          node.wipe();
          cluster.anyNode().kill();
        }
        case LONG_OUTAGE -> {
          node.kill();
          cluster.run(40_000);
        }
        case REPLACE -> replace(node);
        case PARTITION -> cluster.partition(sideOf(node));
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

    void replace(SimulatedCluster.Node node) {
      SimulatedCluster.Process process = node.process();
      List<Boolean> results = new ArrayList<>();
      if (process != null) {
        process.execute(store -> store.handOver(results::add));
        for (int i = 0; i < 300 && results.isEmpty() && process.isRunning(); i++) {
          cluster.run(100);
        }
        assertThat(results).as("hand-over").containsExactly(true);
      }
      cluster.remove(node);
      cluster.add("after " + node);
    }

    Set<SimulatedCluster.Node> sideOf(SimulatedCluster.Node node) {
      Set<SimulatedCluster.Node> side = new HashSet<>(Set.of(node));
      for (int i = 1; i < cluster.nodes().size() / 2; i++) {
        side.add(cluster.anyNode());
      }
      return side;
    }

    void slowDown(SimulatedCluster.Pipe link) {
      link.hold();
      cluster.after(random.nextInt(2500), link::release);
    }

    /** Keeps all devices connected until nothing is queued or unacknowledged. */
    void settle() {
      all.forEach(device -> device.connect(cluster.anyNode()));
      for (int round = 0; round < 20 + lagMillis() / 1500; round++) {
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

    /** Returns how long a node can take to learn of a change that it has no part in. */
    long lagMillis() {
      return cluster.nodes().size() > 3 ? Replica.LAG_MILLIS : 0;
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
      cluster.run(5000 + lagMillis());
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
