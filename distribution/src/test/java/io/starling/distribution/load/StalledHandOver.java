package io.starling.distribution.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.simulator.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import org.slf4j.event.Level;

/** The scenarios of {@link ReplacementTest} in which a stopping node's peer refuses its data. */
public final class StalledHandOver implements Callable<Void> {
  private final Path folder;
  private final boolean hasOnlyCopy;
  private Fleet fleet;
  private StoredItems items;

  /** Creates a run that keeps the nodes' data directories in a folder. */
  public StalledHandOver(Path folder, String scenario) {
    this.folder = folder;
    this.hasOnlyCopy = scenario.equals("only copy");
  }

  @Override
  public Void call() throws Exception {
    if (hasOnlyCopy) {
      onlyCopy();
    } else {
      fullPeer();
    }
    assertThat(items.missing(fleet.hosts.getFirst())).isEmpty();
    return null;
  }

  private void fullPeer() throws Exception {
    Host stopping = start(2, EnumSet.of(ItemKind.HISTORY, ItemKind.MQTT, ItemKind.TASK));
    Host restarted = fleet.hosts.getFirst();
    Host full = fleet.hosts.get(1);
    full.process().setDiskFull(true);
    Thread.sleep(Duration.ofSeconds(2));
    items.writeAt(stopping, Set.of(ItemKind.HISTORY));

    List<String> warnings = new ArrayList<>();
    Simulation.current().watchLog(Level.WARN, warnings::add);
    Duration begin = terminate(stopping);
    Thread.sleep(Duration.ofSeconds(5));
    restarted.kill();
    restarted.start();
    fleet.awaitReady(restarted);

    assertThat(stopping.isUp()).as("the hand-over is still running").isTrue();
    awaitExit(stopping, begin);
    assertThat(warnings)
        .filteredOn(line -> line.contains("makes no progress") || line.contains("keep this node"))
        .anyMatch(line -> line.contains("retrying"))
        .anyMatch(line -> line.contains("no progress for 60 s"))
        .allMatch(line -> line.matches(".*com.shop.orders.*full, busy or unreachable: node-1.*"));
    full.process().setDiskFull(false);
    fleet.awaitReady(fleet.add());
  }

  private void onlyCopy() throws Exception {
    Host stopping = start(1, EnumSet.of(ItemKind.HISTORY));
    Host other = fleet.hosts.getFirst();
    other.process().setDiskFull(true);
    Thread.sleep(Duration.ofSeconds(2));
    items.writeAt(stopping);

    awaitExit(stopping, terminate(stopping));
    other.process().setDiskFull(false);
    fleet.awaitReady(other);
    Host successor = fleet.start(Host.member(folder, 5, 0));
    Thread.sleep(Duration.ofMinutes(1));

    assertThat(fleet.cluster.isReady(successor)).isFalse();
    assertThat((List<?>) ((Map<?, ?>) fleet.call(other, "data.status")).get("nodes"))
        .map(it -> (Map<?, ?>) it)
        .anyMatch(it -> it.get("name").equals("node-9") && it.get("safe_to_stop").equals(false));
    assertThatThrownBy(() -> fleet.call(other, "cluster.forget", "node-9"))
        .hasMessageContaining("could lose data");
    fleet.start(stopping);
    fleet.awaitReady(successor);
    fleet.kill(stopping);
  }

  /** Starts some nodes, and returns a further one that hands its data over when it stops. */
  private Host start(int others, Set<ItemKind> kinds) throws Exception {
    fleet = new Fleet(folder, others, new Random());
    Host last = fleet.start(Host.member(folder, 9, 0).with("hand-over-on-stop: 10m"));
    fleet.awaitReady(last);
    items = new StoredItems(fleet.cluster, kinds);
    for (Host host : fleet.hosts) {
      items.writeAt(host);
    }
    return last;
  }

  private Duration terminate(Host host) {
    fleet.hosts.remove(host);
    host.terminate();
    return Simulation.current().elapsed();
  }

  private void awaitExit(Host host, Duration begin) throws InterruptedException {
    fleet.await(host + " exits", () -> !host.isUp());
    assertThat(Simulation.current().elapsed().minus(begin))
        .isBetween(Duration.ofMinutes(1), Duration.ofMinutes(2));
  }
}
