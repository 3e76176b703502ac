package io.starling.mqtt.persistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.testing.LongTier;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The nodes that a CONNECT involves. */
final class ConnectCostTest {

  private static SimulatedCluster stable(int size) {
    SimulatedCluster cluster = new SimulatedCluster(new Random(1), size, 2);
    cluster.runUntilStable();
    return cluster;
  }

  /** Connects new clients one after another, and returns the cluster messages for each. */
  private static double messagesPerConnect(SimulatedCluster cluster, int count) {
    long before = cluster.traffic();
    for (int i = 0; i < count; i++) {
      SimulatedCluster.Node node = cluster.nodes().get(i % cluster.nodes().size());
      SimulatedConnection connection = new SimulatedConnection(cluster, node, "client" + i);
      while (!connection.isOpen()) {
        cluster.run(10);
      }
      connection.close();
    }
    cluster.run(15_000);
    return (cluster.traffic() - before) / (double) count;
  }

  @Test
  @LongTier
  void cleanSessionCostsAtMostTwoMessagesInAnyCluster() {
    for (int size : List.of(3, 16, 50)) {
      assertThat(messagesPerConnect(stable(size), 300)).as("%d nodes", size).isBetween(1.2, 2.0);
    }
  }

  @Test
  void stalledNodeDelaysOnlyTheClientsThatItIsTheStewardOrClaimantOf() {
    SimulatedCluster cluster = stable(5);
    SimulatedCluster.Node stalled = cluster.nodes().getFirst();
    SimulatedCluster.Node healthy = cluster.nodes().getLast();
    List<SimulatedConnection> held = connect(cluster, stalled, "held");
    stalled.stall(true);

    List<SimulatedConnection> fresh = connect(cluster, healthy, "fresh");
    List<SimulatedConnection> successors = connect(cluster, healthy, "held");

    String name = Objects.requireNonNull(stalled.process()).nodeName();
    ClaimRouter router = healthy.store().connections().router();
    assertThat(fresh)
        .anyMatch(SimulatedConnection::isOpen)
        .allMatch(it -> it.isOpen() != router.stewardOf(it.id()).equals(name));
    assertThat(successors).noneMatch(SimulatedConnection::isOpen);
    stalled.stall(false);
    cluster.run(1000);
    assertThat(fresh).allMatch(SimulatedConnection::isOpen);
    assertThat(successors).allMatch(SimulatedConnection::isOpen);
    assertThat(held).noneMatch(SimulatedConnection::isOpen);
  }

  private static List<SimulatedConnection> connect(
      SimulatedCluster cluster, SimulatedCluster.Node node, String prefix) {
    List<SimulatedConnection> all = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      all.add(new SimulatedConnection(cluster, node, prefix + i));
    }
    cluster.run(2000);
    return all;
  }

  @Test
  void stalledNodeDoesNotDelayMostPersistentSessions() {
    SimulatedCluster cluster = stable(5);
    List<SimulatedDevice> devices = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      devices.add(new SimulatedDevice(cluster, "device" + i, "t/#", 1));
      devices.getLast().connect(cluster.nodes().get(1));
    }
    cluster.run(2000);
    cluster.nodes().getFirst().stall(true);

    devices.forEach(device -> device.connect(cluster.nodes().get(2)));
    cluster.run(2000);

    assertThat(devices).filteredOn(SimulatedDevice::isOnline).hasSizeGreaterThan(30);
  }

  @Test
  void stewardsForgetClosedConnections() {
    SimulatedCluster cluster = stable(3);
    messagesPerConnect(cluster, 600);

    messagesPerConnect(cluster, 30);

    assertThat(
            cluster.nodes().stream()
                .mapToInt(it -> it.store().connections().router().registry().size())
                .sum())
        .isLessThanOrEqualTo(30);
  }
}
