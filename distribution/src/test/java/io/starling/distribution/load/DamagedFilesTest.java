package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.simulator.InVirtualTime;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a starting node cuts off its damaged files is reported, unless another node has it. */
@FullTier
@InVirtualTime
class DamagedFilesTest extends AlarmScenarios {
  private static final String HISTORY = "history " + ORDERS;
  private static final String[] ALL_SUBJECTS = {
    HISTORY, "retained events", "task queue", "store changes"
  };

  @Test
  void aSingleNodeReportsEveryKindOnceAlthoughItCrashesAgain() throws Exception {
    Host host = startWithData(1);
    damage(host);
    host.start();
    host.kill();
    startAll();

    List<String> losses = losses();
    assertThat(damagedSubjects()).contains(ALL_SUBJECTS);
    assertThat(losses).contains(HISTORY + ": 1 damaged");
    fleet.awaitAlarm("durable_data_lost history .*check the disk.*");

    host.stop();
    startAll();
    assertThat(losses()).hasSameElementsAs(losses);
  }

  @Test
  void theEventsBeforeTheDamageStillCountAsStoredBytes() throws Exception {
    Host host = startWithData(1);
    long before = storedBytes();
    items.writeAt(host);
    damage(host);

    startAll();

    assertThat(storedBytes()).isGreaterThanOrEqualTo(before).isLessThan(2 * before);
  }

  @Test
  void aTornWriteIsNoLoss() throws Exception {
    Host host = startWithData(1);
    host.kill();
    for (Path file : segments(host.data())) {
      Files.write(file, new byte[] {0, 0, 1, 0, 7}, StandardOpenOption.APPEND);
    }
    startAll();

    assertThat(losses()).isEmpty();
  }

  @Test
  void aReplicaPreventsTheLossEvenIfItsNodeReturnsLater() throws Exception {
    startWithData(2).kill();
    Host host = fleet.hosts.getFirst();
    damage(host);
    host.start();
    Thread.sleep(Duration.ofSeconds(20));
    startAll();

    assertThat(losses()).isEmpty();
    assertThat(items.missing(host)).isEmpty();
  }

  @Test
  void damageToAllReplicasIsALoss() throws Exception {
    startWithData(2);
    for (Host host : fleet.hosts) {
      damage(host);
    }
    startAll();

    assertThat(damagedSubjects()).contains(ALL_SUBJECTS);
  }

  @Test
  void aConsumerBlamesTheDamageAndNotTheLimits() throws Exception {
    Host host = startWithData(1);
    change(
        "consumer.create",
        Map.of("name", "billing", "topic", ORDERS, "procedure", Deployment.PROCEDURE));
    join(host).register(Deployment.PROCEDURE, _ -> new CompletableFuture<>()).join();
    items.writeAt(host);
    items.writeAt(host);
    Thread.sleep(Duration.ofSeconds(10));
    host.stop();
    flipBits(host.data().resolve("events"));
    host.start();
    join(host).register(Deployment.PROCEDURE, _ -> "done").join();

    fleet.awaitAlarm("durable_data_lost consumer .*");
    assertThat(losses()).contains("consumer billing: 1 damaged");
  }

  private Host startWithData(int nodes) throws Exception {
    Host last = start(nodes, "store.on-damage=cut-off");
    store();
    items.writeAt(fleet.hosts.getFirst());
    Thread.sleep(Duration.ofSeconds(3));
    return last;
  }

  private void startAll() throws InterruptedException {
    fleet.cluster.startAll();
    Thread.sleep(Duration.ofSeconds(15));
  }

  private static void damage(Host host) throws IOException {
    host.kill();
    flipBits(host.data());
  }

  /** Damages the last record of each log. */
  private static void flipBits(Path folder) throws IOException {
    for (Path file : segments(folder)) {
      byte[] bytes = Files.readAllBytes(file);
      bytes[bytes.length - 1] ^= 1;
      Files.write(file, bytes);
    }
  }

  private static List<Path> segments(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(file -> file.getFileName().toString().matches("log-\\w+")).toList();
    }
  }

  private long storedBytes() {
    return (Long) fleet.cluster.get("history.get", Deployment.REALM, ORDERS).get("stored_bytes");
  }

  private List<String> damagedSubjects() {
    return losses().stream()
        .filter(loss -> loss.endsWith(" damaged"))
        .map(loss -> loss.split(":", 2)[0])
        .toList();
  }

  private List<String> losses() {
    return ((List<?>) fleet.cluster.get("node.status").get("lost"))
        .stream()
            .map(loss -> (Map<?, ?>) loss)
            .map(it -> it.get("subject") + ": " + it.get("messages") + " " + it.get("cause"))
            .toList();
  }
}
