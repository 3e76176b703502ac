package io.starling.events.node;

import static io.starling.simulator.VirtualWait.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.PublishRequest;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.simulator.InVirtualTime;
import io.starling.testing.FullTier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Subscribers with {@code x_after} in a cluster of whole nodes. */
@FullTier
@InVirtualTime
class ClusterFollowersTest {

  private static final String TOPIC = "com.shop.sold";
  private static final String REALMS =
      """
      realms:
        - uri: shop
          security_enabled: false
          event_history: [{uri: com.shop.sold, durable: true}]
      """;

  @TempDir private Path folder;
  private final Deque<TestNode> nodes = new ArrayDeque<>();

  @AfterEach
  void stopAll() {
    nodes.forEach(TestNode::close);
  }

  private TestNode start(String disk, String... settings) throws Exception {
    nodes.push(TestNode.start(Files.createDirectories(folder.resolve(disk)), REALMS, settings));
    Thread.sleep(Duration.ofSeconds(3)); // Links and repairs settle.
    return nodes.getFirst();
  }

  private void stop(TestNode node) {
    nodes.remove(node);
    node.close();
  }

  private static WampClient join(TestNode node) {
    return node.join("shop", Authentication.anonymous());
  }

  private static BlockingQueue<Object> follow(TestNode node) {
    BlockingQueue<Object> events = new LinkedBlockingQueue<>();
    join(node)
        .subscribe(
            SubscribeRequest.to(TOPIC).withAfter("earliest"),
            event -> events.add(event.args().getFirst()))
        .join();
    return events;
  }

  private static void publish(List<WampClient> inTurn, long first, long last) {
    for (long number = first; number <= last; number++) {
      inTurn
          .get((int) (number % inTurn.size()))
          .publish(PublishRequest.to(TOPIC).withArgs(number).withAcknowledge())
          .join();
    }
  }

  private static List<Long> numbers(long last) {
    return LongStream.rangeClosed(1, last).boxed().toList();
  }

  @Test
  void pushedEventsOfSeveralWritersArriveInOrderWithoutATimeout() throws Exception {
    TestNode first = start("a", TestNode.clustered("a"));
    TestNode second = start("b", TestNode.joining("b", first));
    TestNode third = start("c", TestNode.joining("c", first));
    BlockingQueue<Object> onWriter = follow(first);
    BlockingQueue<Object> elsewhere = follow(third);
    List<WampClient> publishers = List.of(join(first), join(second));
    WampClient administrator = third.administrator();
    Thread.sleep(Duration.ofSeconds(1));

    publish(publishers, 1, 300);
    Thread.sleep(Duration.ofMillis(100)); // Less than the wait for a lost push.

    assertThat(List.<Object>copyOf(onWriter)).isEqualTo(numbers(300));
    assertThat(List.<Object>copyOf(elsewhere)).isEqualTo(numbers(300));
    assertThat(TestNode.outcome(administrator, "starling.node.status")).contains("pushed_events");
    Thread.sleep(Duration.ofSeconds(3));
    assertThat(TestNode.outcome(administrator, "starling.node.status"))
        .doesNotContain("pushed_events");
  }

  @Test
  void aNewReaderWaitsForTheWriterIfTheEarlierReplicaWasOnAReplacedDisk() throws Exception {
    TestNode writer = start("a", TestNode.clustered("a"));
    TestNode firstReplica = start("b", TestNode.joining("b", writer));
    List<WampClient> publisher = List.of(join(writer));
    publish(publisher, 1, 10);
    TestNode laterReplica = start("c", TestNode.joining("c", writer));
    stop(firstReplica);
    publish(publisher, 11, 20);
    stop(writer);
    var _ = start("new disk of b", TestNode.joining("b", laterReplica));

    BlockingQueue<Object> events = follow(laterReplica);
    Thread.sleep(Duration.ofSeconds(6));
    var _ = start("a", TestNode.joining("a", laterReplica));

    await().until(() -> events.contains(20L));
    assertThat(List.<Object>copyOf(events)).isEqualTo(numbers(20));
  }
}
