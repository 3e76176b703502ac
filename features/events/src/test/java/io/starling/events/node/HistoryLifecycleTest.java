package io.starling.events.node;

import static io.starling.simulator.VirtualWait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.simulator.InVirtualTime;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What deleting a history and removing a node do to durable events, on whole nodes. */
@InVirtualTime
@FullTier
class HistoryLifecycleTest {

  private static final String TOPIC = "com.shop.sold";
  private static final String NO_WAIT = "cluster.wait=1ms";
  private static final String REALMS =
      """
      realms:
        - uri: shop
          security_enabled: false
      """;

  @TempDir private Path first;
  @TempDir private Path second;

  private static void setHistory(WampClient root, int copies) {
    root.call(
            "starling.history.set", "shop", Map.of("uri", TOPIC, "durable", true, "copies", copies))
        .join();
  }

  private static void publish(TestNode node, String text) {
    node.join("shop", Authentication.anonymous())
        .publish(PublishRequest.to(TOPIC).withArgs(text).withAcknowledge())
        .join();
  }

  private static void awaitEvents(TestNode node, String... texts) {
    WampClient reader = node.join("shop", Authentication.anonymous());
    long id = reader.subscribe(TOPIC, _ -> {}).join().id();
    CallRequest request = CallRequest.to("wamp.subscription.get_events").withArgs(id);
    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .untilAsserted(
            () ->
                assertThat((List<?>) reader.call(request).join().args().getFirst())
                    .extracting("args")
                    .containsExactly(Stream.of(texts).map(List::of).toArray()));
  }

  private static Object storedEvents(TestNode node) {
    return ((Map<?, ?>)
            node.administrator().call("starling.history.get", "shop", TOPIC).join().value())
        .get("stored_events");
  }

  @Test
  void theCountOfStoredEventsIncludesThoseThatOnlyAReplicaHas() throws IOException {
    try (TestNode a = TestNode.start(first, REALMS, TestNode.clustered("a"))) {
      setHistory(a.administrator(), 2);
      publish(a, "one");
      try (TestNode b = TestNode.start(second, REALMS, TestNode.joining("b", a))) {
        awaitEvents(b, "one");
        publish(b, "two");
        assertThat(storedEvents(a)).isEqualTo(2L);
      }

      awaitEvents(a, "one", "two");
      assertThat(storedEvents(a)).isEqualTo(2L);
    }
  }

  @Test
  void deletedEventsStayDeletedEvenOnANodeThatWasOffline() throws IOException {
    try (TestNode one = TestNode.start(first, REALMS, TestNode.clustered("a"))) {
      WampClient root = one.administrator();
      setHistory(root, 2);
      try (TestNode other = TestNode.start(second, REALMS, TestNode.joining("b", one))) {
        publish(one, "old of a");
        publish(other, "old of b");
      }

      root.call(
              CallRequest.to("starling.history.delete")
                  .withArgs("shop", TOPIC)
                  .withKwargs(Map.of("force", true)))
          .join();
      setHistory(root, 2);
      publish(one, "new of a");
      awaitEvents(one, "new of a");

      try (TestNode other = TestNode.start(second, REALMS, TestNode.joining("b", one))) {
        publish(other, "new of b");
        awaitEvents(other, "new of a", "new of b");
        awaitEvents(one, "new of a", "new of b");
      }
    }
  }

  @Test
  void aNodeMovesItsEventsAwayBeforeItLeaves() throws IOException {
    try (TestNode one = TestNode.start(first, REALMS, TestNode.clustered("a"))) {
      setHistory(one.administrator(), 1);
      try (TestNode leaving = TestNode.start(second, REALMS, TestNode.joining("b", one))) {
        publish(leaving, "only on b");

        leaving.administrator().call("starling.cluster.leave").join();
      }

      awaitEvents(one, "only on b");
    }
  }

  @Test
  void aNodeThatCannotMoveItsEventsLeavesOnlyByForce() throws IOException {
    try (TestNode one = TestNode.start(first, REALMS, TestNode.clustered("a"))) {
      WampClient root = one.administrator();
      setHistory(root, 1);
      TestNode.start(second, REALMS, TestNode.joining("b", one)).close();
      publish(one, "only on a");

      assertThatThrownBy(() -> root.call("starling.cluster.leave").join())
          .hasMessageContainingAll(TOPIC, "The node stays in the cluster");

      CallRequest forced =
          CallRequest.to("starling.cluster.leave").withKwargs(Map.of("force", true));
      assertThat(root.call(forced).join().args()).singleElement().extracting("name").isEqualTo("a");
    }
  }

  @Test
  void eventsThatANodeAcknowledgesBeforeItLearnsOfTheDeletionAreReported() throws IOException {
    try (TestNode one = TestNode.start(first, REALMS, TestNode.clustered("a"))) {
      setHistory(one.administrator(), 1);
      try (TestNode other = TestNode.start(second, REALMS, TestNode.joining("b", one))) {
        publish(other, "before");
      }
      one.administrator()
          .call(
              CallRequest.to("starling.history.delete")
                  .withArgs("shop", TOPIC)
                  .withKwargs(Map.of("force", true)))
          .join();
    }
    try (TestNode alone = TestNode.start(second, REALMS, TestNode.clustered("b", NO_WAIT))) {
      publish(alone, "after");
    }

    try (TestNode one = TestNode.start(first, REALMS, TestNode.clustered("a", NO_WAIT));
        TestNode other = TestNode.start(second, REALMS, TestNode.joining("b", one))) {
      WampClient root = other.administrator();
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () -> {
                assertThat(root.call("starling.alarm.list").join().value().toString())
                    .contains("durable_data_lost", "history " + TOPIC);
                assertThat(root.call("starling.why.dropped").join().value().toString())
                    .contains("node=b", "cause=history_deleted", "number=1");
              });
    }
  }
}
