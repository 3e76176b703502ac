package io.starling.mqtt.persistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.mqtt.persistent.SimulatedCluster.Node;
import io.starling.mqtt.persistent.state.SessionTable;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** A cluster of eight nodes, of which three hold each message. */
abstract class EightNodes {

  static final int MESSAGES = 40;

  /** Is far below the time after which a node sends its changes unasked. */
  static final long PROMPT_MILLIS = 1500;

  SimulatedCluster cluster;
  SimulatedDevice reader;
  SimulatedDevice publisher;
  Node source;

  void start(Map<String, Object> settings) {
    cluster = new SimulatedCluster(new Random(1), 8, settings);
    cluster.runUntilStable();
    source = cluster.nodes().getFirst();
    reader = connected("reader", "t/#", cluster.nodes().getLast());
    publisher = connected("publisher", "none", source);
    reader.sleep(true);
    cluster.run(40_000);
  }

  /** Starts a cluster in which the offline reader has messages, and all nodes know that. */
  void startWithBacklog() {
    start(Map.of());
    publish(publisher, MESSAGES, 0);
    cluster.run(20_000);
  }

  SimulatedDevice connected(String clientId, String filter, Node node) {
    SimulatedDevice device = new SimulatedDevice(cluster, clientId, filter, 1);
    device.connect(node);
    cluster.run(PROMPT_MILLIS);
    return device;
  }

  void publish(SimulatedDevice device, int count, int padding) {
    for (int i = 0; i < count; i++) {
      device.publish("t/1", 1, padding);
      do {
        cluster.run(10);
      } while (!device.isIdle() && device.isOnline());
    }
  }

  static long heldBytes(Node node) {
    SessionTable table = node.store().table();
    return table.total().bytes() - table.absentBytes();
  }

  List<Node> holders() {
    return cluster.nodes().stream()
        .filter(it -> it.process() != null && heldBytes(it) > 0)
        .toList();
  }

  List<Node> others() {
    return cluster.nodes().stream()
        .filter(it -> it.process() != null && heldBytes(it) == 0)
        .toList();
  }

  void assertReaderGetsAllOn(Node node) {
    reader.connect(node);
    cluster.run(8000);
    assertThat(reader.received()).isNotEmpty().isEqualTo(publisher.acknowledged());
    assertThat(cluster.losses()).isEmpty();
  }
}
