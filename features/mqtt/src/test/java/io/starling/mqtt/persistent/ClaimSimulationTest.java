package io.starling.mqtt.persistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Clients compete for a few client ids, while links are slow and nodes fail, and while the nodes
 * enter and leave their agreement. {@code -Dseeds=N} runs more seeds, starting at {@code -Dseed=S}.
 */
final class ClaimSimulationTest {

  private enum Fault {
    SLOW_LINKS,
    STALL,
    BROKEN_LINKS,
    KILL,
    FREEZE,
    PARTITION
  }

  @Test
  @Sweep
  void clientIdHasOneConnectionAndOnlyItsWillCounts() {
    Seeds.sweep(
        10,
        seed -> {
          Scenario scenario = new Scenario(seed);
          try {
            scenario.run();
          } catch (AssertionError failure) {
            throw new AssertionError(scenario.faults + failure.getMessage(), failure);
          }
        });
  }

  private static final class Scenario {
    final Random random;
    final SimulatedCluster cluster;
    final List<Fault> faults = new ArrayList<>();
    final List<SimulatedConnection> connections = new ArrayList<>();

    /** The manual allows two connections with one id while a running node counts as missing. */
    boolean isPartitioned;

    long busyUntil;

    Scenario(long seed) {
      random = new Random(new SplittableRandom(seed).nextLong());
      cluster = new SimulatedCluster(random, 3 + random.nextInt(3), 2);
    }

    void run() {
      for (int round = 0; round < 3; round++) {
        // The nodes agree after about 125 s, and have forgotten all announced claims after 155 s.
        cluster.run(random.nextBoolean() ? random.nextInt(90_000, 110_000) : 160_000);
        isPartitioned = false;
        busyUntil = cluster.now() + 40_000;
        act();
        cluster.run(random.nextInt(25_000));
        fail(Fault.values()[random.nextInt(Fault.values().length)], cluster.anyNode());
        cluster.run(busyUntil - cluster.now() + 15_000);
        check();
      }
    }

    void act() {
      if (cluster.now() >= busyUntil) {
        return;
      }
      SimulatedCluster.Node node = cluster.anyNode();
      if (random.nextInt(4) == 0 && !connections.isEmpty()) {
        connections.get(random.nextInt(connections.size())).close();
      } else if (random.nextInt(30) == 0 && faults.size() % 2 == 0) {
        slowDown(node.linkTo(cluster.anyNode()));
      } else if (node.process() != null) {
        connect(node, "client" + random.nextInt(random.nextBoolean() ? 2 : 30));
      }
      cluster.after(random.nextInt(random.nextBoolean() ? 4 : 500), this::act);
    }

    void connect(SimulatedCluster.Node node, String clientId) {
      SimulatedConnection connection = new SimulatedConnection(cluster, node, clientId);
      connection.delayWill(random.nextInt(random.nextInt(5) == 0 ? 300 : 3));
      connection.onPublishing(this::checkPredecessors);
      connections.add(connection);
    }

    /** A node waits for the will of its own previous connection before it makes a claim. */
    void checkPredecessors(SimulatedConnection admitted) {
      for (SimulatedConnection other : connections) {
        if (!isPartitioned
            && other.isActive()
            && other.id() == admitted.id()
            && !other.process().equals(admitted.process())
            && !isReplacedOnItsNode(other)) {
          throw new AssertionError(admitted + " can publish before " + other + " is gone");
        }
      }
    }

    boolean isReplacedOnItsNode(SimulatedConnection old) {
      return !old.isOpen()
          && connections.subList(connections.indexOf(old) + 1, connections.size()).stream()
              .anyMatch(it -> it.id() == old.id() && it.process().equals(old.process()));
    }

    void slowDown(SimulatedCluster.Pipe link) {
      if (!link.isHeld()) {
        link.hold();
        cluster.after(random.nextInt(2500), link::release);
      }
    }

    void fail(Fault fault, SimulatedCluster.Node node) {
      faults.add(fault);
      isPartitioned = fault == Fault.FREEZE || fault == Fault.PARTITION;
      switch (fault) {
        case SLOW_LINKS -> cluster.nodes().forEach(other -> slowDown(node.linkTo(other)));
        case STALL -> {
          node.stall(true);
          cluster.run(random.nextInt(5000));
          node.stall(false);
        }
        case BROKEN_LINKS -> node.breakLinks();
        case KILL -> kill(node);
        case FREEZE -> {
          node.freeze(true);
          cluster.run(random.nextInt(12_000));
          node.freeze(false);
        }
        case PARTITION -> {
          cluster.isolate(node);
          cluster.run(random.nextInt(12_000));
          cluster.isolate(null);
        }
      }
    }

    /** A dead node's wills are published ten seconds after its death. */
    void kill(SimulatedCluster.Node node) {
      List<SimulatedConnection> orphans =
          connections.stream()
              .filter(it -> it.isOpen() && it.process().equals(node.process()))
              .toList();
      node.kill();
      int before = connections.size();
      cluster.run(10_000);
      for (SimulatedConnection orphan : orphans) {
        if (connections.subList(before, connections.size()).stream()
            .anyMatch(it -> it.id() == orphan.id() && it.isOpen())) {
          assertThat(cluster.nodes())
              .as("nodes that skip the will of %s", orphan)
              .allMatch(other -> other.process() == null || orphan.isWillVoidOn(other));
        }
      }
      node.start();
    }

    void check() {
      connections.removeIf(connection -> !connection.isOpen());
      assertThat(connections).isNotEmpty();
      Set<Long> ids = new HashSet<>();
      for (SimulatedConnection open : connections) {
        assertThat(ids.add(open.id())).as("%s is the only connection", open).isTrue();
        assertThat(cluster.nodes())
            .as("nodes that skip the will of %s", open)
            .noneMatch(open::isWillVoidOn);
      }
    }
  }
}
