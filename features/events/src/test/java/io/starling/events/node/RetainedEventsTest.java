package io.starling.events.node;

import static io.starling.node.NodeInternals.awaitSpread;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.Event;
import io.starling.client.PublishRequest;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.MatchPolicy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Retained events after restarts, as clients see them. */
@FullTier
class RetainedEventsTest {

  private static final String REALMS =
      """
      realms:
        - uri: shop
          authmethods: [anonymous]
          grants:
            - {permissions: [wamp.publish, wamp.subscribe, wamp.call], uri: "", match: prefix, roles: all}
            - {permissions: [wamp.call], uri: starling.retained.clear, roles: all}
          sources: [{usernames: all, authmethod: anonymous, cidr: 0.0.0.0/0}]
      """;

  private static final String ADMINISTERED =
      """
      realms:
        - uri: starling.master
          authmethods: [wampcra]
          users: [{username: root, password: secret}]
          grants: [{permissions: [wamp.call], uri: starling., match: prefix, roles: root}]
          sources: [{usernames: all, authmethod: wampcra}]
      """;

  private static final Map<String, Object> OPEN_SHOP =
      Map.of("uri", "shop", "security_enabled", false);

  private static WampClient root(TestNode node) {
    return node.join("starling.master", Authentication.wampCra("root", "secret"));
  }

  private static WampClient join(TestNode node) {
    return node.join("shop", Authentication.anonymous());
  }

  private static void retain(TestNode node, String topic, String value) {
    join(node)
        .publish(PublishRequest.to(topic).withArgs(value).withRetain().withAcknowledge())
        .join();
  }

  private static void clear(TestNode node, String topic) {
    assertThat(join(node).call("starling.retained.clear", topic).join().args())
        .isEqualTo(List.of(1L));
  }

  /** Returns the values of the retained events. */
  private static List<Object> retained(TestNode node) {
    WampClient client = join(node);
    BlockingQueue<Event> got = new LinkedBlockingQueue<>();
    client
        .subscribe(
            SubscribeRequest.to("com.shop").withMatch(MatchPolicy.PREFIX).withRetained(), got::add)
        .join();
    join(node).publish(PublishRequest.to("com.shop.end").withArgs("end").withAcknowledge()).join();
    return Stream.generate(() -> take(got)).takeWhile(value -> !value.equals("end")).toList();
  }

  private static Object take(BlockingQueue<Event> got) {
    try {
      return got.take().args().getFirst();
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
  }

  @Test
  void aSubscriberGetsWhatWasRetainedBeforeARestartButNotWhatWasCleared(@TempDir Path folder)
      throws Exception {
    try (TestNode node = TestNode.start(folder, REALMS)) {
      retain(node, "com.shop.open", "old");
      retain(node, "com.shop.open", "yes");
      retain(node, "com.shop.price", "5");
    }
    try (TestNode node = TestNode.start(folder, REALMS)) {
      assertThat(retained(node)).containsExactly("yes", "5");
      clear(node, "com.shop.price");
    }
    try (TestNode node = TestNode.start(folder, REALMS)) {
      assertThat(retained(node)).containsExactly("yes");
    }
  }

  @Test
  void afterARestartOfAllNodesEachHasTheNewestOfAll(@TempDir Path first, @TempDir Path second)
      throws Exception {
    try (TestNode one = TestNode.start(first, REALMS, TestNode.clustered("a"))) {
      try (TestNode other = TestNode.start(second, REALMS, TestNode.joining("b", one))) {
        retain(one, "com.shop.open", "yes");
        awaitSpread(one.node(), other.node());
        retain(other, "com.shop.price", "5");
        retain(other, "com.shop.owner", "ann");
        assertThat(retained(other)).containsExactly("yes", "5", "ann");
      }
      clear(one, "com.shop.open"); // The other node is away.
      retain(one, "com.shop.price", "6");
    }

    try (TestNode other =
            TestNode.start(second, REALMS, TestNode.clustered("b", "cluster.wait=1ms"));
        TestNode one = TestNode.start(first, REALMS, TestNode.joining("a", other))) {
      assertThat(retained(one)).containsExactly("ann", "6");
      await().untilAsserted(() -> assertThat(retained(other)).containsExactly("ann", "6"));
    }
  }

  @Test
  void aRemovalOutlastsManyLaterOnesAndARestartWhileANodeIsOffline(
      @TempDir Path first, @TempDir Path second) throws Exception {
    String limit = "limits.memory-budget=16MiB";
    try (TestNode one = TestNode.start(first, REALMS, TestNode.clustered("a", limit))) {
      try (TestNode other = TestNode.start(second, REALMS, TestNode.joining("b", one))) {
        retain(other, "com.shop.open", "removed");
        retain(other, "com.shop.price", "removed after the restart");
        retain(other, "com.shop.owner", "kept");
        await().until(() -> retained(one).size() == 3);
      }
      clear(one, "com.shop.open");
      evictTombstones(one, "com.carts.");
    }
    try (TestNode other =
        TestNode.start(second, REALMS, TestNode.clustered("b", "cluster.wait=1ms"))) {
      retain(other, "com.shop.note", "written alone");
    }

    try (TestNode one =
        TestNode.start(first, REALMS, TestNode.clustered("a", limit, "cluster.wait=1ms"))) {
      clear(one, "com.shop.price");
      evictTombstones(one, "com.visits.");
      try (TestNode other = TestNode.start(second, REALMS, TestNode.joining("b", one))) {
        assertThat(retained(other)).containsExactly("kept", "written alone");
        await()
            .untilAsserted(
                () -> assertThat(retained(one)).containsExactly("kept", "written alone"));
      }
    }
  }

  private static void evictTombstones(TestNode node, String prefix) {
    WampClient client = join(node);
    for (int first = 0; first < 1_500; first += 500) {
      IntStream.range(first, first + 500)
          .mapToObj(i -> PublishRequest.to(prefix + i).withArgs(i).withRetain().withAcknowledge())
          .map(client::publish)
          .toList()
          .forEach(CompletableFuture::join);
      client.call("starling.retained.clear", prefix, Map.of("match", "prefix")).join();
    }
    // Only a lack of memory evicts so few tombstones in their first minute.
    String large = "x".repeat(128 << 10);
    for (int i = 0; i < 128; i++) {
      client
          .publish(PublishRequest.to(prefix + i).withArgs(large).withRetain().withAcknowledge())
          .exceptionally(_ -> null) // The last ones find no room.
          .join();
    }
    client.call("starling.retained.clear", prefix, Map.of("match", "prefix")).join();
  }

  @Test
  void aRealmThatIsCreatedAgainGetsNothingFromANodeThatWasOffline(
      @TempDir Path first, @TempDir Path second) throws Exception {
    try (TestNode one = TestNode.start(first, ADMINISTERED, TestNode.clustered("a"))) {
      WampClient root = root(one);
      root.call("starling.realm.create", OPEN_SHOP).join();
      try (TestNode other = TestNode.start(second, ADMINISTERED, TestNode.joining("b", one))) {
        retain(other, "com.shop.secret", "old tenant");
        await().until(() -> retained(one).equals(List.of("old tenant")));
      }
      root.call(
              CallRequest.to("starling.realm.delete")
                  .withArgs("shop")
                  .withKwargs(Map.of("force", true)))
          .join();
      root.call("starling.realm.create", OPEN_SHOP).join();
      retain(one, "com.shop.open", "new tenant");

      try (TestNode other = TestNode.start(second, ADMINISTERED, TestNode.joining("b", one))) {
        await().untilAsserted(() -> assertThat(retained(other)).containsExactly("new tenant"));
        assertThat(retained(one)).containsExactly("new tenant");
      }
    }
  }

  @Test
  void withKeysNobodyReadsThemOnDisk(@TempDir Path folder) throws Exception {
    String keys = "store.keys=" + Base64.getEncoder().encodeToString(new byte[32]);
    try (TestNode node = TestNode.start(folder, REALMS, keys)) {
      retain(node, "com.shop.price", "canary-of-the-shop");
    }

    try (Stream<Path> files = Files.walk(folder.resolve("data/events"))) {
      assertThat(files.filter(Files::isRegularFile).map(RetainedEventsTest::text))
          .isNotEmpty()
          .noneMatch(text -> text.contains("canary-of-the-shop"));
    }
    try (TestNode node = TestNode.start(folder, REALMS, keys)) {
      assertThat(retained(node)).containsExactly("canary-of-the-shop");
    }
  }

  private static String text(Path file) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
