package io.starling.distribution.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.CallResult;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.NodeInternals;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What consumers and bridges lose when their history changes, and how the loss is reported. */
@Timeout(120)
@FullTier
class HistoryDependentsTest {

  private static final String TOPIC = "com.shop.sold";
  private static final String REALMS = "realms: [{uri: shop, security_enabled: false}]\n";

  private TestNode node;
  private WampClient root;
  private WampClient client;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    node = TestNode.start(directory, REALMS);
    root = node.administrator();
    client = node.join("shop", Authentication.anonymous());
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private CallResult admin(String procedure, Object... args) {
    return root.call("starling." + procedure, args).join();
  }

  private void addWideHistory(int events) {
    admin(
        "history.set",
        "shop",
        Map.of("uri", "com.shop.", "match", "prefix", "durable", true, "events", events));
  }

  private CallResult addNarrowHistory() {
    return admin("history.set", "shop", Map.of("uri", TOPIC, "durable", true, "full", "refuse"));
  }

  private CallResult deleteNarrowHistory() {
    return root.call(
            CallRequest.to("starling.history.delete")
                .withArgs("shop", TOPIC)
                .withKwargs(Map.of("force", true)))
        .join();
  }

  private void addPausedConsumer() {
    admin(
        "consumer.create",
        "shop",
        Map.of("name", "billing", "topic", TOPIC, "procedure", "com.bill", "paused", true));
  }

  /** The bridge is disabled, so it never connects. */
  private void addPausedBridge() {
    List<?> topics = List.of(Map.of("uri", TOPIC, "durable", true));
    admin(
        "bridge.load",
        Map.of(
            "name",
            "centre",
            "enabled",
            false,
            "urls",
            List.of("ws://127.0.0.1:1/ws"),
            "realms",
            List.of(Map.of("uri", "shop", "topics", topics))));
  }

  private void publish(int events) {
    for (int i = 0; i < events; i++) {
      client.publish(PublishRequest.to(TOPIC).withArgs(i).withAcknowledge()).join();
    }
  }

  private void forceSeekToNow() {
    root.call(
            CallRequest.to("starling.consumer.seek")
                .withArgs("shop", "billing", "now")
                .withKwargs(Map.of("force", true)))
        .join();
  }

  private Object missed() {
    return ((Map<?, ?>) admin("consumer.get", "shop", "billing").value()).get("missed_by_cause");
  }

  private void awaitAlarms(String... names) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(admin("alarm.list").value().toString()).contains(names));
  }

  @Test
  void deletingTheOnlyHistoryForDeadLettersNamesTheConsumer() {
    addNarrowHistory();
    admin("history.set", "shop", Map.of("uri", "failed.bills", "durable", true));
    admin("history.set", "shop", Map.of("uri", "failed.", "match", "prefix", "durable", true));
    admin(
        "consumer.create",
        "shop",
        Map.of(
            "name",
            "billing",
            "topic",
            TOPIC,
            "procedure",
            "com.bill",
            "dead_letter",
            "failed.bills"));

    assertThat(admin("history.delete", "shop", "failed.bills").kwargs()).isEmpty();
    assertThat(admin("history.delete", "shop", "failed.", "prefix").kwargs().toString())
        .contains("consumer billing cannot store dead letters until failed.bills");
  }

  @Test
  void aDeletionThatLosesUnreadEventsNeedsForceAndCountsThem() {
    addNarrowHistory();
    addPausedConsumer();
    addPausedBridge();
    publish(3);
    addWideHistory(100);
    publish(2);

    assertThatThrownBy(() -> admin("history.delete", "shop", TOPIC))
        .hasMessageContainingAll(
            "3 unread events of consumer billing", "3 unread events of bridge centre", "force");
    assertThat(missed()).isEqualTo(Map.of());

    deleteNarrowHistory();

    assertThat(missed()).isEqualTo(Map.of("history_deleted", 3L));
    awaitAlarms("durable_data_lost");
    assertThat(admin("why.dropped", "shop").value().toString())
        .contains("consumer billing", "cause=history_deleted", "number=3");

    forceSeekToNow();
    assertThat(missed()).isEqualTo(Map.of("history_deleted", 3L, "discarded", 2L));
  }

  /** The backlog of a removed history is counted a second after the directory's change. */
  @Test
  void aDeletionThatIsAppliedSlowlyIsNotCountedAsARemovalToo() {
    addNarrowHistory();
    addPausedConsumer();
    publish(3);
    NodeInternals.directory(node.node())
        .onChange(_ -> await().pollDelay(Duration.ofSeconds(2)).until(() -> true));

    deleteNarrowHistory();

    assertThat(missed()).isEqualTo(Map.of("history_deleted", 3L));
  }

  @Test
  void aRefusalNamesTheFirstReadersAndCountsTheOthers() {
    addNarrowHistory();
    admin(
        "consumer.load",
        "shop",
        IntStream.range(0, 7).mapToObj(i -> consumer("k" + i, TOPIC)).toList());
    publish(1);

    assertThatThrownBy(() -> admin("history.delete", "shop", TOPIC))
        .hasMessageContainingAll(
            "1 event of the history exact com.shop.sold", "consumer k3", "and 3 more")
        .hasMessageNotContaining("k4");
  }

  @Test
  void aListNamesTheConsumerThatHasNoHistory() {
    addNarrowHistory();
    List<?> list = List.of(consumer("a", TOPIC), consumer("b", "com.other"));

    assertThatThrownBy(() -> admin("consumer.load", "shop", list))
        .hasMessageContainingAll("no_such_history", "consumer b: com.other has no durable history");
  }

  private static Map<String, ?> consumer(String name, String topic) {
    return Map.of("name", name, "topic", topic, "procedure", "com.bill", "paused", true);
  }

  @Test
  void clearingUnreadEventsNeedsForce() {
    addNarrowHistory();
    addPausedConsumer();
    addPausedBridge();
    addWideHistory(100);
    publish(3);

    assertThatThrownBy(() -> admin("history.clear", "shop", TOPIC))
        .hasMessageContainingAll(
            "3 unread events of consumer billing", "3 unread events of bridge centre", "force");
    assertThat(admin("history.clear", "shop", "com.shop.", "prefix").value()).isEqualTo(3L);

    CallResult forced =
        root.call(
                CallRequest.to("starling.history.clear")
                    .withArgs("shop", TOPIC)
                    .withKwargs(Map.of("force", true)))
            .join();
    assertThat(forced.value()).isEqualTo(3L);
    assertThat(forced.kwargs().toString()).contains("discarded 3 unread events of consumer");
    awaitMissed(Map.of("history_cleared", 3L));
  }

  @Test
  void expiryAfterAClearingIsStillCountedAsExpiry() {
    addWideHistory(2);
    addPausedConsumer();
    publish(2);
    clearWideHistory();
    awaitMissed(Map.of("history_cleared", 2L));

    publish(3);

    awaitMissed(Map.of("history_cleared", 2L, "expired", 1L));
  }

  @Test
  void aBridgeCountsClearedEventsWhenItContinues() {
    addWideHistory(100);
    admin("realm.create", Map.of("uri", "centre", "security_enabled", false));
    String url = "ws://" + node.node().listeners().get("http").getFirst() + "/ws";
    admin(
        "bridge.load",
        "{name: centre, paused: true, urls: ['"
            + url
            + "'], realms: [{uri: shop, remote_uri: centre,"
            + " topics: [{uri: com.shop.sold, durable: true}]}]}");
    publish(3);
    clearWideHistory();
    publish(1);

    admin("bridge.resume", "centre");

    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () ->
                assertThat(admin("bridge.status").value().toString())
                    .contains("lost_by_cause={history_cleared=3}"));
  }

  @Test
  void eventsThatExpireBeforeAConsumerFirstReadsAreCounted() {
    addWideHistory(2);
    publish(1);
    admin(
        "consumer.create",
        "shop",
        Map.of(
            "name",
            "billing",
            "topic",
            TOPIC,
            "procedure",
            "com.bill",
            "start",
            "earliest",
            "paused",
            true));

    publish(4);

    awaitMissed(Map.of("expired", 3L));
  }

  private void clearWideHistory() {
    root.call(
            CallRequest.to("starling.history.clear")
                .withArgs("shop", "com.shop.", "prefix")
                .withKwargs(Map.of("force", true)))
        .join();
  }

  private void awaitMissed(Map<String, Long> byCause) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(missed()).isEqualTo(byCause));
  }

  @Test
  void aDeletionThatLosesNothingSucceedsAndNamesTheReaders() {
    addNarrowHistory();
    addWideHistory(100);
    addPausedConsumer();
    publish(3);

    assertThat(deleteNarrowHistory().kwargs().toString())
        .contains("consumer billing", "prefix com.shop.");
    assertThat(missed()).isEqualTo(Map.of());
  }

  @Test
  void makingTheOnlyHistoryNonDurableNamesTheReadersThatStop() {
    addNarrowHistory();
    addPausedConsumer();
    Map<String, ?> inMemory = Map.of("uri", TOPIC, "durable", false, "full", "drop_oldest");

    assertThat(admin("history.set", "shop", inMemory).kwargs().toString())
        .contains("consumer billing waits until " + TOPIC + " has a durable history again");
  }

  @Test
  void aConsumerSkipsNothingWhenItsHistoryIsRecreatedWhileItIsPaused() {
    addNarrowHistory();
    addWideHistory(100);
    addPausedConsumer();
    publish(3);
    deleteNarrowHistory();
    publish(2);
    addNarrowHistory();
    publish(1);

    AtomicInteger delivered = new AtomicInteger();
    client
        .register(
            "com.bill",
            _ -> {
              delivered.incrementAndGet();
              return null;
            })
        .join();
    admin("consumer.resume", "shop", "billing");

    await().untilAsserted(() -> assertThat(delivered).hasValue(6));
    assertThat(missed()).isEqualTo(Map.of());
  }

  @Test
  void aConsumerThatANarrowerHistoryDoesNotProtectIsNamedAndCountsItsLosses() {
    addWideHistory(2);
    addPausedConsumer();

    assertThat(addNarrowHistory().kwargs().toString())
        .contains("does not protect consumer billing");
    publish(5);
    client.register("com.bill", _ -> null).join();
    admin("consumer.resume", "shop", "billing");

    awaitAlarms("durable_data_lost");
    assertThat(missed()).isEqualTo(Map.of("expired", 3L));
    assertThat(admin("why.dropped").value().toString()).contains("cause=expired", "number=3");

    admin("consumer.seek", "shop", "billing", "now");
    assertThat(missed()).isEqualTo(Map.of("expired", 3L));
  }

  @Test
  void otherEditsThatRemoveAHistoryWithUnreadEventsAreRefused() {
    addNarrowHistory();
    addPausedConsumer();
    publish(3);
    addWideHistory(100);
    Map<String, ?> wide = Map.of("uri", "com.shop.", "match", "prefix", "durable", true);
    Map<String, ?> realm =
        Map.of("uri", "shop", "security_enabled", false, "event_history", List.of(wide));
    CallRequest apply =
        CallRequest.to("starling.realm.apply").withArgs(realm).withKwargs(Map.of("prune", true));
    Map<String, ?> inMemory = Map.of("uri", TOPIC, "durable", false, "full", "drop_oldest");
    String loss = "3 unread events of consumer billing";

    assertThatThrownBy(() -> admin("history.set", "shop", inMemory)).hasMessageContaining(loss);
    assertThatThrownBy(
            () -> admin("realm.update", "shop", Map.of("event_history", List.of(inMemory))))
        .hasMessageContaining(loss);
    assertThatThrownBy(() -> root.call(apply).join()).hasMessageContaining(loss);

    root.call(apply.withKwargs(Map.of("prune", true, "force", true))).join();
    assertThat((List<?>) admin("history.list", "shop").value()).hasSize(1);
  }

  @Test
  void restoringABackupRevivesAConsumerWhoseCreatorWasDeleted() {
    addWideHistory(100);
    admin("user.add", "shop", Map.of("username", "ann"));
    admin(
        "consumer.load",
        "shop",
        Map.of("name", "billing", "topic", TOPIC, "procedure", "com.bill", "run_as", "ann"));
    admin("backup.create", Map.of("filename", "before"));
    admin("user.delete", "shop", "ann");
    admin("backup.create", Map.of("filename", "after"));
    publish(1);
    CompletableFuture<Object> billed = new CompletableFuture<>();
    client.register("com.bill", call -> billed.complete(call.args().getFirst())).join();

    admin("user.add", "shop", Map.of("username", "ann"));
    admin("backup.restore", Map.of("filename", "after", "realms", "shop"));
    await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () ->
                admin("consumer.get", "shop", "billing")
                    .value()
                    .toString()
                    .contains("was removed"));
    admin("backup.restore", Map.of("filename", "before", "realms", "shop"));

    assertThat(billed).succeedsWithin(Duration.ofMinutes(1));
  }
}
