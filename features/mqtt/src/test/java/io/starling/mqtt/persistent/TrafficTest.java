package io.starling.mqtt.persistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.testing.FullTier;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The bytes that three session stores send to each other, which they also write to their disks. */
@FullTier
final class TrafficTest {

  private final SimulatedCluster cluster = new SimulatedCluster(new Random(1), 3, 2);
  private final SimulatedCluster.Node a = cluster.nodes().get(0);
  private final SimulatedCluster.Node b = cluster.nodes().get(1);
  private final SimulatedCluster.Node c = cluster.nodes().get(2);
  private final SimulatedDevice reader = new SimulatedDevice(cluster, "reader", "t/#", 1);
  private final SimulatedDevice publisher = new SimulatedDevice(cluster, "publisher", "none", 1);

  TrafficTest() {
    connect(reader, b);
    connect(publisher, a);
  }

  private void connect(SimulatedDevice device, SimulatedCluster.Node node) {
    device.connect(node);
    cluster.run(3000);
  }

  private long bytesOf(Runnable action) {
    long before = cluster.trafficBytes();
    action.run();
    return cluster.trafficBytes() - before;
  }

  /** Publishes one message at a time, and returns the bytes per message. */
  private long publish(int count) {
    long before = cluster.trafficBytes();
    for (int i = 0; i < count; i++) {
      publisher.publish(1);
      cluster.run(300);
    }
    return (cluster.trafficBytes() - before) / count;
  }

  @Test
  void withheldAcknowledgementDoesNotMakeLaterMessagesLarger() {
    long usual = publish(50);

    reader.withholdNextAcknowledgement();
    publish(1000);

    assertThat(publish(50)).isLessThan(usual * 5 / 4);
    connect(reader, c);
    assertThat(reader.received().subList(1100, reader.received().size()))
        .as("only the withheld message is repeated")
        .containsExactly("q1 publisher 51");
    assertThat(a.store().table().total().messages()).isZero();
  }

  @Test
  void stalledNodeCatchesUpWithoutCopyingTheSessions() {
    for (int i = 0; i < 500; i++) {
      new SimulatedDevice(cluster, "idle" + i, "none", 1).connect(a);
    }
    cluster.run(5000);

    long bytes =
        bytesOf(
            () -> {
              b.stall(true);
              publish(1);
              cluster.run(4000);
              b.stall(false);
              cluster.run(3000);
            });

    assertThat(reader.received()).hasSize(1);
    assertThat(bytes).isLessThan(5000);
  }

  @Test
  void earlierStartsOfANodeDoNotMakeMessagesLarger() {
    long usual = publish(50);

    SimulatedDevice visitor = new SimulatedDevice(cluster, "visitor", "none", 1);
    for (int i = 0; i < 100; i++) {
      c.kill();
      c.start();
      connect(visitor, c);
    }
    cluster.run(5000);

    assertThat(a.store().table().seen().size()).isGreaterThan(100);
    assertThat(publish(50)).isLessThan(usual * 5 / 4);
  }
}
