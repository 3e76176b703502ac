package io.starling.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.MissingCopies;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ZoneSpreadTest {

  @TempDir Path folder;
  private final List<CopiedNode> cluster = new CopyOnWriteArrayList<>();
  private final AtomicLong ids = new AtomicLong();

  @AfterEach
  void stop() {
    cluster.forEach(CopiedNode::close);
  }

  private void start(int copies, String... zones) {
    Uri topic = Uri.of("com.shop.sold");
    HistorySettings settings =
        new HistorySettings(
            MatchPolicy.EXACT, topic, 0, 0, Duration.ZERO, true, copies, MissingCopies.ACCEPT);
    Stream.of(zones).forEach(zone -> new CopiedNode(cluster, folder, settings).inZone(zone));
  }

  /**
   * Publishes an event, and returns the zones of the nodes that have it when it is acknowledged.
   */
  private List<String> publish() {
    long id = ids.incrementAndGet();
    cluster.getFirst().publish(id, id);
    assertThat(cluster.getFirst().published()).isEmpty();
    List<String> zones =
        cluster.stream().filter(node -> node.ids().contains(id)).map(CopiedNode::zone).toList();
    assertThat(zones).as("replicas of event %d", id).hasSizeGreaterThan(1);
    return zones;
  }

  private void awaitReplicasIn(String... zones) {
    await().atMost(Duration.ofMinutes(1)).until(this::publish, List.of(zones)::equals);
  }

  @Test
  void threeReplicasCoverThreeZones() {
    start(3, "a", "a", "b", "b", "c");

    awaitReplicasIn("a", "b", "c");
  }

  @Test
  void replicasStayInTheZoneOnlyWhileNoOtherZoneIsReachable() {
    start(2, "a", "a", "b");
    awaitReplicasIn("a", "b");

    cluster.getLast().leave();
    awaitReplicasIn("a", "a");
    cluster.getLast().comeBack();

    awaitReplicasIn("a", "b");
    assertThat(cluster.getLast().ids()).contains(ids.get() - 1);
  }
}
