package io.starling.distribution.backup;

import static io.starling.simulator.VirtualWait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.distribution.backup.BackupLoader.Choice;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import io.starling.node.host.NodeException;
import io.starling.node.testing.TestNode;
import io.starling.simulator.InVirtualTime;
import io.starling.store.disk.FileFolder;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole nodes meet a node into which a backup was loaded. */
@FullTier
@InVirtualTime
class RestoredNodeTest {

  private static final String REALMS =
      """
      transport: {io: nio}
      realms:
        - uri: shop
          security_enabled: false
          event_history: [{uri: com.orders, durable: true, size: 1MiB}]
      """;

  @TempDir private Path folder;
  private final Map<String, TestNode> running = new HashMap<>();
  private final Map<TestNode, WampClient> administrators = new HashMap<>();
  private String backupEvery = "0s";

  /** Leaves a and b running. Their backup has one of two events, and a user who is now deleted. */
  @BeforeEach
  void backUpAndKeepWorking() throws IOException {
    start("a");
    start("b", "a");
    administer("a", "user.add", "shop", Map.of("username", "mallory"));
    publish("a", "before");
    administer("a", "backup.create", Map.of("filename", "all", "events", true));
    publish("a", "after");
    administer("a", "user.delete", "shop", "mallory");
  }

  @AfterEach
  void stopAll() {
    List.copyOf(running.keySet()).forEach(this::stop);
  }

  @Test
  void aRestoredNodeDoesNotStartInALivingClusterAndRejoinsWhenEmptied() throws IOException {
    load("c");

    assertRefused("c", "a")
        .hasMessageContainingAll("c has data from a restored backup", "To keep", "To roll back");

    await().until(() -> alarms("a").contains("different generations"));
    empty("c");
    start("c", "a");
    assertHasNewestData("c");
    await().until(() -> !alarms("a").contains("node_refused"));
  }

  @Test
  void aMemberThatIsRestoredByForceAndStartsAloneHasAnAlarmAndHarmsNoOther() throws IOException {
    stop("a");
    load("a", Choice.FORCE, Choice.WITHOUT_EVENTS);
    stop("b");
    start("a");

    assertRefused("b", "a");

    await().until(() -> alarms("a").contains("different generations"));
    stop("a");
    start("b", "a");
    assertHasNewestData("b");
  }

  @Test
  void aRefusedLoadLeavesAMemberInItsCluster() throws IOException {
    stop("b");

    assertThatThrownBy(() -> load("b", Choice.FORCE))
        .hasMessageContaining("already contains events");

    start("b", "a");
    assertHasNewestData("b");
  }

  @Test
  void emptyNodesJoinARestoredClusterAndKeepASurvivorOut() throws IOException {
    stopAll();
    load("c");
    start("c");
    start("d", "c");
    assertThat(events("d")).contains("before").doesNotContain("after");
    stopAll();
    start("d");

    assertRefused("b", "d").hasMessageContaining("d has data from a restored backup");

    stop("d");
    start("b");
    assertHasNewestData("b");
  }

  @Test
  void emptyNodesThatStartBeforeTheRestoredOneJoinItWithTheirEvents() throws IOException {
    stopAll();
    load("c");
    start("d");
    start("e", "d");
    publish("e", "early");

    start("c", "d");

    await().untilAsserted(() -> assertThat(events("c")).contains("before", "early"));
    await().untilAsserted(() -> assertThat(users("e")).contains("mallory"));
  }

  @Test
  void aSecondRestoreOfTheSameBackupIsAnotherGeneration() throws IOException {
    stopAll();
    load("c");
    start("c");
    load("d");

    assertRefused("d", "c").hasMessageContaining("d has data from a restored backup");
  }

  @Test
  void anEmptyNodeThatReachesTwoGenerationsDoesNotConnectThem() throws IOException {
    load("c");
    start("c");

    assertRefused("d", "a", "c");

    assertHasNewestData("a");
    assertThat(events("c")).doesNotContain("after");
  }

  @Test
  void aRestoredCopyRotatesOnlyItsOwnScheduledBackups() throws IOException {
    stopAll();
    backupEvery = "1m";
    load("c");
    start("c");
    await().until(() -> scheduledBackups().size() == 1);
    stop("c");
    Set<String> ofOriginal = scheduledBackups();

    load("d");
    start("d");

    await().until(() -> scheduledBackups().size() == 2);
    assertThat(scheduledBackups()).containsAll(ofOriginal);
  }

  @Test
  void aDrillHasTheDataButNoPeersOrScheduledBackups() throws IOException, InterruptedException {
    backupEvery = "1m";
    load("c", Choice.DRILL);

    start("c", "a");
    Thread.sleep(Duration.ofMinutes(1));

    assertThat(events("c")).contains("before").doesNotContain("after");
    assertThat(alarms("c")).contains("restore_drill");
    assertThat(alarms("a")).doesNotContain("node_refused");
    assertThat(scheduledBackups()).isEmpty();
    stopAll();
    assertThatThrownBy(() -> load("c", Choice.FORCE)).hasMessageContaining("contains a drill");
    assertThatThrownBy(() -> load("a", Choice.FORCE, Choice.DRILL))
        .hasMessageContaining("is not empty");
  }

  private Set<String> scheduledBackups() throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve("backups"))) {
      return files
          .map(Path::toString)
          .filter(it -> it.endsWith(".backup"))
          .collect(Collectors.toSet());
    }
  }

  private void start(String name, String... joined) throws IOException {
    running.put(
        name,
        TestNode.start(
            Files.createDirectories(folder.resolve(name)),
            REALMS,
            "node.name=" + name,
            "store.backups=" + folder.resolve("backups"),
            "store.backup-schedule.every=" + backupEvery,
            "store.backup-schedule.keep=1",
            "cluster.name=test",
            "cluster.secret=0123456789abcdef",
            "cluster.join=" + Stream.of(joined).map(it -> '"' + address(it) + '"').toList(),
            "listeners.cluster.bind=" + address(name)));
  }

  /** The network is simulated, so the ports can be fixed. */
  private static String address(String name) {
    return "127.0.0.1:" + (2000 + name.charAt(0));
  }

  private void stop(String name) {
    running.remove(name).close();
  }

  private void empty(String name) {
    FileFolder.delete(folder.resolve(name));
  }

  private void load(String name, Choice... choices) throws IOException {
    List<String> settings = List.of("node.data-dir=" + folder.resolve(name).resolve("data"));
    var node = Configurations.load(ConfigurationSources.none().withSettings(settings));
    new BackupLoader(folder.resolve("backups/all"), node.configuration(), _ -> {}, _ -> {})
        .load(null, Set.of(choices));
  }

  private AbstractThrowableAssert<?, ?> assertRefused(String name, String... joined) {
    return assertThatThrownBy(() -> start(name, joined))
        .isInstanceOf(NodeException.class)
        .hasMessageContaining("different generations");
  }

  private void assertHasNewestData(String name) {
    assertThat(events(name)).contains("before", "after");
    assertThat(users(name)).doesNotContain("mallory");
  }

  private void publish(String name, String event) {
    client(name).publish(PublishRequest.to("com.orders").withArgs(event).withAcknowledge()).join();
  }

  private WampClient client(String name) {
    return running.get(name).join("shop", Authentication.anonymous());
  }

  private String events(String name) {
    return administer(name, "history.read", "shop", "com.orders");
  }

  private String users(String name) {
    return administer(name, "user.list", "shop");
  }

  private String alarms(String name) {
    return administer(name, "alarm.list");
  }

  private String administer(String name, String procedure, Object... args) {
    WampClient root = administrators.computeIfAbsent(running.get(name), TestNode::administrator);
    return root.call("starling." + procedure, args).join().args().toString();
  }
}
