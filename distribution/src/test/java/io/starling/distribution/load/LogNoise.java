package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.REALM;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.PublishRequest;
import io.starling.simulator.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import org.slf4j.event.Level;

/** The scenarios of {@link LogNoiseTest}. */
public final class LogNoise implements Callable<Void> {

  private static final int HISTORIES = Integer.getInteger("histories", 50);
  private static final int LINES_MAX = 75;
  private static final Duration RESTART = Duration.ofSeconds(20);

  private final Path folder;
  private final String scenario;
  private final List<String> lines = new ArrayList<>();
  private Fleet fleet;
  private StoredItems items;
  private Readers readers;

  /** Creates a run that keeps the nodes' data directories in a folder. */
  public LogNoise(Path folder, String scenario) {
    this.folder = folder;
    this.scenario = scenario;
  }

  @Override
  public Void call() throws Exception {
    fleet = new Fleet(folder, 1, new Random());
    items = new StoredItems(fleet.cluster, EnumSet.allOf(ItemKind.class));
    readers = new Readers(fleet.cluster, items, new Random());
    readers.addWorker(fleet.hosts.getFirst());
    items.writeAt(fleet.hosts.getFirst());
    Simulation.current().watchLog(Level.WARN, lines::add);
    switch (scenario) {
      case "restart" -> restart();
      case "replacement" -> replacement();
      case "full disk" -> fullDisk();
      default -> throw new IllegalArgumentException(scenario);
    }
    return null;
  }

  private void grow() throws Exception {
    Host added = fleet.add();
    fleet.awaitReady(added);
    readers.addWorker(added);
    items.writeAt(added);
  }

  private void stop(Host host) throws Exception {
    fleet.awaitSafeToStop(host);
    Simulation.current().log("stop " + host);
    fleet.hosts.remove(host);
    host.stop();
  }

  private void restart() throws Exception {
    grow();
    grow();
    for (Host host : List.copyOf(fleet.hosts)) {
      stop(host);
      items.writeAt(fleet.hosts.getFirst());
      Thread.sleep(RESTART);
      fleet.awaitReady(fleet.start(host));
    }
    fleet.awaitNoAlarm(".*");

    assertThat(lines).isEmpty();
    assertThat((List<?>) fleet.call(fleet.hosts.getFirst(), "why.dropped")).isEmpty();

    fleet.kill(fleet.hosts.getLast());
    Thread.sleep(Duration.ofSeconds(15));
    assertThat(lines).as("a crash is not planned").anyMatch(line -> line.contains("node_down"));
  }

  private void replacement() throws Exception {
    fleet.cluster.change("user.update", "starling.master", "root", Map.of("meta", Map.of("a", 1)));
    grow();
    grow();
    Host old = fleet.hosts.removeFirst();
    fleet.call(old, "cluster.leave");
    Thread.sleep(RESTART); // An administrator's open call can delay the exit.
    old.stop();
    Thread.sleep(RESTART);
    fleet.awaitNoAlarm(".*");

    assertThat(lines).isEmpty();
  }

  private void fullDisk() throws Exception {
    grow();
    Host full = fleet.hosts.getFirst();
    for (int i = 0; i < HISTORIES; i++) {
      fleet.call(full, "history.set", REALM, Map.of("uri", "com.h" + i, "durable", true));
    }
    publishEverywhere(HISTORIES / 2);
    Simulation.current().watchLog(Level.INFO, lines::add);

    full.process().setDiskFull(true);
    publishEverywhere(HISTORIES);
    Thread.sleep(Duration.ofSeconds(70));
    full.process().setDiskFull(false);
    fleet.awaitNoAlarm(".*");
    Thread.sleep(Duration.ofSeconds(35)); // The alarms clear.

    assertThat(lines)
        .anyMatch(line -> line.matches(".*WARN.*disk_full.*"))
        .hasSizeLessThan(LINES_MAX);
  }

  /** Does not wait for acknowledgements, which a full disk withholds. */
  private void publishEverywhere(int histories) throws InterruptedException {
    for (Host host : fleet.hosts) {
      try (Visit at = new Visit(fleet.cluster, host)) {
        for (int i = 0; i < histories; i++) {
          at.app.publish(
              PublishRequest.to("com.h" + i).withArgs("x".repeat(5_000)).withAcknowledge());
        }
        Thread.sleep(Duration.ofSeconds(1));
      }
    }
  }
}
