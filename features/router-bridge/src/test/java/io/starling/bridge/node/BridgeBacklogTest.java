package io.starling.bridge.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.Receivers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A bridge keeps its durable backlog through refusals and edits. Each test has its own bridge. */
@Timeout(120)
@FullTier
class BridgeBacklogTest {

  private static final String REALMS =
      """
      realms:
        - uri: shop
          event_history: [{uri: com., match: prefix, durable: true}]
          authmethods: [anonymous, wampcra]
          users: [{username: plant, password: secret}]
          grants:
            - {permissions: [wamp.publish, wamp.subscribe], uri: com., match: prefix, roles: [anonymous]}
            - {permissions: [wamp.publish, wamp.subscribe], uri: com.ok., match: prefix, roles: [plant]}
          sources:
            - {usernames: [anonymous], authmethod: anonymous}
            - {usernames: all, authmethod: wampcra}
        - uri: starling.master
          authmethods: [wampcra]
          users: [{username: root, password: secret}]
          grants: [{permissions: [wamp.call], uri: starling., match: prefix, roles: [root]}]
          sources: [{usernames: all, authmethod: wampcra}]
      """;

  /** Above the centre's message size. */
  private static final String LARGE = "x".repeat(100_000);

  @TempDir private static Path directory;
  private static TestNode centre;
  private static TestNode plant;
  private static WampClient centreRoot;
  private static WampClient root;

  @BeforeAll
  static void start() throws IOException {
    centre = TestNode.start(folder("centre"), REALMS, "limits.message-size=64KiB");
    plant = TestNode.start(folder("plant"), REALMS);
    centreRoot = centre.join("starling.master", Authentication.wampCra("root", "secret"));
    root = plant.join("starling.master", Authentication.wampCra("root", "secret"));
  }

  private static Path folder(String name) throws IOException {
    return Files.createDirectories(directory.resolve(name));
  }

  @AfterAll
  static void stop() {
    plant.close();
    centre.close();
  }

  private static void await(Callable<Boolean> condition) {
    Awaitility.await().atMost(Duration.ofMinutes(1)).until(condition);
  }

  private static String document(String name, String topics) {
    return """
    {'name': '%s', 'urls': ['ws://%s/ws'], 'realms': [
      {'uri': 'shop', 'authid': 'plant', 'password': 'secret', 'topics': [%s]}]}
    """
        .formatted(name, centre.node().listeners().get("http").getFirst(), topics)
        .replace('\'', '"');
  }

  private static void load(String name, String topics, String expectedState) {
    root.call("starling.bridge.load", document(name, topics)).join();
    awaitState(name, expectedState);
  }

  private static Map<?, ?> status(String name) {
    return ((List<?>) root.call("starling.bridge.status").join().value())
        .stream()
            .map(row -> (Map<?, ?>) row)
            .filter(row -> row.get("bridge").equals(name))
            .findFirst()
            .orElseThrow();
  }

  private static void awaitState(String name, String state) {
    await(() -> status(name).get("state").equals(state));
  }

  private static void awaitAlarm(String text) {
    await(() -> root.call("starling.alarm.list").join().value().toString().contains(text));
  }

  private static void publish(TestNode node, String topic, List<?> values) {
    WampClient client = node.join("shop", Authentication.anonymous());
    values.forEach(
        value -> client.publish(PublishRequest.to(topic).withArgs(value).withAcknowledge()).join());
  }

  private static List<Object> follow(TestNode node, String topic) {
    List<Object> values = new CopyOnWriteArrayList<>();
    node.join("shop", Authentication.anonymous())
        .subscribe(SubscribeRequest.to(topic).withAfter("earliest"), e -> values.add(e.value()))
        .join();
    return values;
  }

  private static void assertArrives(TestNode node, String topic, List<?> expected) {
    List<Object> values = follow(node, topic);
    await(() -> values.size() >= expected.size());
    assertThat(values).isEqualTo(expected);
  }

  private static List<Long> numbers(int count) {
    return LongStream.range(0, count).boxed().toList();
  }

  private static void grant(String permission, String topic) {
    Map<String, Object> grant =
        Map.of("permissions", List.of(permission), "uri", topic, "roles", List.of("plant"));
    centreRoot.call("starling.grant.create", "shop", grant).join();
  }

  @Test
  void refusedEventsAreKeptUntilTheGrantExists() {
    load("denied", "{'uri': 'com.denied', 'durable': true}", "open");

    publish(plant, "com.denied", numbers(10));

    awaitState("denied", "blocked");
    assertThat((String) status("denied").get("problem")).contains("wamp.error.not_authorized");
    awaitAlarm("bridge denied (realm shop) is blocked");
    grant("wamp.publish", "com.denied");
    assertArrives(centre, "com.denied", numbers(10));
    awaitState("denied", "open");
    assertThat(status("denied").get("lost")).isEqualTo(0L);
  }

  @Test
  void aRefusedSubscriptionIsRetriedWithoutReconnecting() {
    load("unread", "{'uri': 'com.unread', 'durable': true, 'direction': 'in'}", "blocked");
    publish(centre, "com.unread", numbers(10));

    grant("wamp.subscribe", "com.unread");

    assertArrives(plant, "com.unread", numbers(10));
    awaitState("unread", "open");
  }

  @Test
  void anOversizedEventWaitsUntilItIsSkipped() {
    load("large", "{'uri': 'com.ok.large', 'durable': true}", "open");
    assertThatThrownBy(() -> root.call("starling.bridge.skip", "large").join())
        .hasMessageContaining("no refused event");

    publish(plant, "com.ok.large", List.of(1, LARGE, 2));
    awaitState("large", "blocked");
    assertThat((String) status("large").get("problem")).containsPattern("100\\d{3} bytes.*65536");
    root.call("starling.bridge.skip", "large").join();

    assertArrives(centre, "com.ok.large", List.of(1L, 2L));
    await(() -> status("large").get("lost_by_cause").toString().contains("skipped=1"));
    awaitAlarm("bridge large in shop");
    root.call("starling.bridge.pause", "large").join();
    awaitState("large", "paused");
    assertThat(status("large").get("durable_lost")).isEqualTo(1L);
  }

  @Test
  void anOversizedEventGoesToTheDeadLetterTopic() {
    load("dead", "{'uri': 'com.ok.dead', 'durable': true, 'dead_letter': 'com.letters'}", "open");

    PublishOptions hidden =
        PublishOptions.DEFAULT
            .withAcknowledge(true)
            .withReceivers(new Receivers(null, null, Set.of("anonymous"), null, null, null));
    plant
        .join("shop", Authentication.anonymous())
        .publish(new PublishRequest("com.ok.dead", hidden, List.of("hidden", LARGE), Map.of()))
        .join();
    publish(plant, "com.ok.dead", List.of(1, LARGE, 2));

    assertArrives(centre, "com.ok.dead", List.of(1L, 2L));
    assertArrives(plant, "com.letters", List.of(LARGE));
    await(() -> status("dead").get("out").toString().contains("dead_letters=2"));
    assertThat(status("dead").get("out").toString()).contains("lost=0");
  }

  private static void pause(String name) {
    root.call("starling.bridge.pause", name).join();
    awaitState(name, "paused");
  }

  @Test
  void wideningEntriesKeepsTheirBacklog() {
    String two = "{'uri': 'com.ok.w.a', 'durable': true}, {'uri': 'com.ok.w.b', 'durable': true}";
    load("wide", two, "open");
    publish(plant, "com.ok.w.a", List.of(-1));
    assertArrives(centre, "com.ok.w.a", List.of(-1L));
    pause("wide");
    publish(plant, "com.ok.w.b", numbers(10));
    publish(plant, "com.ok.w.a", List.of(-2));

    load("wide", "{'uri': 'com.ok.w.', 'match': 'prefix', 'durable': true}", "paused");
    root.call("starling.bridge.resume", "wide").join();

    assertArrives(centre, "com.ok.w.b", numbers(10));
    assertArrives(centre, "com.ok.w.a", List.of(-1L, -2L));
  }

  @Test
  void anEditThatDiscardsABacklogIsRefusedUnlessForced() {
    load("narrow", "{'uri': 'com.ok.n.', 'match': 'prefix', 'durable': true}", "open");
    pause("narrow");
    publish(plant, "com.ok.n.kept", numbers(3));
    publish(plant, "com.ok.n.dropped", numbers(10));
    CallRequest edit =
        CallRequest.to("starling.bridge.load")
            .withArgs(document("narrow", "{'uri': 'com.ok.n.kept', 'durable': true}"));

    assertThatThrownBy(() -> root.call(edit).join())
        .hasMessageContainingAll("would discard 10 waiting events of com.ok.n.", "--force");
    root.call(edit.withKwargs(Map.of("force", true))).join();

    awaitAlarm("bridge narrow in shop");
    assertThat(status("narrow").get("durable_lost")).isEqualTo(10L);
    root.call("starling.bridge.resume", "narrow").join();
    assertArrives(centre, "com.ok.n.kept", numbers(3));
  }

  @Test
  void aDisabledBridgeStaysPausedAndStartsWhereItWasLoaded() {
    String disabled =
        document("off", "{'uri': 'com.ok.off', 'durable': true}")
            .replace("\"urls\"", "\"enabled\": false, \"urls\"");
    root.call("starling.bridge.load", disabled).join();
    publish(plant, "com.ok.off", numbers(3));
    assertThat(status("off").get("state")).isEqualTo("paused");

    root.call("starling.bridge.resume", "off").join();

    assertArrives(centre, "com.ok.off", numbers(3));
  }

  @Test
  void aNewEntryKeepsItsStartWhenANarrowerHistoryIsAddedBeforeItConnects() {
    publish(plant, "com.ok.moved", List.of(-1));
    String disabled =
        document("moved", "{'uri': 'com.ok.moved', 'durable': true}")
            .replace("\"urls\"", "\"enabled\": false, \"urls\"");
    root.call("starling.bridge.load", disabled).join();
    publish(plant, "com.ok.moved", numbers(3));

    root.call("starling.history.set", "shop", Map.of("uri", "com.ok.moved", "durable", true))
        .join();
    root.call("starling.bridge.resume", "moved").join();

    assertArrives(centre, "com.ok.moved", numbers(3));
  }
}
