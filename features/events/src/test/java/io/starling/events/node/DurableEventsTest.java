package io.starling.events.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Topics whose events are on disk, as clients see them. */
@FullTier
class DurableEventsTest {

  private static final String REALMS =
      """
      realms:
        - uri: shop
          event_history:
            - {uri: com.shop., match: prefix, durable: true}
            - {uri: com.shop.kept_twice, durable: true}
            - {uri: com.safe, durable: true, copies_missing: refuse}
          authmethods: [anonymous, wampcra]
          users: [{username: till, password: secret}]
          grants: [{permissions: [wamp.publish, wamp.subscribe, wamp.call], uri: "", match: prefix, roles: all}]
          sources:
            - {usernames: [anonymous], authmethod: anonymous}
            - {usernames: all, authmethod: wampcra}
      """;

  @TempDir private Path directory;
  private TestNode node;

  @BeforeEach
  void start() throws IOException {
    node = TestNode.start(directory, REALMS);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private WampClient join() {
    return node.join("shop", Authentication.anonymous());
  }

  private static long publish(WampClient client, String topic, Object argument) {
    return client
        .publish(PublishRequest.to(topic).withArgs(argument).withAcknowledge())
        .join()
        .orElseThrow();
  }

  private static List<?> events(WampClient client, String topic, Map<String, Object> keywords) {
    long id = client.subscribe(topic, _ -> {}).join().id();
    return (List<?>)
        client
            .call(CallRequest.to("wamp.subscription.get_events").withArgs(id).withKwargs(keywords))
            .join()
            .args()
            .getFirst();
  }

  @Test
  void aClientFindsWhatItMissedThoughTheNodeWasRestarted() throws IOException {
    WampClient publisher = join();
    long seen = publish(publisher, "com.shop.sold", "first");
    publish(publisher, "com.shop.sold", "second");
    publish(publisher, "com.shop.returned", "third");
    stop();
    start();

    assertThat(events(join(), "com.shop.sold", Map.of("after_publication", seen)))
        .singleElement()
        .extracting("args")
        .isEqualTo(List.of("second"));
  }

  @Test
  void allIsThereAfterARestartWithoutANameOfAnEvent() throws IOException {
    publish(join(), "com.shop.sold", "first");
    stop();
    start();

    assertThat(events(join(), "com.shop.sold", Map.of())).hasSize(1);
  }

  private long publishNamed(String topic, String name) {
    PublishRequest request =
        PublishRequest.to(topic).withAttributes(Map.of("x_id", name)).withAcknowledge();
    WampClient till = node.join("shop", Authentication.wampCra("till", "secret"));
    return till.publish(request).join().orElseThrow();
  }

  @Test
  void aRepetitionIsRecognisedAfterARestart() throws IOException {
    long first = publishNamed("com.shop.sold", "order 1");
    stop();
    start();

    assertThat(publishNamed("com.shop.sold", "order 1")).isEqualTo(first);
    assertThat(publishNamed("com.shop.sold", "order 2")).isNotEqualTo(first);
    assertThat(events(join(), "com.shop.sold", Map.of())).hasSize(2);
  }

  @Test
  void oneHistoryDoesNotAnswerForAnotherThatMayLackTheEvent() throws IOException {
    long first = publishNamed("com.shop.kept_twice", "order 1");
    stop();
    start();

    assertThat(publishNamed("com.shop.kept_twice", "order 1")).isNotEqualTo(first);
  }

  @Test
  void aHistoryDoesNotAnswerForAStoredWriteWhoseValueMayBeLost() throws IOException {
    PublishRequest write =
        PublishRequest.to("com.shop.price")
            .withArgs(7)
            .withRetain()
            .withAttributes(Map.of("x_id", "price 1", "x_retained_stored", true))
            .withAcknowledge();
    Authentication till = Authentication.wampCra("till", "secret");
    long first = node.join("shop", till).publish(write).join().orElseThrow();
    stop();
    start();

    assertThat(node.join("shop", till).publish(write).join().orElseThrow()).isNotEqualTo(first);
  }

  @Test
  void aRetryRestoresARetainedValueThatOnlyItsHistoryHas() throws IOException {
    PublishRequest write =
        PublishRequest.to("com.shop.price")
            .withArgs(7)
            .withRetain()
            .withAttributes(Map.of("x_id", "price 1"))
            .withAcknowledge();
    Authentication till = Authentication.wampCra("till", "secret");
    long first = node.join("shop", till).publish(write).join().orElseThrow();
    join()
        .publish(
            PublishRequest.to("com.shop.price").withArgs(6).withStored(false).withAcknowledge())
        .join();
    stop();
    start();

    assertThat(node.join("shop", till).publish(write).join().orElseThrow()).isEqualTo(first);
    assertThat(join().call("starling.topic.get", "com.shop.price").join().args().getFirst())
        .asInstanceOf(InstanceOfAssertFactories.MAP)
        .containsEntry("args", List.of(7L));
  }

  @Test
  void nobodyGetsAnEventThatTooFewNodesCanHave() {
    List<Object> received = new CopyOnWriteArrayList<>();
    WampClient subscriber = join();
    subscriber.subscribe("com.safe", event -> received.addAll(event.args())).join();
    subscriber.subscribe("com.shop.sold", event -> received.addAll(event.args())).join();
    WampClient publisher = join();

    assertThatThrownBy(() -> publish(publisher, "com.safe", "first"))
        .hasMessageContaining("wamp.error.unavailable");
    publish(publisher, "com.shop.sold", "second");

    await().until(() -> !received.isEmpty());
    assertThat(received).containsExactly("second");
  }

  @Test
  void anEventOutlivesTheNodeThatGotIt(@TempDir Path first, @TempDir Path second)
      throws IOException {
    TestNode one = TestNode.start(first, REALMS, TestNode.clustered("a"));
    try (TestNode other = TestNode.start(second, REALMS, TestNode.joining("b", one))) {
      publish(one.join("shop", Authentication.anonymous()), "com.shop.sold", "first");
      publish(other.join("shop", Authentication.anonymous()), "com.shop.sold", "second");
      WampClient reader = other.join("shop", Authentication.anonymous());
      assertThat(events(reader, "com.shop.sold", Map.of())).hasSize(2);

      one.close();

      assertThat(events(reader, "com.shop.sold", Map.of()))
          .extracting("args")
          .containsExactly(List.of("first"), List.of("second"));
    }
  }

  @Test
  void eventsOutliveAllNodesThatHadThemWhenTheseAreReplaced(
      @TempDir Path first, @TempDir Path second, @TempDir Path third) throws IOException {
    TestNode one = TestNode.start(first, REALMS, TestNode.clustered("a"));
    TestNode two = TestNode.start(second, REALMS, TestNode.joining("b", one));
    publish(one.join("shop", Authentication.anonymous()), "com.shop.sold", "first");
    publish(two.join("shop", Authentication.anonymous()), "com.shop.sold", "second");
    try (TestNode three = TestNode.start(third, REALMS, TestNode.joining("c", two))) {
      WampClient root = three.administrator();
      WampClient reader = three.join("shop", Authentication.anonymous());
      Path history = third.resolve("data/events/shop/prefix-com.shop.");
      ConditionFactory soon = await().atMost(Duration.ofMinutes(1));

      one.close();
      soon.until(() -> TestNode.outcome(root, "starling.cluster.forget", "a").startsWith("done"));
      soon.until(() -> hasEvents(history, "first", "second"));
      two.close();

      soon.untilAsserted(
          () ->
              assertThat(events(reader, "com.shop.sold", Map.of()))
                  .extracting("args")
                  .containsExactly(List.of("first"), List.of("second")));
    }
  }

  private static boolean hasEvents(Path folder, String... texts) {
    StringBuilder all = new StringBuilder();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        all.append(Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    } catch (IOException | UncheckedIOException changing) {
      return false;
    }
    return Stream.of(texts).allMatch(text -> all.indexOf(text) >= 0);
  }

  /** Follows a topic, and returns what comes. */
  private static Queue<Object> follow(WampClient client, String after) {
    Queue<Object> events = new ConcurrentLinkedQueue<>();
    client
        .subscribe(
            SubscribeRequest.to("com.shop.sold").withAfter(after),
            event -> events.add(event.value()))
        .join();
    return events;
  }

  @Test
  void aSubscriberGoesOnWhereItWasThoughTheNodeWasRestarted() throws IOException {
    WampClient publisher = join();
    long seen = publish(publisher, "com.shop.sold", "first");
    publish(publisher, "com.shop.sold", "second");
    stop();
    start();

    Queue<Object> events = follow(join(), String.valueOf(seen));
    publish(join(), "com.shop.sold", "third");

    await().untilAsserted(() -> assertThat(events).containsExactly("second", "third"));
  }

  @Test
  void aSubscriberGetsTheEventsOfAllNodes(@TempDir Path first, @TempDir Path second)
      throws IOException {
    try (TestNode one = TestNode.start(first, REALMS, TestNode.clustered("a"));
        TestNode other = TestNode.start(second, REALMS, TestNode.joining("b", one))) {
      WampClient here = one.join("shop", Authentication.anonymous());
      publish(here, "com.shop.sold", "first");
      publish(other.join("shop", Authentication.anonymous()), "com.shop.sold", "second");

      Queue<Object> events = follow(other.join("shop", Authentication.anonymous()), "earliest");
      publish(here, "com.shop.sold", "third");

      await().untilAsserted(() -> assertThat(events).containsExactly("first", "second", "third"));
    }
  }
}
