package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.ORDERS;
import static io.starling.distribution.load.Deployment.REALM;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.simulator.InVirtualTime;
import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Work that has one owner in the cluster moves away from a node whose disk has no room. */
@FullTier
@InVirtualTime
class OneFullDiskTest extends AlarmScenarios {
  private static final long RESERVE = 256 << 20;
  private static final int CONSUMERS = 9;

  @Test
  void everyNodeStartsTasksWhicheverDiskIsFull() throws Exception {
    start(3);
    items = new StoredItems(fleet.cluster, Set.of(ItemKind.TASK));
    items.writeAt(fleet.hosts.getFirst());

    for (int turn = 0; turn < 4; turn++) {
      Host full = fleet.hosts.get(turn % 3);
      setFreeBytes(full, RESERVE / 2);
      for (Host host : fleet.hosts) {
        items.writeAt(host);
      }
      setFreeBytes(full, 2 * RESERVE);
    }

    assertThat(items.missing(fleet.hosts.getFirst())).isEmpty();
  }

  @Test
  void aFullNodeOwnsConsumersOnlyIfAllNodesAreFull() throws Exception {
    Host full = start(3);
    createRealm();
    change("history.set", Map.of("uri", ORDERS, "durable", true));
    for (int i = 0; i < CONSUMERS; i++) {
      change("consumer.create", Map.of("name", "c" + i, "topic", ORDERS, "procedure", "com.bill"));
    }
    assertThat(owners()).hasSize(3);

    setFreeBytes(full, RESERVE - 1);
    assertThat(owners()).hasSize(2).doesNotContain(full.toString());

    setFreeBytes(full, RESERVE + 1);
    Host restarted = fleet.hosts.getFirst();
    restart(restarted);
    fleet.awaitReady(restarted);
    Thread.sleep(Duration.ofSeconds(3));
    assertThat(owners()).as("at the threshold").hasSize(2).doesNotContain(full.toString());

    for (Host host : fleet.hosts) {
      setFreeBytes(host, RESERVE - 1);
    }
    assertThat(owners()).hasSize(3);

    setFreeBytes(full, 2 * RESERVE);
    assertThat(owners()).containsExactly(full.toString());
  }

  private static void setFreeBytes(Host host, long bytes) throws InterruptedException {
    host.process().setFreeBytes(bytes);
    Thread.sleep(Duration.ofSeconds(3));
  }

  /** Returns the nodes that own consumers, and asserts that all nodes agree on each owner. */
  private Set<Object> owners() {
    List<List<Object>> views = fleet.hosts.stream().map(this::ownersSeenBy).distinct().toList();
    assertThat(views).hasSize(1);
    return Set.copyOf(views.getFirst());
  }

  private List<Object> ownersSeenBy(Host host) {
    return ((List<?>) fleet.call(host, "consumer.list", REALM))
        .stream().<Object>map(row -> ((Map<?, ?>) row).get("node")).toList();
  }
}
