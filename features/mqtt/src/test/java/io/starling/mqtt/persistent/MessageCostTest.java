package io.starling.mqtt.persistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.testing.LongTier;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.ObjIntConsumer;
import org.junit.jupiter.api.Test;

/**
 * The cluster messages for persistent sessions, including the delayed ones. Each node has 150
 * devices, and each device acts once within 15 seconds. The internals page has the results.
 */
@LongTier
final class MessageCostTest {

  private static final int DEVICES_PER_NODE = 150;
  private static final int PERIOD_MILLIS = 15_000;

  private record Costs(double message, double takeover) {}

  private static final class Fleet {
    final Random random = new Random(1);
    final SimulatedCluster cluster;
    final List<SimulatedDevice> devices = new ArrayList<>();
    final int size;

    Fleet(int size) {
      this.size = size;
      cluster = new SimulatedCluster(random, size, 2);
      cluster.run(5000);
      for (int i = 0; i < DEVICES_PER_NODE * size; i++) {
        devices.add(new SimulatedDevice(cluster, "device" + i, "t/" + i, 1));
        devices.getLast().connect(cluster.nodes().get(i % size));
      }
      cluster.runUntilStable();
    }

    /** Returns the number of a device on another node than a given device. */
    int elsewhere(int device) {
      return (device + 1 + random.nextInt(size - 1)) % devices.size();
    }

    double messagesPer(ObjIntConsumer<SimulatedDevice> action) {
      long before = cluster.traffic();
      for (int i = 0; i < devices.size(); i++) {
        int number = i;
        cluster.after(
            random.nextInt(PERIOD_MILLIS), () -> action.accept(devices.get(number), number));
      }
      cluster.run(3 * PERIOD_MILLIS);
      assertThat(devices.stream().filter(it -> !it.isOnline() || !it.isIdle())).isEmpty();
      return (cluster.traffic() - before) / (double) devices.size();
    }

    Costs costs() {
      double message = messagesPer((device, i) -> device.publish("t/" + elsewhere(i), 1));
      assertThat(devices.stream().flatMap(it -> it.received().stream())).hasSameSizeAs(devices);
      double takeover =
          messagesPer((device, i) -> device.connect(cluster.nodes().get(elsewhere(i) % size)));
      return new Costs(message, takeover);
    }
  }

  /** {@code -Dnodes=50} measures a larger cluster, which takes two minutes. */
  @Test
  void costsHardlyGrowWithTheCluster() {
    Costs small = new Fleet(3).costs();
    Costs large = new Fleet(Integer.getInteger("nodes", 8)).costs();

    assertThat(large.message()).as("%s, %s", small, large).isLessThan(1.5 * small.message());
    assertThat(large.takeover()).as("%s, %s", small, large).isLessThan(1.5 * small.takeover());
  }
}
