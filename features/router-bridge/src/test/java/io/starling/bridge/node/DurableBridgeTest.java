package io.starling.bridge.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.ClientConfig;
import io.starling.client.PublishRequest;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.Commands;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.message.SerializerFormat;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Events that wait on disk until the other side is back. */
@Timeout(120)
@FullTier
class DurableBridgeTest {

  private static final String REALMS =
      """
      realms:
        - uri: shop
          event_history: [{uri: com., match: prefix, durable: true}]
          authmethods: [anonymous, wampcra]
          users: [{username: plant, password: secret}]
          grants: [{permissions: [wamp.publish, wamp.subscribe, wamp.call], uri: "", match: prefix, roles: all}]
          sources:
            - {usernames: [anonymous], authmethod: anonymous}
            - {usernames: all, authmethod: wampcra}
        - uri: starling.master
          authmethods: [wampcra]
          users: [{username: root, password: secret}]
          grants: [{permissions: [wamp.call], uri: starling., match: prefix, roles: [root]}]
          sources: [{usernames: all, authmethod: wampcra}]
      """;

  private static final int EVENTS = 3000;

  @TempDir private Path directory;
  private TestNode centre;
  private TestNode plant;
  private String address;

  @BeforeEach
  void start() throws IOException {
    centre = TestNode.start(folder("centre"), REALMS);
    address = centre.node().listeners().get("http").getFirst();
    plant = startPlant();
  }

  private TestNode startPlant() throws IOException {
    Path bridge =
        Files.writeString(
            directory.resolve("bridge.json"),
            """
            {"name": "centre", "urls": ["ws://%s/ws"], "realms": [
              {"uri": "shop", "authid": "plant", "password": "secret", "topics": [
                {"uri": "com.sold", "durable": true},
                {"uri": "com.both", "durable": true, "direction": "both"},
                {"uri": "com.orders", "durable": true, "direction": "in"}]}]}
            """
                .formatted(address));
    return TestNode.start(folder("plant"), REALMS, "bridges.files=[" + bridge + "]");
  }

  private Path folder(String name) throws IOException {
    return Files.createDirectories(directory.resolve(name));
  }

  @AfterEach
  void stop() {
    plant.close();
    centre.close();
  }

  private static WampClient join(TestNode node) {
    return node.join("shop", Authentication.anonymous());
  }

  private static void publish(TestNode node, String topic, int from, int to) {
    WampClient client = join(node);
    CompletableFuture.allOf(
            IntStream.range(from, to)
                .mapToObj(i -> PublishRequest.to(topic).withArgs(i).withAcknowledge())
                .map(client::publish)
                .toArray(CompletableFuture[]::new))
        .join();
  }

  /** Follows a topic from its first event on. */
  private static List<Object> follow(TestNode node, String topic) {
    List<Object> values = new CopyOnWriteArrayList<>();
    SubscribeRequest all = SubscribeRequest.to(topic).withAttributes(Map.of("x_after", "earliest"));
    join(node).subscribe(all, event -> values.add(event.value())).join();
    return values;
  }

  private static List<Object> numbers(int to) {
    return LongStream.range(0, to).<Object>mapToObj(number -> number).toList();
  }

  @Test
  void anEventForOtherReceiversIsCountedAsSkipped() {
    publish(centre, "com.both", 0, 1); // The bridge does not count the events that it has brought.
    Receivers ann = new Receivers(null, null, null, null, Set.of("ann"), null);
    join(plant).publish(PublishRequest.to("com.both").withReceivers(ann).withAcknowledge()).join();
    publish(plant, "com.both", 1, 2);
    List<Object> crossed = follow(centre, "com.both");
    await().until(() -> crossed.contains(1L));

    WampClient root = plant.join("starling.master", Authentication.wampCra("root", "secret"));
    assertThat(TestNode.outcome(root, "starling.bridge.status")).contains("skipped=1", " lost=0");
    assertThat(TestNode.outcome(root, "starling.why.dropped"))
        .contains("receiver_lists", "bridge centre");
  }

  @Test
  void whatASiteHasPublishedDoesNotComeBackAfterItsRestart() throws IOException {
    publish(plant, "com.both", 0, 10);
    List<Object> before = follow(centre, "com.both");
    await().until(() -> before.size() == 10);

    plant.close();
    plant = startPlant();
    publish(centre, "com.both", 10, 11);

    List<Object> after = follow(plant, "com.both");
    await().atMost(Duration.ofMinutes(1)).until(() -> after.contains(10L));
    assertThat(after).isEqualTo(numbers(11));
  }

  @Test
  void theStatusTellsSinceWhenEventsWait() throws IOException {
    WampClient root = plant.join("starling.master", Authentication.wampCra("root", "secret"));
    centre.close();
    publish(plant, "com.other", 0, 10);
    await().atMost(Duration.ofMinutes(1)).until(() -> waits(root).isEmpty());
    Instant before = Instant.now().minusSeconds(1);

    publish(plant, "com.sold", 0, 10);

    Map<?, ?> waits =
        await()
            .atMost(Duration.ofMinutes(1))
            .until(() -> waits(root), found -> !found.isEmpty() && !found.containsValue("unknown"));
    assertThat(waits).hasSize(1);
    assertThat(Instant.parse((String) waits.get("com.sold"))).isAfter(before);
    centre = TestNode.start(folder("centre"), REALMS, "listeners.http.bind=" + address);
    await().atMost(Duration.ofMinutes(1)).until(() -> waits(root).isEmpty());
  }

  private static Map<?, ?> status(WampClient root) {
    List<?> rows = (List<?>) root.call("starling.bridge.status").join().value();
    return (Map<?, ?>) rows.getFirst();
  }

  private static Map<?, ?> waits(WampClient root) {
    return (Map<?, ?>) status(root).get("waits");
  }

  private void runAtCentre(String... line) throws IOException {
    String url = "ws://" + centre.node().listeners().get("admin-http").getFirst() + "/ws";
    Path secret = Files.writeString(directory.resolve("secret"), "secret");
    Stream<String> login = Stream.of("--url=" + url, "--authid=root", "--secret-file=" + secret);
    assertThat(Commands.offline(Stream.concat(Stream.of(line), login).toArray(String[]::new)))
        .startsWith("0 ");
  }

  @Test
  void anEventThatViolatesTheReceiversContractWaitsInOrderUntilItIsAccepted() throws IOException {
    Path contract =
        Files.writeString(
            directory.resolve("shop.yaml"),
            "{name: shop, topics: {com.sold: {payload: {not: {const: 50}}}}}");
    runAtCentre("contract", "load", "shop", contract.toString());
    runAtCentre("validation", "set", "shop", "enforce");
    WampClient root = plant.join("starling.master", Authentication.wampCra("root", "secret"));
    List<Object> values = follow(centre, "com.sold");

    publish(plant, "com.sold", 0, 100);

    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> values.contains(99L) || status(root).toString().contains("is refused"));
    assertThat(status(root).toString()).contains("blocked", "wamp.error.invalid_argument");
    runAtCentre("validation", "set", "shop", "warn");
    await().atMost(Duration.ofMinutes(1)).until(() -> values.size() >= 100);
    assertThat(values).isEqualTo(numbers(100));
  }

  /**
   * Makes the centre's next write fail, until the returned file is deleted. The history's first
   * segment is full, and a folder is in the way of that segment's index.
   */
  private Path breakDiskOfCentre() throws IOException {
    centre.close();
    String small = REALMS.replace("durable: true", "durable: true, size: 1MiB");
    centre = TestNode.start(folder("small"), small, "listeners.http.bind=" + address);
    PublishRequest filler = PublishRequest.to("com.other").withArgs("x".repeat(100_000));
    join(centre).publish(filler.withAcknowledge()).join();
    try (Stream<Path> files = Files.walk(folder("small").resolve("data/events/shop/prefix-com."))) {
      Path segment =
          files
              .filter(file -> file.getFileName().toString().startsWith("log-"))
              .findAny()
              .orElseThrow();
      String index = segment.getFileName().toString().replace("log-", "index-") + ".tmp";
      return Files.createFile(Files.createDirectory(segment.resolveSibling(index)).resolve("file"));
    }
  }

  /** Publishes ten events, and returns what a subscriber at the centre gets once they block. */
  private List<Object> publishUntilBlocked() {
    WampClient root = plant.join("starling.master", Authentication.wampCra("root", "secret"));
    List<Object> live = new CopyOnWriteArrayList<>();
    join(centre).subscribe("com.sold", event -> live.add(event.value())).join();
    publish(plant, "com.sold", 0, 1);
    await().until(() -> live.contains(0L));
    publish(plant, "com.sold", 1, 10);
    await().until(() -> status(root).toString().contains("is refused"));
    return live;
  }

  @Test
  void anEventThatTheReceiverHadNotStoredIsSentAgainAfterItsRestart() throws IOException {
    Path obstacle = breakDiskOfCentre();
    publishUntilBlocked();

    centre.close();
    Files.delete(obstacle);
    centre = TestNode.start(folder("small"), REALMS, "listeners.http.bind=" + address);

    List<Object> stored = follow(centre, "com.sold");
    await().until(() -> stored.contains(9L));
    assertThat(stored).isEqualTo(numbers(10));
  }

  @Test
  void theReceiverMarksAnEventThatItHasNotStored() throws IOException {
    breakDiskOfCentre();

    assertThat(join(centre).publish(PublishRequest.to("com.sold").withArgs(1).withAcknowledge()))
        .failsWithin(Duration.ofMinutes(1))
        .withThrowableThat()
        .havingCause()
        .isInstanceOfSatisfying(
            WampException.class,
            error -> {
              assertThat(error.uri()).isEqualTo("starling.error.deferred");
              assertThat(error.kwargs()).isEqualTo(Map.of("stored", false));
            });
  }

  @Test
  void anEventThatTheReceiverStoresLateArrivesOnce() throws IOException {
    Path obstacle = breakDiskOfCentre();
    List<Object> live = publishUntilBlocked();

    Files.delete(obstacle);

    await().until(() -> live.contains(9L));
    List<Object> stored = follow(centre, "com.sold");
    await().until(() -> stored.contains(9L));
    assertThat(live).isEqualTo(numbers(10));
    assertThat(stored).isEqualTo(numbers(10));
  }

  @Test
  void allEventsArriveInOrderAndOnceWhenTheOtherSideIsBack() throws IOException {
    publish(plant, "com.sold", 0, 10);
    List<Object> before = follow(centre, "com.sold");
    await().until(() -> before.size() == 10);

    centre.close();
    publish(plant, "com.sold", 10, EVENTS);
    centre = TestNode.start(folder("centre"), REALMS, "listeners.http.bind=" + address);

    List<Object> after = follow(centre, "com.sold");
    await().atMost(Duration.ofMinutes(1)).until(() -> after.size() >= EVENTS);
    assertThat(after).isEqualTo(numbers(EVENTS));
  }

  @Test
  void whatTheOtherSidePublishedMeanwhileComesAfterARestart() throws IOException {
    publish(centre, "com.orders", 0, 10);
    List<Object> before = follow(plant, "com.orders");
    await().until(() -> before.size() == 10);

    plant.close();
    publish(centre, "com.orders", 10, 100);
    plant = startPlant();

    List<Object> after = follow(plant, "com.orders");
    await().atMost(Duration.ofMinutes(1)).until(() -> after.size() >= 100);
    assertThat(after).isEqualTo(numbers(100));
  }

  @Test
  void anEventThatCannotBeSentHoldsUpNoOther() {
    String url = "ws://" + plant.node().listeners().get("http").getFirst() + "/ws";
    ClientConfig json =
        ClientConfig.builder(url, "shop").serializers(SerializerFormat.JSON).build();
    try (WampClient client = WampClient.connect(json).join()) {
      BigInteger huge = BigInteger.TWO.pow(2000); // Too large even for a MessagePack float.
      client.publish(PublishRequest.to("com.sold").withArgs(huge).withAcknowledge()).join();
    }
    publish(plant, "com.sold", 0, 10);

    List<Object> values = follow(centre, "com.sold");
    await().until(() -> values.equals(numbers(10)));
  }

  @Test
  void aRateLimitDelaysEventsAndKeepsTheirOrder() throws IOException {
    centre.close();
    String slow = REALMS.replace("event_history", "message_rate_per_user: 300\n    event_history");
    centre = TestNode.start(folder("centre"), slow, "listeners.http.bind=" + address);
    publish(plant, "com.sold", 0, 900);

    List<Object> values = follow(centre, "com.sold");
    await().atMost(Duration.ofMinutes(1)).until(() -> values.size() >= 900);
    assertThat(values).isEqualTo(numbers(900));
  }
}
