package io.starling.mqtt.persistent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FullDiskTest {
  @Test
  void aNodeWithAFullDiskRefusesLoginsAndAHandOverAtOnceAndRecovers() {
    SimulatedCluster cluster = new SimulatedCluster(new Random(1), 3, 2);
    SimulatedCluster.Node full = cluster.nodes().getFirst();
    cluster.run(3000);
    full.disk().limit(full.disk().used());
    new SimulatedDevice(cluster, "writes", "t/#", 1).connect(full);
    cluster.run(2000);

    SimulatedConnection during = new SimulatedConnection(cluster, full, "during");
    List<Boolean> handedOver = new ArrayList<>();
    full.process().execute(store -> store.handOver(handedOver::add));
    cluster.run(500);
    assertThat(during.isRefused()).isTrue();
    assertThat(handedOver).containsExactly(false);

    full.disk().limit(Long.MAX_VALUE);
    cluster.run(5000);
    SimulatedConnection after = new SimulatedConnection(cluster, full, "after");
    cluster.run(3000);
    assertThat(after.isOpen()).isTrue();
  }

  @Test
  void theOtherNodesKeepAcknowledgingAndAdmitAgainWithinSeconds() {
    SimulatedCluster cluster = new SimulatedCluster(new Random(1), 3, 2);
    SimulatedCluster.Node full = cluster.nodes().getFirst();
    cluster.run(3000);
    List<SimulatedDevice> early = List.of(connect(cluster, 0), connect(cluster, 1));
    cluster.run(1000);

    full.disk().limitWrites(0);
    SimulatedDevice waiting = connect(cluster, 2);
    for (int second = 1; second <= 12; second++) {
      early.forEach(device -> device.publish(1));
      cluster.run(1000);
      for (SimulatedDevice device : early) {
        assertThat(device.acknowledged()).hasSize(second);
      }
    }
    assertThat(waiting.isOnline()).isTrue();

    // The full node was the steward of some of these ids.
    for (int i = 3; i < 15; i++) {
      SimulatedDevice device = connect(cluster, i);
      cluster.run(1000);
      device.publish(1);
      cluster.run(1000);
      assertThat(device.acknowledged()).hasSize(1).isEqualTo(device.received());
    }
  }

  /** Connects a device to the second or the third node. */
  private static SimulatedDevice connect(SimulatedCluster cluster, int number) {
    SimulatedDevice device = new SimulatedDevice(cluster, "device" + number, "t/#", 1);
    device.connect(cluster.nodes().get(1 + number % 2));
    return device;
  }
}
