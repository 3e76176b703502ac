package io.starling.mqtt.persistent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.data.ClusterContact;
import io.starling.mqtt.packet.MessageProperties;
import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.topic.Topic;
import io.starling.wamp.message.Receivers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node with an empty disk accepts messages while it is cut off from its cluster. */
class EarlyMessagesTest {

  private final List<String> acknowledged = new ArrayList<>();
  private final List<Publication.Result> refusals = new ArrayList<>();
  private SimulatedCluster cluster;
  private SimulatedCluster.Node old;
  private SimulatedCluster.Node empty;
  private int published;

  private void start(long seed) {
    cluster =
        new SimulatedCluster(
            new Random(seed),
            2,
            Map.of("minReplicas", 1, "queueSize", 4096L, "realmSize", 32_768L));
    old = cluster.nodes().getFirst();
    empty = cluster.nodes().getLast();
    cluster.isolate(empty);
    empty.setContact(ClusterContact.POSSIBLE);
    cluster.run(20_000);
  }

  private SimulatedDevice subscriber(String name, SimulatedCluster.Node node) {
    SimulatedDevice device = new SimulatedDevice(cluster, name, "t/#", 1);
    read(device, node);
    return device;
  }

  private List<String> read(SimulatedDevice device, SimulatedCluster.Node node) {
    device.connect(node);
    cluster.run(60_000);
    device.sleep(true);
    cluster.run(1000);
    return device.received();
  }

  private void publish(int messages, Receivers receivers) {
    for (int i = 0; i < messages && empty.process() != null; i++) {
      String text = "message " + ++published;
      MqttMessage message =
          new MqttMessage(Topic.of("t/1"), 1, false, MessageProperties.NONE, text.getBytes(UTF_8));
      Publication publication =
          new Publication("realm", 0, published, message, receivers, 0, false, null);
      empty
          .process()
          .execute(store -> store.intake().publish(publication, result -> note(text, result)));
      cluster.run(5);
    }
  }

  private void note(String text, Publication.Result result) {
    if (result == Publication.Result.STORED) {
      acknowledged.add(text);
    } else {
      refusals.add(result);
    }
  }

  private void restart() {
    empty.kill();
    empty.start();
    cluster.run(20_000);
  }

  private void join() {
    cluster.isolate(null);
    empty.setContact(ClusterContact.SETTLED);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
  void powerCutsBeforeAndDuringTheJoinLoseNothing(int seed) {
    start(seed);
    SimulatedDevice device = subscriber("remote", old);
    publish(40, Receivers.ALL);
    empty.earlyDisk().losePowerAfter(seed);
    publish(10, Receivers.ALL);
    restart();
    join();
    cluster.run(100L * seed);
    restart();

    assertThat(acknowledged).hasSizeGreaterThanOrEqualTo(40);
    assertThat(read(device, old)).containsSubsequence(acknowledged);
    assertThat(empty.store().earlyMessages()).isZero();
  }

  @Test
  void aFullJournalRefusesMessagesAndDropsNone() {
    start(1);
    SimulatedDevice device = subscriber("remote", old);
    publish(400, Receivers.ALL);
    restart();
    publish(400, Receivers.ALL);
    join();

    assertThat(refusals).containsOnly(Publication.Result.NOT_JOINED);
    assertThat(read(device, old)).isNotEmpty().isEqualTo(acknowledged);
  }

  @Test
  void aFullDiskAcknowledgesNothingUntilThereIsRoom() {
    start(1);
    SimulatedDevice device = subscriber("remote", old);
    publish(1, Receivers.ALL);
    empty.earlyDisk().limit(empty.earlyDisk().used());
    publish(2, Receivers.ALL);
    empty.earlyDisk().limit(Long.MAX_VALUE);
    cluster.run(2000);
    publish(1, Receivers.ALL);
    join();

    assertThat(acknowledged).containsExactly("message 1", "message 4");
    assertThat(read(device, old)).containsSubsequence(acknowledged);
  }

  @Test
  void eachSessionGetsWhatItsReceiverListsAllowOnce() {
    start(1);
    SimulatedDevice moving = subscriber("moving", old);
    SimulatedDevice local = subscriber("local", empty);
    publish(1, Receivers.ALL);
    publish(1, new Receivers(null, null, null, null, Set.of("other"), null));
    subscriber("moving", empty);
    restart();
    join();
    cluster.run(10_000);

    assertThat(read(moving, old)).containsExactly("message 1");
    assertThat(read(local, old)).containsExactly("message 1");
  }

  @Test
  void theTrueFirstNodeDeliversNothingToLaterSubscribers() {
    start(1);
    publish(1, Receivers.ALL);
    restart();
    SimulatedDevice later = subscriber("later", empty);
    restart();
    join();
    cluster.run(20_000);

    assertThat(read(later, old)).isEmpty();
    assertThat(empty.store().earlyMessages()).isZero();
  }
}
