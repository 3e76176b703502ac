package io.starling.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.starling.cli.testing.CommandRun;
import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.distribution.cli.AllCommands;
import io.starling.events.testing.EventNode;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Payload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
@FullTier
class EventBackupTest {

  private static final String ORDERS = "com.shop.orders";
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir private Path folder;

  private EventNode node(String name, String more) throws IOException {
    return new EventNode(folder, name, more).with(AllCommands.SET);
  }

  private static List<Object> work(EventNode node) {
    List<Object> orders = new CopyOnWriteArrayList<>();
    node.client()
        .register(
            "com.bill",
            call -> {
              orders.add(call.args().getFirst());
              return Payload.EMPTY;
            })
        .join();
    return orders;
  }

  private static CommandRun load(Path file, EventNode into, String... more) {
    String command = "backup load " + file + " --config " + into.configuration;
    return CommandRun.of(
        AllCommands.SET, String.join(" ", command, String.join(" ", more)).strip().split(" ", -1));
  }

  @Test
  void aClustersEventsAndPositionsAreRestoredIntoAnEmptyCluster() throws IOException {
    Path file = folder.resolve("a/backups/all");
    try (EventNode a = node("a", "").start();
        EventNode b = node("b", "").start(a)) {
      a.done("consumer create shop billing " + ORDERS + " com.bill");
      List<Object> billed = work(a);
      a.publish(ORDERS, "billed");
      await().atMost(PATIENCE).until(() -> billed.contains("billed"));
      a.done("consumer pause shop billing");
      b.publish(ORDERS, "open");
      b.publish("com.single", "only on b");
      a.publish(PublishRequest.to("com.price").withArgs("retained").withRetain());
      await().atMost(PATIENCE).until(() -> a.done("consumer get shop billing").contains("paused"));

      assertThat(a.done("backup create plain --no-events")).doesNotContain("durable events");
      assertThat(a.done("backup create all"))
          .containsPattern("durable events +3")
          .containsPattern("retained events +1");
    }

    try (EventNode c = node("c", "");
        EventNode d = node("d", "")) {
      assertThat(load(file, c).out()).contains("3 durable events");
      d.start(c.start());

      assertThat(d.read(ORDERS)).containsExactly("billed", "open");
      assertThat(d.read("com.single")).containsExactly("only on b");
      assertThat(c.client().call("starling.topic.get", "com.price").join().value())
          .asString()
          .contains("retained");
      List<Object> billed = work(c);
      c.done("consumer resume shop billing");
      c.publish(ORDERS, "new");
      await().atMost(PATIENCE).until(() -> billed.contains("new"));
      assertThat(billed).containsExactly("open", "new");
      await().atMost(PATIENCE).ignoreExceptions().until(() -> d.files("events").contains("billed"));
    }
  }

  @Test
  void anEncryptedBackupHidesEventsAndADamagedOneWritesNothing() throws IOException {
    Path keys =
        Files.writeString(folder.resolve("keys"), Base64.getEncoder().encodeToString(new byte[32]));
    String encrypted = "store: {keys: {file: \"" + keys + "\"}}\n";
    Path file = folder.resolve("a/backups/all");
    try (EventNode a = node("a", encrypted).start();
        EventNode b = node("b", encrypted)) {
      long erased = a.publish(ORDERS, "erased");
      a.publish(ORDERS, "confidential");
      a.done("history erase shop --publication " + erased);
      a.done("backup create all");
      a.stop();
      byte[] bytes = Files.readAllBytes(file);
      Path cut = Files.write(folder.resolve("cut"), Arrays.copyOf(bytes, bytes.length - 9));

      assertThat(new String(bytes, ISO_8859_1)).doesNotContain("confidential");
      assertThat(load(file, a, "--force").err()).contains("already contains events");
      assertThat(load(cut, b).err()).contains("is truncated");
      assertThat(b.data).doesNotExist();
      assertThat(load(file, b).code()).isEqualTo(ExitCode.DONE);
      assertThat(b.start().read(ORDERS)).containsExactly("confidential");
      assertThat(b.files("events")).doesNotContain("confidential");
      assertThat(load(file, a, "--force", "--without-events").code()).isEqualTo(ExitCode.DONE);
      assertThat(a.start().read(ORDERS)).containsExactly("confidential");
    }
  }

  @Test
  void aBackupIsIncompleteOnlyIfAllHoldersOfSomeEventsMayBeDown() throws IOException {
    try (EventNode a = node("a", "").start();
        EventNode b = node("b", "").start(a);
        EventNode c = node("c", "")) {
      b.publish(ORDERS, "on both");
      b.publish("com.single", "only on b");
      b.stop();

      CommandRun created = a.run("backup create partial");
      CommandRun status = a.run("backup status partial");
      CommandRun loaded = load(folder.resolve("a/backups/partial"), c);

      assertThat(created.code()).isEqualTo(ExitCode.FAILED);
      assertThat(created.err())
          .contains("is incomplete", "com.single", "--no-events")
          .doesNotContain("com.shop");
      assertThat(a.done("backup create store --no-events")).contains("store");
      assertThat(status.code()).isEqualTo(ExitCode.FAILED);
      assertThat(status.out()).contains("incomplete", "com.single");
      assertThat(loaded.err()).contains("the backup is incomplete");
      assertThat(loaded.out()).contains("1 durable events");

      a.done("history delete shop com.single --force");
      await()
          .atMost(PATIENCE)
          .untilAsserted(
              () ->
                  assertThat(a.done("backup create --events"))
                      .containsPattern("durable events +1"));
    }
  }

  @Test
  void aBackupStopsBeforeItTakesTheReserveOfTheDataDisk() throws IOException {
    assumeTrue(folder.toFile().getUsableSpace() < 1L << 40, "the disk exceeds every reserve");
    try (EventNode a = node("a", "").start()) {
      a.publish(ORDERS, "stored");
    }
    String fullDisk = "events: {space-left: 1024GiB}\n";
    try (EventNode a = node("a", fullDisk).start()) {
      a.done("backup create small");
      Files.delete(folder.resolve("a/backups/small"));
    }
    try (EventNode a = node("a", "").start()) {
      a.publish(ORDERS, "x".repeat(600_000));
      a.publish(ORDERS, "y".repeat(600_000));
    }
    try (EventNode a = node("a", fullDisk).start()) {
      CommandRun created = a.run("backup create all");

      assertThat(created.code()).isEqualTo(ExitCode.FAILED);
      assertThat(created.err()).contains("--no-events", "store.backups");
      assertThat(folder.resolve("a/backups")).isEmptyDirectory();
      a.done("backup create store --no-events");
    }
  }

  @Test
  void aScheduledBackupHasTheEventsOfTheWholeCluster() throws IOException {
    Path backups = Files.createDirectory(folder.resolve("scheduled"));
    String schedule = "store: {backups: \"" + backups + "\", backup-schedule: {every: 744h}}\n";
    try (EventNode a = node("a", "").start();
        EventNode b = node("b", schedule);
        EventNode c = node("c", "")) {
      a.publish("com.single", "only on a");
      b.start(a);

      String[] complete =
          await()
              .atMost(PATIENCE)
              .until(
                  () -> backups.toFile().list((_, name) -> name.endsWith(".backup")),
                  names -> names.length > 0);

      assertThat(b.done("backup status " + complete[0])).contains("whole");
      assertThat(load(backups.resolve(complete[0]), c).out()).contains("1 durable events");
    }
  }

  @Test
  void tasksAndTheirKeysAreRestoredOrKept() throws IOException {
    Path file = folder.resolve("a/backups/all");
    Path policy =
        Files.writeString(
            folder.resolve("policy.yaml"), "name: bill\nuri: com.bill\ndurable: true");
    CallRequest start =
        CallRequest.to("starling.task.start")
            .withArgs("com.bill", List.of("saved"))
            .withKwargs(Map.of("key", "k"));
    try (EventNode a = node("a", "").start();
        EventNode b = node("b", "")) {
      a.done("policy load shop " + policy);
      a.client().call(start).join();
      a.done("backup create all");
      a.stop();

      assertThat(load(file, b).out()).contains("the tasks of shop");
      assertThat(load(file, a, "--force", "--without-events").code()).isEqualTo(ExitCode.DONE);
      for (EventNode node : List.of(a.start(), b.start())) {
        assertThat(node.client().call(start).join().value()).asString().contains("created=false");
        List<Object> billed = work(node);
        await().atMost(PATIENCE).until(() -> billed.equals(List.of("saved")));
      }
    }
  }
}
