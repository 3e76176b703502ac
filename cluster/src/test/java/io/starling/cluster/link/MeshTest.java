package io.starling.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import io.starling.cluster.port.ClusterCounter;
import io.starling.cluster.port.ClusterSettings;
import io.starling.cluster.port.ClusterSettings.Limits;
import io.starling.cluster.port.ClusterStatus.State;
import io.starling.cluster.port.ClusterStatus.Traffic;
import io.starling.router.port.IngressWait;
import io.starling.router.port.NodeMessage.Offered;
import io.starling.router.port.NodeMessage.Published;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.Told;
import io.starling.router.port.WhenFull;
import io.starling.testing.FreePorts;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** Several nodes in one process, with real sockets on loopback. */
@FullTier
class MeshTest {

  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final Uri REALM = Uri.of("realm1");
  private static final Uri TOPIC = Uri.of("com.example.topic");

  private final List<TestNode> nodes = new ArrayList<>();

  private TestNode start(TestNode.Plan plan) throws IOException {
    TestNode node = plan.start();
    nodes.add(node);
    return node;
  }

  private void stop(TestNode node) {
    nodes.remove(node);
    node.close();
  }

  @AfterEach
  void stop() {
    nodes.forEach(TestNode::close);
    nodes.forEach(node -> assertThat(node.core.mistakes).isEmpty());
  }

  private static Published event(long id, Object payload) {
    return new Published(REALM, id, TOPIC, Receivers.ALL, Told.NOTHING, Payload.of(payload));
  }

  private static Offered call(long number) {
    return new Offered(number, REALM, 2, 3, null, Told.NOTHING, false, false, 0, Payload.EMPTY);
  }

  // Finding each other.

  @Test
  void oneAddressIsEnoughForAllToFindEachOther() throws Exception {
    TestNode a = start(TestNode.named("a"));
    TestNode b = start(TestNode.named("b").join(a));
    TestNode c = start(TestNode.named("c").join(a));

    assertThat(a.mesh.awaitMembers(news -> {})).isTrue();
    assertThat(b.mesh.awaitMembers(news -> {})).isTrue();
    assertThat(c.mesh.awaitMembers(news -> {})).isTrue();
    a.awaitLinks("b", "c");
    b.awaitLinks("a", "c");
    c.awaitLinks("a", "b");
    await()
        .untilAsserted(() -> assertThat(a.ids.key()).isEqualTo(b.ids.key()).isEqualTo(c.ids.key()));
  }

  @Test
  void theSameListOnAllNodesDoesInAnyOrderOfStarting() throws Exception {
    int[] ports = FreePorts.next(3);
    TestNode c = start(TestNode.named("c").port(ports[2]).join(ports));
    TestNode a = start(TestNode.named("a").port(ports[0]).join(ports));
    TestNode b = start(TestNode.named("b").port(ports[1]).join(ports));

    assertThat(List.of(a, b, c))
        .allSatisfy(node -> assertThat(node.mesh.awaitMembers(news -> {})).isTrue());
    a.awaitLinks("b", "c");
    b.awaitLinks("a", "c");
    c.awaitLinks("a", "b");
    assertThat(a.mesh.counters().get(ClusterCounter.LINKS_OPENED)).isEqualTo(2);
    await().atMost(PATIENCE).until(() -> a.mesh.status().members().size() == 3);
  }

  @Test
  void aNodeWithoutOthersInItsListIsReadyAtOnce() throws Exception {
    int port = FreePorts.next();

    assertThat(start(TestNode.named("a").port(port).join(port)).mesh.awaitMembers(news -> {}))
        .isTrue();
    assertThat(start(TestNode.named("b")).mesh.awaitMembers(news -> {})).isTrue();
  }

  @Test
  void aNodeThatFindsNobodyGoesOnAloneAfterATime() throws Exception {
    int port = FreePorts.next();
    TestNode a = start(TestNode.named("a").join(port)).letTimePass();

    assertThat(a.mesh.awaitMembers(news -> {})).isFalse();

    assertThat(a.self().refused()).isNull();
    assertThat(a.member("127.0.0.1:" + port)).isNotNull();
    TestNode b = start(TestNode.named("b").port(port));
    a.awaitLinks("b");
    b.awaitLinks("a");
  }

  @Test
  void aNodeThatComesBackIsInAgainByItself() throws Exception {
    int port = FreePorts.next();
    UUID id = UUID.randomUUID();
    TestNode a = start(TestNode.named("a").id(id).port(port));
    TestNode b = start(TestNode.named("b").join(a));
    b.awaitLinks("a");
    RemoteNode before = b.node("a");

    stop(a);
    await().atMost(PATIENCE).until(() -> b.core.forgotten.contains(before));
    assertThat(before.isReachable()).isFalse();
    b.awaitState("a", State.DOWN);
    TestNode again = start(TestNode.named("a").id(id).port(port));

    b.awaitLinks("a");
    again.awaitLinks("b");
    assertThat(b.node("a")).isNotSameAs(before);
    assertThat(b.mesh.status().members()).hasSize(2);
  }

  // Who does not belong here.

  @Test
  void aNodeWithAnotherSecretIsRefusedAndSaysWhy() throws Exception {
    TestNode a = start(TestNode.named("a"));
    TestNode b = start(TestNode.named("b").secrets("another secret altogether").join(a));

    assertThat(b.mesh.awaitMembers(news -> {})).isFalse();

    assertThat(b.self().refused())
        .isEqualTo(
            ("127.0.0.1:%d refused this node: the secrets differ; cluster.secret must be the same"
                    + " on all nodes")
                .formatted(a.port()));
    String where = "127.0.0.1:" + b.port();
    a.awaitState(where, State.REFUSED);
    assertThat(a.member(where).refused()).startsWith(where + " was refused: the secrets differ;");
    assertThat(a.self().refused()).isNull();
    assertThat(a.mesh.counters().get(ClusterCounter.REFUSED_SECRET)).isPositive();
    assertThat(a.mesh.nodes()).isEmpty();
  }

  @Test
  void theSecretCanBeChangedNodeByNode() throws Exception {
    String before = "the secret as it was before";
    String after = "the secret that comes after";
    int[] ports = FreePorts.next(2);
    TestNode.Plan first = TestNode.named("a").port(ports[0]).join(ports);
    TestNode.Plan second = TestNode.named("b").port(ports[1]).join(ports);
    TestNode a = start(first.secrets(before));
    TestNode b = start(second.secrets(before));
    for (String[] step : new String[][] {{before, after}, {after, before}, {after}}) {
      a.awaitLinks("b");
      b.awaitLinks("a");
      stop(a);
      a = start(first.secrets(step));
      a.awaitLinks("b");
      b.awaitLinks("a");
      stop(b);
      b = start(second.secrets(step));
    }
    a.awaitLinks("b");
  }

  @Test
  void nodesOfAnotherClusterAreRefusedAtBothEnds() throws Exception {
    TestNode a = start(TestNode.named("a").cluster("prod"));
    TestNode b = start(TestNode.named("b").cluster("test").join(a));

    assertThat(b.mesh.awaitMembers(news -> {})).isFalse();

    assertThat(b.self().refused())
        .isEqualTo(
            ("127.0.0.1:%d is in cluster \"prod\", but this node is in \"test\";"
                    + " check cluster.name and cluster.join")
                .formatted(a.port()));
    a.awaitState("127.0.0.1:" + b.port(), State.REFUSED);
  }

  @Test
  @Execution(CONCURRENT)
  void aSecondNodeOfOneNameIsRefusedWhileTheFirstIsUp() throws Exception {
    TestNode a = start(TestNode.named("a"));
    TestNode first = start(TestNode.named("b").join(a));
    a.awaitLinks("b");
    int port = first.port();

    TestNode second = start(TestNode.named("b").join(a));

    assertThat(second.mesh.awaitMembers(news -> {})).isFalse();
    assertThat(second.self().refused())
        .isEqualTo(
            "a node named \"b\" is already running at 127.0.0.1:%d; set another node.name"
                .formatted(port));
    assertThat(a.node("b").isReachable()).isTrue();
    stop(first);
    second.awaitLinks("a");
    await().untilAsserted(() -> assertThat(second.self().refused()).isNull());
  }

  @Test
  @Execution(CONCURRENT)
  void aCopiedDataDirectoryIsRefusedWhileItsOriginalIsUp() throws Exception {
    UUID id = UUID.randomUUID();
    TestNode a = start(TestNode.named("a"));
    TestNode original = start(TestNode.named("b").id(id).join(a));
    a.awaitLinks("b");

    TestNode copy = start(TestNode.named("c").id(id).join(a));

    assertThat(copy.mesh.awaitMembers(news -> {})).isFalse();
    assertThat(copy.self().refused())
        .isEqualTo(
            ("the data directory was copied from node b, which runs at 127.0.0.1:%d; start"
                    + " with an empty data directory")
                .formatted(original.port()));
    assertThat(a.node("b").isReachable()).isTrue();

    TestNode another = start(TestNode.named("d").id(id).join(original));
    assertThat(another.mesh.awaitMembers(news -> {})).isFalse();
    assertThat(another.self().refused()).startsWith("the data directory was copied from node b");
  }

  @Test
  void strangersOnThePortDoNoHarm() throws Exception {
    TestNode a = start(TestNode.named("a"));
    byte[] noise = new byte[100_000];
    new Random(1).nextBytes(noise);
    byte[] http = "GET / HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    byte[] wamp = {0x7F, (byte) 0xF1, 0, 0};

    for (byte[] words : new byte[][] {http, wamp, noise, {}}) {
      try (Socket stranger = new Socket(InetAddress.getLoopbackAddress(), a.port())) {
        stranger.getOutputStream().write(words);
        stranger.shutdownOutput();
        stranger.getInputStream().readAllBytes();
      } catch (IOException reset) {
        // The node may close before it has read all.
      }
    }

    await()
        .atMost(PATIENCE)
        .until(() -> a.mesh.counters().get(ClusterCounter.REFUSED_FOREIGN) == 4);
    TestNode b = start(TestNode.named("b").join(a));
    b.awaitLinks("a");
    a.awaitLinks("b");
    assertThat(a.mesh.status().members()).hasSize(2);
  }

  // Certificates.

  @Test
  void withCertificatesOfOneAuthorityNoSecretIsNeeded(@TempDir Path directory) throws Exception {
    ClusterSettings.Tls ours = Certificates.create(directory, "ours");
    ClusterSettings.Tls others = Certificates.create(directory, "others");
    TestNode a = start(TestNode.named("a").secrets().tls(ours));
    TestNode b = start(TestNode.named("b").secrets().tls(ours).join(a));
    b.awaitLinks("a");

    TestNode stranger = start(TestNode.named("c").secrets().tls(others).join(a));
    await().until(() -> stranger.mesh.counters().get(ClusterCounter.REFUSED_TLS) > 0);

    assertThat(stranger.letTimePass().mesh.awaitMembers(news -> {})).isFalse();
    assertThat(stranger.mesh.nodes()).isEmpty();
  }

  // Calls and events.

  @Test
  void eachLoopsEventsArriveInOrderWhateverTheNumbersOfLoops() throws Exception {
    TestNode a = start(TestNode.named("a").loops(11));
    TestNode b = start(TestNode.named("b").loops(3).join(a));
    b.awaitLinks("a");
    a.awaitLinks("b");
    int each = 5_000;
    for (int loop = 0; loop < 11; loop++) {
      send(a, "b", loop, each);
    }
    for (int loop = 0; loop < 3; loop++) {
      send(b, "a", loop, each);
    }

    await().atMost(PATIENCE).until(() -> b.core.eventCount.get() == 11L * each);
    await().atMost(PATIENCE).until(() -> a.core.eventCount.get() == 3L * each);

    assertInOrder(a.core);
    assertInOrder(b.core);
    await().atMost(PATIENCE).until(() -> a.member("b").traffic().eventsSent() == 11L * each);
  }

  /** Events whose ids tell the loop and their number there, in some batches. */
  private static void send(TestNode from, String to, int loop, int count) {
    RemoteNode node = from.node(to);
    for (int batch = 0; batch < 10; batch++) {
      int first = batch * count / 10;
      from.loop(loop)
          .execute(
              () -> {
                for (int i = first; i < first + count / 10; i++) {
                  node.sendPaced(loop, event((long) loop << 32 | i, i));
                }
              });
    }
  }

  private static void assertInOrder(FakeCore core) {
    Map<Long, Long> last = new HashMap<>();
    for (FakeCore.Came event : core.events) {
      Long before = last.put(event.id() >> 32, event.id());
      assertThat(event.id() & 0xFFFFFFFFL)
          .isEqualTo(before == null ? 0 : (before & 0xFFFFFFFFL) + 1);
    }
  }

  @Test
  void aNodeThatDoesNotReadGetsNoMoreThanTheLimitAndCatchesUp() throws Exception {
    Limits limits =
        new Limits(
            4 << 20, Duration.ofSeconds(8), Duration.ofSeconds(10), 64, 16, Duration.ofSeconds(30));
    TestNode a = start(TestNode.named("a").loops(1).limits(limits));
    TestNode b = start(TestNode.named("b").loops(1).limits(limits).join(a));
    a.awaitLinks("b");
    b.awaitLinks("a");
    b.core.keepsUp = false;
    RemoteNode node = a.node("b");
    String text = "x".repeat(10_000);
    AtomicBoolean full = new AtomicBoolean();
    List<Long> sent = new ArrayList<>();

    while (!full.get()) {
      a.loop(0)
          .submit(
              () -> {
                if (node.send(0, awaitedEvent(sent.size(), text), WhenFull.SHED)) {
                  sent.add((long) sent.size());
                } else {
                  // Before the receiver's own queue is full, it is only late.
                  full.set(b.mesh.counters().get(ClusterCounter.BYTES_RECEIVED) > 16_700_000);
                }
              })
          .sync();
    }

    await().atMost(PATIENCE).until(() -> a.mesh.counters().queuedBytes() > 3 << 20);
    assertThat(a.mesh.counters().queuedBytes()).isLessThan(5 << 20);
    assertThat(a.mesh.counters().get(ClusterCounter.DROPPED)).isPositive();
    assertThat(node.takesCalls()).isTrue();
    assertThat(node.keepsUp(REALM)).isFalse();
    assertThat(node.keepsUp(Uri.of("other"))).isTrue();
    b.core.keepsUp = true;
    await().atMost(PATIENCE).until(() -> b.core.eventCount.get() == sent.size());
    assertThat(node.keepsUp(REALM)).isTrue();
    assertInOrder(b.core);
  }

  @Test
  @Execution(CONCURRENT)
  void aLinkEndsWhenWhatCannotBeDroppedDoesNotGetThrough() throws Exception {
    Limits limits =
        new Limits(
            1 << 20, Duration.ofSeconds(4), Duration.ofSeconds(10), 64, 16, Duration.ofSeconds(30));
    TestNode a = start(TestNode.named("a").loops(1).limits(limits));
    TestNode b = start(TestNode.named("b").loops(1).limits(limits).join(a));
    a.awaitLinks("b");
    b.awaitLinks("a");
    b.core.keepsUp = false;
    RemoteNode node = a.node("b");
    String text = "x".repeat(100_000);

    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(100))
        .until(
            () -> {
              int count = a.mesh.counters().queuedBytes() < 4 << 20 ? 10 : 1;
              a.loop(0).submit(() -> sendTimes(count, node, text)).sync();
              return !node.isReachable();
            });

    await().atMost(PATIENCE).until(() -> a.core.forgotten.contains(node));
    b.core.keepsUp = true;
    a.awaitLinks("b");
  }

  private static void sendTimes(int count, RemoteNode node, String text) {
    for (int i = 0; i < count; i++) {
      node.sendPaced(0, awaitedEvent(i, text));
    }
  }

  /** A busy node stops reading for these, because it may not drop them. */
  private static Published awaitedEvent(long id, String text) {
    return new Published(
        REALM,
        id,
        Uri.of("news"),
        Receivers.ALL,
        Told.NOTHING,
        null,
        new IngressWait(1, 1_000),
        Payload.of(text));
  }

  // Breaking.

  @Test
  void whatWasUnderWayWhenALinkBrokeIsCounted() throws Exception {
    TestNode a = start(TestNode.named("a").loops(1));
    try (Cable cable = new Cable(a.port())) {
      TestNode b = start(TestNode.named("b").loops(1).join(cable.port()));
      a.awaitLinks("b");
      b.awaitLinks("a");
      cable.cutAfter(100_000);
      RemoteNode before = b.node("a");

      send(b, "a", 0, 50_000);

      await().atMost(PATIENCE).until(() -> b.core.forgotten.contains(before));
      b.awaitLinks("a");
      await()
          .untilAsserted(
              () -> {
                Traffic traffic = b.member("a").traffic();
                assertThat(traffic.eventsSent()).isEqualTo(50_000);
                assertThat(traffic.eventsLost())
                    .isPositive()
                    .isEqualTo(50_000 - a.core.eventCount.get());
              });
      assertInOrder(a.core);
    }
  }

  @Test
  void whatALoopSendsBeforeItHearsOfTheEndIsCountedAsLost() throws Exception {
    TestNode a = start(TestNode.named("a").loops(1));
    try (Cable cable = new Cable(a.port())) {
      TestNode b = start(TestNode.named("b").loops(1).join(cable.port()));
      a.awaitLinks("b");
      b.awaitLinks("a");
      RemoteNode before = b.node("a");
      cable.cut();
      await().atMost(PATIENCE).until(() -> b.core.forgotten.contains(before));
      CountDownLatch sent = new CountDownLatch(1);
      b.standStill(sent);

      b.loop(0).submit(() -> before.sendPaced(0, event(1, "late"))).sync();
      sent.countDown();

      b.awaitLinks("a");
      await()
          .untilAsserted(
              () ->
                  assertThat(b.member("a").traffic())
                      .returns(1L, Traffic::eventsSent)
                      .returns(1L, Traffic::eventsLost));
    }
  }

  @Test
  @Execution(CONCURRENT)
  @LongTier
  void nodesFindTogetherAgainWhereverTheirConnectionsAreCut() throws Exception {
    TestNode a = start(TestNode.named("a"));
    try (Cable cable = new Cable(a.port())) {
      TestNode b = start(TestNode.named("b").join(cable.port()));
      for (int i = 0; i < 15; i++) {
        cable.cutAfter(i * 800L);
        b.awaitLinks("a");
        a.awaitLinks("b");
        RemoteNode before = b.awaitNode("a");
        cable.cut();
        await().atMost(PATIENCE).until(() -> b.core.forgotten.contains(before));
      }
      b.awaitLinks("a");
    }
  }

  @Test
  @Execution(CONCURRENT)
  void aCableThatIsPulledShowsWithinSeconds() throws Exception {
    Limits limits =
        new Limits(
            16 << 20,
            Duration.ofMillis(400),
            Duration.ofSeconds(5),
            64,
            16,
            Duration.ofSeconds(30));
    TestNode a = start(TestNode.named("a").limits(limits));
    try (Cable cable = new Cable(a.port())) {
      TestNode b = start(TestNode.named("b").limits(limits).join(cable.port()));
      a.awaitLinks("b");
      b.awaitLinks("a");
      RemoteNode node = a.awaitNode("b");
      cable.pull();

      await().atMost(PATIENCE).until(() -> !node.takesCalls());
      await().atMost(PATIENCE).until(() -> !node.isReachable());
      await().atMost(PATIENCE).until(() -> a.core.forgotten.contains(node));

      cable.plugIn();
      a.awaitLinks("b");
      b.awaitLinks("a");
    }
  }

  @Test
  @Execution(CONCURRENT)
  void aNodeThatStoodStillDoesNotBlameTheOthers() throws Exception {
    // The pause of 9 s is longer than b waits for a (8 s), and much shorter than a waits (16 s).
    Limits patient =
        new Limits(
            16 << 20,
            Duration.ofSeconds(8),
            Duration.ofSeconds(10),
            64,
            16,
            Duration.ofSeconds(30));
    TestNode a = start(TestNode.named("a").limits(patient));
    TestNode b = start(TestNode.named("b").join(a));
    a.awaitLinks("b");
    b.awaitLinks("a");
    RemoteNode node = b.node("a");
    CountDownLatch over = new CountDownLatch(1);

    b.standStill(over);
    long until = System.nanoTime() + Duration.ofSeconds(9).toNanos();
    await().atMost(PATIENCE).until(() -> System.nanoTime() > until);
    over.countDown();
    long heard = b.member("a").heardMillis();

    await().atMost(PATIENCE).until(() -> b.member("a").heardMillis() > heard + 500);
    assertThat(node.isReachable()).isTrue();
  }

  @Test
  @Execution(CONCURRENT)
  void aNodeThatHangsIsDownAndNobodyIsBlamedWhenItGoesOn() throws Exception {
    Limits impatient =
        new Limits(
            16 << 20,
            Duration.ofMillis(300),
            Duration.ofMillis(1500),
            64,
            16,
            Duration.ofSeconds(30));
    int[] ports = FreePorts.next(2);
    TestNode a = start(TestNode.named("a").port(ports[0]).join(ports).limits(impatient));
    TestNode b = start(TestNode.named("b").port(ports[1]).join(ports).limits(impatient));
    a.awaitLinks("b");
    b.awaitLinks("a");
    long before = refused(a) + refused(b);
    CountDownLatch over = new CountDownLatch(1);

    b.standStill(over);
    a.awaitState("b", State.DOWN);
    long until = System.nanoTime() + Duration.ofSeconds(4).toNanos(); // It is dialled meanwhile.
    await().atMost(PATIENCE).until(() -> System.nanoTime() > until);
    State then = a.member("b").state();
    over.countDown();

    a.awaitLinks("b");
    b.awaitLinks("a");
    assertThat(then).isEqualTo(State.DOWN);
    assertThat(refused(a) + refused(b)).isEqualTo(before);
  }

  private static long refused(TestNode node) {
    return node.mesh.counters().get(ClusterCounter.REFUSED_FOREIGN)
        + node.mesh.counters().get(ClusterCounter.REFUSED_TLS);
  }

  @Test
  void aNodeGoesOnSayingThatItIsThereAfterABug() throws Exception {
    TestNode a = start(TestNode.named("a"));
    AtomicInteger asked = new AtomicInteger();

    a.sessions =
        () -> {
          if (asked.incrementAndGet() == 1) {
            throw new IllegalStateException("a bug");
          }
          return 0;
        };

    await().atMost(PATIENCE).until(() -> asked.get() > 1);
  }

  @Test
  @Execution(CONCURRENT)
  void theSessionsOfALostNodeAreOverButNotThoseThatItHasEndedItself() throws Exception {
    TestNode a = start(TestNode.named("a"));
    TestNode b = TestNode.named("b").join(a).start();
    TestNode c = TestNode.named("c").join(a).start();
    a.awaitLinks("b", "c");
    c.awaitLinks("a", "b");
    UUID lost = a.node("b").process();
    UUID stopped = a.node("c").process();

    c.mesh.leave();
    a.awaitState("c", State.LEAVING);
    c.close();
    b.close();

    await().atMost(PATIENCE).until(() -> a.core.mourned.contains(lost));
    assertThat(a.core.mourned).containsExactly(lost);
    assertThat(a.core.left).containsExactly(stopped);
  }

  @Test
  void aNodeThatStopsAnswersTheCallsThatAreOnTheirWayToIt() throws Exception {
    TestNode a = start(TestNode.named("a"));
    TestNode b = TestNode.named("b").join(a).start();
    a.awaitLinks("b");
    b.awaitLinks("a");
    RemoteNode node = a.node("b");
    CompletableFuture<Void> answered = new CompletableFuture<>();
    a.core.answered = answered;
    b.mesh.leave();

    a.loop(0).submit(() -> node.sendPaced(0, call(1))).sync();
    CompletableFuture<Void> closed = CompletableFuture.runAsync(b::close);
    await().atMost(PATIENCE).until(() -> !b.core.calls.isEmpty());
    answered.complete(null);

    closed.get(60, TimeUnit.SECONDS);
    await().atMost(PATIENCE).until(() -> a.core.forgotten.contains(node));
    assertThat(b.core.flushes).containsExactly("a");
    assertThat(a.core.gapNotices).hasValue(0);
  }

  /** Node a sends 1,000 events to a node that handles none, stops, and returns when that knows. */
  private RemoteNode stopAfterABurstTo(TestNode busy, int eventBytes) throws Exception {
    TestNode a = TestNode.named("a").join(busy).start();
    a.awaitLinks("busy");
    busy.awaitLinks("a");
    RemoteNode receiver = a.node("busy");
    RemoteNode sender = busy.node("a");
    busy.core.keepsUp = false;
    busy.core.causesBursts = true;
    a.core.flushed = new CompletableFuture<>();
    Runnable burst =
        () ->
            LongStream.rangeClosed(1, 1_000)
                .forEach(id -> receiver.sendPaced(0, awaitedEvent(id, "x".repeat(eventBytes))));

    a.loop(0).submit(burst).sync();
    a.mesh.leave();
    a.close();
    await().atMost(PATIENCE).until(() -> busy.core.forgotten.contains(sender));
    return sender;
  }

  @Test
  @Execution(CONCURRENT)
  void aBusyNodeDeliversAllEventsOfAStoppedNodeAfterTheLinkHasEnded() throws Exception {
    TestNode busy = start(TestNode.named("busy"));
    RemoteNode stopped = stopAfterABurstTo(busy, 10_000); // More than the sockets hold.
    assertThat(stopped.hasUnroutedEvents()).isTrue();

    busy.core.keepsUp = true;

    await().atMost(PATIENCE).until(() -> busy.core.eventCount.get() == 1_000);
    assertThat(busy.core.events.stream().map(FakeCore.Came::id)).isSorted();
    await().atMost(PATIENCE).until(() -> !stopped.hasUnroutedEvents());
  }

  @Test
  @Execution(CONCURRENT)
  void eventsThatAStoppedNodeCouldNotSendAreCountedAndReported() throws Exception {
    Limits small =
        new Limits(
            1 << 20, Duration.ofSeconds(8), Duration.ofSeconds(10), 64, 16, Duration.ofSeconds(30));
    TestNode busy = start(TestNode.named("busy").limits(small));
    stopAfterABurstTo(busy, 30_000);

    busy.core.keepsUp = true;

    await().atMost(PATIENCE).until(() -> busy.core.gapNotices.get() == 1);
    assertThat(busy.mesh.counters().get(ClusterCounter.EVENTS_LOST))
        .isPositive()
        .isEqualTo(1_000 - busy.core.eventCount.get());
  }

  @Test
  @Execution(CONCURRENT)
  void whoLeavesGetsNoNewCalls() throws Exception {
    TestNode a = start(TestNode.named("a"));
    TestNode b = start(TestNode.named("b").join(a));
    a.awaitLinks("b");
    b.awaitLinks("a");

    b.mesh.leave();

    a.awaitState("b", State.LEAVING);
    assertThat(a.node("b").takesCalls()).isFalse();
    assertThat(a.node("b").isResponsive()).isTrue();
    assertThat(a.node("b").isReachable()).isTrue();
    TestNode c = start(TestNode.named("c").join(a));
    c.awaitState("b", State.LEAVING);
  }
}
