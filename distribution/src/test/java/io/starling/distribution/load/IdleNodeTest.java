package io.starling.distribution.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.simulator.InVirtualTime;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes with stored data, connected readers and no traffic write nothing to their disks. */
@FullTier
@InVirtualTime
class IdleNodeTest {
  private static final FileTime UNTOUCHED = FileTime.fromMillis(0);

  /** Enough to run the delayed tasks, and to save the positions that follow from the last write. */
  private static final Duration SETTLING = Duration.ofSeconds(70);

  @TempDir private Path folder;

  @Test
  void aSingleNodeWritesNothing() throws Exception {
    Cluster cluster = startAlone();
    StoredItems items =
        new StoredItems(cluster, EnumSet.complementOf(EnumSet.of(ItemKind.MQTT, ItemKind.SESSION)));
    new Readers(cluster, items, new Random(1)).addWorker(cluster.anyHost());
    items.writeAt(cluster.anyHost());
    Thread.sleep(SETTLING);

    assertThat(writtenDuring(Duration.ofMinutes(2))).isEmpty();
  }

  @Test
  @LongTier
  void aClusterWritesNothing() throws Exception {
    startCluster();

    assertThat(writtenDuring(Duration.ofSeconds(70))).isEmpty();
  }

  @Test
  @LongTier
  void hourlyWorkWritesNothing() throws Exception {
    startCluster();

    assertThat(writtenDuring(Duration.ofMinutes(65))).isEmpty();
  }

  @Test
  void anEventThatExpiredOnAnIdleNodeStaysExpiredAfterACrash() throws Exception {
    Cluster cluster = startAlone();
    Host host = cluster.anyHost();
    StoredItems items = new StoredItems(cluster, Set.of(ItemKind.HISTORY));
    cluster.change(
        "history.set",
        Deployment.REALM,
        Map.of("uri", Deployment.ORDERS, "durable", true, "time", "5m"));
    items.writeAt(host);
    Thread.sleep(Duration.ofMinutes(3));
    items.writeAt(host); // Keeps the segment with the first event on disk.
    Thread.sleep(Duration.ofSeconds(210));

    host.kill();
    host.start();

    assertThat(items.missing(host)).hasToString("{HISTORY={0}}");
  }

  private Cluster startAlone() throws IOException {
    Host host = new Host(folder, "single", 0, false).withOneLoop();
    host.start();
    return new Cluster(List.of(host), new Random(1));
  }

  private void startCluster() throws Exception {
    Site site = new Site(folder, 3, EnumSet.allOf(ItemKind.class), List.of(), new Random(1));
    for (Host host : site.hosts) {
      site.items.writeAt(host);
    }
    Thread.sleep(SETTLING);
  }

  /** A file that is created and deleted again shows as a change of its folder. */
  private List<Path> writtenDuring(Duration time) throws Exception {
    for (Path file : files()) {
      Files.setLastModifiedTime(file, UNTOUCHED);
    }
    Thread.sleep(time);
    List<Path> written = new ArrayList<>();
    for (Path file : files()) {
      if (!Files.getLastModifiedTime(file).equals(UNTOUCHED)) {
        written.add(folder.relativize(file));
      }
    }
    return written;
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.sorted().toList();
    }
  }
}
