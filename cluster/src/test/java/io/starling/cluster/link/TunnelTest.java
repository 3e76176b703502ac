package io.starling.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import io.starling.cluster.port.ClusterCounter;
import io.starling.cluster.port.ClusterSettings.Limits;
import io.starling.cluster.port.ClusterStatus.State;
import io.starling.router.port.NodeMessage.Published;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.Told;
import io.starling.router.port.WhenFull;
import io.starling.testing.FreePorts;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import io.starling.testing.Sweep;
import io.starling.testing.Tier;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;

/**
 * Two nodes that find nobody where the other one should be, and a third one that has connected to
 * both.
 */
@FullTier
class TunnelTest {

  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final Uri REALM = Uri.of("realm1");
  private static final Uri TOPIC = Uri.of("com.example.topic");

  private final List<TestNode> nodes = new ArrayList<>();

  private TestNode start(TestNode.Plan plan) throws IOException {
    TestNode node = plan.start();
    nodes.add(node);
    return node;
  }

  @AfterEach
  void stop() {
    nodes.forEach(TestNode::close);
    nodes.forEach(node -> assertThat(node.core.mistakes).isEmpty());
  }

  private TestNode unreachable(String name) throws IOException {
    return start(TestNode.named(name).advertise(FreePorts.next()));
  }

  @Test
  @Execution(CONCURRENT)
  @Sweep
  void aThirdNodeCarriesTheLinkOfTwoThatCannotReachEachOther() throws Exception {
    TestNode a = unreachable("a");
    TestNode b = unreachable("b");
    TestNode c = start(TestNode.named("c").join(a, b));

    a.awaitLinks("b", "c");
    b.awaitLinks("a", "c");

    // If both nodes dial at once, there are two tunnels until the redundant one has closed.
    await().untilAsserted(() -> assertThat(c.mesh.counters().tunnels()).isEqualTo(1));
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(a.mesh.status().warnings())
                    .containsExactly(
                        "b and this node cannot connect to each other, so c relays their link;"
                            + " allow connections between their cluster listeners"));
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(b.mesh.status().warnings())
                    .containsExactly(
                        "a and this node cannot connect to each other, so c relays their link;"
                            + " allow connections between their cluster listeners"));
    int events = Tier.current() == Tier.LONG ? 2000 : 200;
    sendAndAwait(a, b, events);
    sendAndAwait(b, a, events);
  }

  @Test
  @Execution(CONCURRENT)
  void aCarriedLinkGoesStraightWhenItCanAndLosesNothing() throws Exception {
    int[] ports = FreePorts.next(2);
    TestNode a = start(TestNode.named("a").advertise(ports[0]));
    TestNode b = start(TestNode.named("b").advertise(ports[1]));
    TestNode c = start(TestNode.named("c").join(a, b));
    a.awaitLinks("b", "c");
    b.awaitLinks("a", "c");
    RemoteNode node = a.node("b");

    try (Traffic there = new Traffic(a, b);
        Traffic back = new Traffic(b, a);
        Cable _ = new Cable(ports[0], a.port());
        Cable _ = new Cable(ports[1], b.port())) {
      await().atMost(PATIENCE).until(() -> c.mesh.counters().tunnels() == 0);
      await().atMost(PATIENCE).until(() -> a.mesh.status().warnings().isEmpty());
      await().atMost(PATIENCE).until(() -> b.mesh.status().warnings().isEmpty());
      there.goOnFor(1000);
      back.goOnFor(1000);
      there.assertAllCame();
      back.assertAllCame();
      assertThat(a.node("b")).isSameAs(node);
    }
  }

  @Test
  @Execution(CONCURRENT)
  @LongTier
  void aLinkThatHasGoneStraightInPartEndsWhenItsCarrierHangs() throws Exception {
    int[] ports = FreePorts.next(2);
    TestNode a = start(TestNode.named("a").advertise(ports[0]));
    TestNode b = start(TestNode.named("b").advertise(ports[1]));
    TestNode c = start(TestNode.named("c").join(a, b));
    a.awaitLinks("b", "c");
    b.awaitLinks("a", "c");

    CountDownLatch over = new CountDownLatch(1);
    try (Cable toA = new Cable(ports[0], a.port(), 1);
        Cable toB = new Cable(ports[1], b.port(), 1)) {
      await().atMost(PATIENCE).until(() -> toA.isFull() || toB.isFull());
      c.standStill(over);

      a.awaitLinks();
      b.awaitLinks();
    } finally {
      over.countDown();
    }
  }

  @Test
  @Execution(CONCURRENT)
  void aNodeThatIsStoppingIsNotAskedToCarryALink() throws Exception {
    TestNode a = unreachable("a");
    TestNode c = start(TestNode.named("c").id(new UUID(0, 1)).join(a));
    a.awaitLinks("c");
    c.mesh.leave();
    a.awaitState("c", State.LEAVING);

    TestNode b = start(TestNode.named("b").advertise(FreePorts.next()).join(c));
    b.awaitState("c", State.LEAVING);
    TestNode d = start(TestNode.named("d").id(new UUID(0, 2)).join(a, b));

    a.awaitLinks("b", "c", "d");
    assertThat(d.mesh.counters().tunnels()).isPositive();
    assertThat(c.mesh.counters().tunnels()).isZero();
  }

  /** One node sends another one events without a pause. */
  private static final class Traffic implements AutoCloseable {

    private final RemoteNode node;
    private final TestNode from;
    private final TestNode to;
    private volatile int sent;
    private volatile boolean isOver;

    Traffic(TestNode from, TestNode to) {
      this.from = from;
      this.to = to;
      this.node = from.node(to.self().name());
      again();
    }

    private void again() {
      from.loop(0)
          .execute(
              () -> {
                if (!isOver) {
                  if (node.send(0, event(sent, "x".repeat(1000)), WhenFull.WAIT)) {
                    sent = sent + 1;
                  }
                  from.loop(0).schedule(this::again, 200, TimeUnit.MICROSECONDS);
                }
              });
    }

    void goOnFor(int events) {
      int end = sent + events;
      await().atMost(PATIENCE).until(() -> sent > end);
    }

    void assertAllCame() throws Exception {
      isOver = true;
      from.loop(0).submit(() -> {}).sync();
      await().atMost(PATIENCE).until(() -> to.core.eventCount.get() >= sent);
      assertThat(to.core.events).hasSize(sent).extracting(FakeCore.Came::id).isSorted();
    }

    @Override
    public void close() {
      isOver = true;
    }
  }

  private static void sendAndAwait(TestNode from, TestNode to, int count) throws Exception {
    RemoteNode node = from.node(to.self().name());
    String text = "x".repeat(10_000);
    for (int i = 0; i < count; i++) {
      int id = i;
      Callable<Boolean> attempt =
          () -> from.loop(0).submit(() -> node.send(0, event(id, text), WhenFull.SHED)).get();
      if (!attempt.call()) {
        await().atMost(PATIENCE).until(attempt);
      }
    }
    await().atMost(PATIENCE).until(() -> to.core.eventCount.get() == count);
    assertThat(to.core.events).extracting(FakeCore.Came::id).isSorted();
  }

  private static Published event(long id, Object payload) {
    return new Published(REALM, id, TOPIC, Receivers.ALL, Told.NOTHING, Payload.of(payload));
  }

  @Test
  @Execution(CONCURRENT)
  void aNodeCarriesNoMoreLinksThanItMay() throws Exception {
    TestNode a = unreachable("a");
    TestNode b = unreachable("b");
    Limits none =
        new Limits(
            16 << 20, Duration.ofSeconds(4), Duration.ofSeconds(10), 0, 16, Duration.ofSeconds(30));
    TestNode c = start(TestNode.named("c").limits(none).join(a, b));

    await().atMost(PATIENCE).until(() -> c.mesh.counters().get(ClusterCounter.TUNNELS_REFUSED) > 0);
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(a.mesh.status().warnings())
                    .singleElement()
                    .asString()
                    .startsWith("b is up, but this node cannot reach it"));
    assertThat(a.mesh.nodes()).extracting(RemoteNode::name).containsExactly("c");
    assertThat(a.mesh.outOfReach()).containsExactly("b");
  }
}
