package io.starling.distribution.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.distribution.cli.AllCommands;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import io.starling.node.testing.Commands;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An edit of a history that would discard events needs force, even if it is in the node's file. */
@Timeout(180)
@FullTier
class DiscardingEditsTest {

  private static final String TOPIC = "com.shop.sold";
  private static final String ALARM = "history_change_held";
  private static final String UNLIMITED = history("");

  /** When the node reads its edited file. */
  enum Moment {
    RELOAD,
    START
  }

  @TempDir private Path directory;
  private TestNode node;
  private WampClient root;
  private WampClient client;
  private String realms;

  @AfterEach
  void stop() {
    node.close();
  }

  @ParameterizedTest
  @EnumSource
  void aRemovedHistoryStoresEventsUntilItIsDeletedByForce(Moment moment) throws IOException {
    start(UNLIMITED);
    publish(3);

    edit(moment, "");
    publish(10);
    edit(moment, "");

    assertThat(stored().get("stored_events")).isEqualTo(13L);
    awaitAlarm("13 events", "starling history delete shop com.shop.sold --match=exact --force");
    force("history.delete", "shop", TOPIC);
    awaitNoAlarm();

    admin("history.set", "shop", Map.of("uri", TOPIC, "durable", true));
    edit(moment, "");
    assertThat(stored().get("durable")).as("a new history of that name").isEqualTo(true);
  }

  @ParameterizedTest
  @EnumSource
  void aLimitBelowUnreadEventsWaitsForForce(Moment moment) throws IOException {
    start(UNLIMITED);
    addConsumer();
    publish(30);

    edit(moment, history("events: 5, copies: 3"));

    assertThat(stored().get("stored_events")).isEqualTo(30L);
    assertThat(stored().get("copies")).as("the rest of the edit").isEqualTo(3L);
    awaitAlarm("25 unread events of consumer billing", "history set shop", "--events=5", "--force");
    force("history.set", "shop", Map.of("uri", TOPIC, "events", 5));
    assertThat(stored().get("events")).isEqualTo(5L);
    awaitNoAlarm();
  }

  @ParameterizedTest
  @EnumSource
  void editsThatDiscardNothingUnreadApplyAtOnce(Moment moment) throws IOException {
    start(UNLIMITED + ", {uri: com.empty, durable: true}, {uri: com.memory}");
    publish(20);
    addConsumer();
    publish(5);

    edit(moment, history("events: 5, size: 1MiB, time: 1h"));

    assertThat((List<?>) admin("history.list", "shop")).hasSize(1);
    assertThat(stored().get("events")).isEqualTo(5L);
    assertThat(node.node().reload()).doesNotContainKey("rejected");
  }

  @Test
  void aReloadReportsAHeldEditUntilTheFileIsRevertedOrTheEventsAreRead() throws IOException {
    start(UNLIMITED);
    addConsumer();
    publish(3);

    assertThat(reload("{uri: com.shop.sold}").toString()).contains("3 events", "--durable=false");
    assertThat(reload(UNLIMITED)).doesNotContainKey("rejected");
    assertThat(reload(history("events: 1"))).containsKey("rejected");
    force("consumer.seek", "shop", "billing", "now");

    assertThat(node.node().reload()).doesNotContainKey("rejected");
    assertThat(stored().get("events")).isEqualTo(1L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "{uri: com.shop.sold}", "{uri: com.shop.sold, durable: true, events: 1}"})
  void theCommandInTheAlarmAppliesTheEdit(String histories) throws IOException {
    start(history("full: refuse"));
    addConsumer();
    publish(3);
    reload(histories);
    awaitAlarm("--force");
    String command = admin("alarm.list").toString().replaceAll(".*run 'starling (.*?)'.*", "$1");

    assertThat(Commands.on(AllCommands.SET, node, directory, command.split(" ", -1)))
        .startsWith("0 ");

    awaitNoAlarm();
    assertThat(admin("history.list", "shop").toString()).doesNotContain("refuse");
  }

  @Test
  void aLowerSizeOrTimeNeedsForceUnlessTheHistoryWaitsForItsReaders() throws IOException {
    start(UNLIMITED);
    addConsumer();
    publish(30);
    long published = System.currentTimeMillis();
    await().until(() -> System.currentTimeMillis() > published + 1_100);

    assertThatThrownBy(() -> set("size", "1KiB")).hasMessageContaining("unread events of consumer");
    assertThatThrownBy(() -> set("time", "1s")).hasMessageContaining("30 unread events");
    set("full", "refuse");
    set("events", 5);
    assertThatThrownBy(() -> set("full", "drop_oldest")).hasMessageContaining("25 unread events");
  }

  @Test
  void theLimitAppliesToTheEventsOfEachNodeWhetherItIsUpOrDown() throws IOException {
    start(UNLIMITED, TestNode.clustered("a"));
    Path folder = Files.createDirectory(directory.resolve("b"));
    try (TestNode other = TestNode.start(folder, realms, TestNode.joining("b", node))) {
      addConsumer();
      publish(4);
      client = other.join("shop", Authentication.anonymous());
      publish(6);

      set("events", 7);
      assertThatThrownBy(() -> set("events", 5)).hasMessageContaining("1 unread event of");
    }
    await().atMost(Duration.ofMinutes(1)).ignoreExceptions().until(() -> set("events", 6) != null);
    assertThatThrownBy(() -> set("events", 5)).hasMessageContaining("1 unread event of");
  }

  private static String history(String limits) {
    return "{uri: com.shop.sold, durable: true, " + limits + "}";
  }

  private static String realmsWith(String histories) {
    return "realms: [{uri: shop, security_enabled: false, event_history: [" + histories + "]}]\n";
  }

  private void start(String histories, String... settings) throws IOException {
    realms = realmsWith(histories);
    node = TestNode.start(directory, realms, settings);
    node.node().reloadFrom(() -> Configurations.load(ConfigurationSources.none().withFile(file())));
    root = node.administrator();
    client = node.join("shop", Authentication.anonymous());
  }

  private Path file() {
    return directory.resolve("starling.yaml");
  }

  private void edit(Moment moment, String histories) throws IOException {
    if (moment == Moment.RELOAD) {
      reload(histories);
    } else {
      stop();
      start(histories);
    }
  }

  private Map<String, Object> reload(String histories) throws IOException {
    Files.writeString(file(), Files.readString(file()).replace(realms, realmsWith(histories)));
    realms = realmsWith(histories);
    return node.node().reload();
  }

  private void addConsumer() {
    admin(
        "consumer.create",
        "shop",
        Map.of("name", "billing", "topic", TOPIC, "procedure", "com.bill", "start", "now"));
  }

  private void publish(int events) {
    for (int i = 0; i < events; i++) {
      client.publish(PublishRequest.to(TOPIC).withArgs(i).withAcknowledge()).join();
    }
  }

  private Map<?, ?> stored() {
    return (Map<?, ?>) admin("history.get", "shop", TOPIC);
  }

  private Object set(String key, Object value) {
    return admin("history.set", "shop", Map.of("uri", TOPIC, key, value));
  }

  private Object admin(String procedure, Object... args) {
    return root.call("starling." + procedure, args).join().value();
  }

  private void force(String procedure, Object... args) {
    root.call(
            CallRequest.to("starling." + procedure)
                .withArgs(args)
                .withKwargs(Map.of("force", true)))
        .join();
  }

  private void awaitAlarm(String... parts) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () -> assertThat(admin("alarm.list").toString()).contains(ALARM).contains(parts));
  }

  private void awaitNoAlarm() {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(admin("alarm.list").toString()).doesNotContain(ALARM));
  }
}
