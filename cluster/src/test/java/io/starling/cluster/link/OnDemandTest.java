package io.starling.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import io.starling.cluster.port.ClusterCounter;
import io.starling.cluster.port.ClusterCounters;
import io.starling.cluster.port.ClusterSettings.Limits;
import io.starling.cluster.port.ClusterSettings.Tls;
import io.starling.router.port.NodeMessage.Published;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.Route;
import io.starling.router.port.Told;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** Real links of four nodes on the ring a, b, c, d. The links a-c and b-d close when idle. */
@FullTier
class OnDemandTest {

  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final Uri REALM = Uri.of("realm1");
  private static final int LOOPS = 2;
  private static final int BURST = 1000;
  private static final Limits RING =
      new Limits(
          16 << 20, Duration.ofSeconds(3), Duration.ofSeconds(20), 64, 2, Duration.ofMillis(100));

  private final List<TestNode> nodes = new ArrayList<>();
  private TestNode a;
  private TestNode c;

  private void start(UnaryOperator<TestNode.Plan> settings) throws IOException {
    for (String name : List.of("a", "b", "c", "d")) {
      startNode(
          name, RING, plan -> settings.apply(nodes.isEmpty() ? plan : plan.join(nodes.getFirst())));
    }
    a = nodes.get(0);
    c = nodes.get(2);
    awaitIdle();
  }

  /** Starts the ring so that c reaches a through a cable, which no other node uses. */
  private Cable startWithCable(Limits limits) throws IOException {
    return startWithCable(limits, UnaryOperator.identity());
  }

  private Cable startWithCable(Limits limits, UnaryOperator<TestNode.Plan> settings)
      throws IOException {
    a = startNode("a", limits, settings);
    Cable cable = new Cable(a.port());
    startNode("b", limits, plan -> settings.apply(plan.join(a)));
    c = startNode("c", limits, plan -> settings.apply(plan.join(cable.port())));
    c.awaitLinks("a", "b");
    startNode("d", limits, plan -> settings.apply(plan.join(a)));
    awaitIdle();
    // A link that is still closing counts as idle, but ends if its connection breaks.
    await().atMost(PATIENCE).until(cable::isUnused);
    return cable;
  }

  private TestNode startNode(String name, Limits limits, UnaryOperator<TestNode.Plan> settings)
      throws IOException {
    TestNode.Plan plan = TestNode.named(name).id(new UUID(1, nodes.size())).loops(LOOPS);
    nodes.add(settings.apply(plan.limits(limits)).start());
    return nodes.getLast();
  }

  @AfterEach
  void stop() {
    nodes.forEach(TestNode::close);
    nodes.forEach(node -> assertThat(node.core.mistakes).isEmpty());
  }

  private void awaitIdle() {
    await()
        .atMost(PATIENCE)
        .until(
            () ->
                nodes.stream()
                    .map(node -> node.mesh.counters())
                    .allMatch(counters -> counters.links() == 3 && counters.connectedLinks() == 2));
  }

  @Test
  @Execution(CONCURRENT)
  void eitherEndReopensTheLinkAndNoEventIsLostOrReordered() throws IOException {
    start(UnaryOperator.identity());
    List<RemoteNode> before = List.of(a.node("c"), c.node("a"));

    publish(a, "c", 0);
    awaitEvents(c, BURST);
    awaitIdle();
    publish(c, "a", 0);
    awaitEvents(a, BURST);
    awaitIdle();
    publish(a, "c", BURST);
    publish(c, "a", BURST);

    awaitEvents(a, 2 * BURST);
    awaitEvents(c, 2 * BURST);
    assertThat(before).allMatch(RemoteNode::isReachable);
  }

  /**
   * A link also reopens when a relayed message is acknowledged late, so a stall can spoil some
   * rounds. A check that opened the link would spoil all of them.
   */
  @Test
  @Execution(CONCURRENT)
  void routeChecksLeaveAnIdleLinkClosed() throws IOException {
    try (Cable cable =
        startWithCable(RING, plan -> plan.checkRoutesEvery(Duration.ofMillis(100)))) {
      await().atMost(PATIENCE).until(() -> staysUnusedForTwoRounds(cable));
    }
  }

  private boolean staysUnusedForTwoRounds(Cable cable) {
    int connections = cable.connections();
    boolean wasUnused = cable.isUnused();
    ClusterCounters counters = a.mesh.counters();
    long twoRounds = counters.get(ClusterCounter.ROUTE_CHECKS) + 2L * nodes.size();
    await().atMost(PATIENCE).until(() -> counters.get(ClusterCounter.ROUTE_CHECKS) >= twoRounds);
    return wasUnused && cable.connections() == connections && counters.connectedLinks() == 2;
  }

  @Test
  @Execution(CONCURRENT)
  void aLinkWhosePathDropsAllPacketsReopensThroughANeighbour() throws IOException {
    try (Cable cable = startWithCable(RING)) {
      List<RemoteNode> before = List.of(a.node("c"), c.node("a"));
      cable.pull();

      publish(c, "a", 0);

      awaitEvents(a, BURST);
      assertThat(before).allMatch(RemoteNode::isReachable);
      cable.plugIn();
    }
  }

  @Test
  @Execution(CONCURRENT)
  void aLinkWhosePathRefusesConnectionsReopensThroughANeighbour() throws IOException {
    startWithCable(RING).close();
    List<RemoteNode> before = List.of(a.node("c"), c.node("a"));

    publish(a, "c", 0);
    awaitEvents(c, BURST);
    awaitIdle();
    publish(c, "a", 0);
    awaitEvents(a, BURST);

    assertThat(before).allMatch(RemoteNode::isReachable);
  }

  /** The pause is shorter than the silence limit, but delays the answers to relayed probes. */
  @Test
  @Execution(CONCURRENT)
  void aRefusedConnectionDoesNotEndTheLinkToANodeThatPauses() throws IOException {
    startWithCable(RING).close();
    RemoteNode before = c.node("a");
    CountDownLatch ticks = new CountDownLatch(5);
    c.sessions =
        () -> {
          ticks.countDown();
          return 0;
        };
    a.standStill(ticks);

    publish(c, "a", 0);

    await()
        .atMost(PATIENCE)
        .until(() -> !before.isReachable() || a.core.events.size() >= LOOPS * BURST);
    assertThat(before.isReachable()).as("the link is up").isTrue();
    awaitEvents(a, BURST);
  }

  @Test
  @Execution(CONCURRENT)
  void eventsThatWaitForAConnectionAreCountedWhenTheLinkEnds() throws Exception {
    Limits noTunnels =
        new Limits(
            RING.queueBytes(), RING.silence(), RING.handshakeTimeout(), 0, 2, RING.idleTimeout());
    startWithCable(noTunnels).close();
    publish(c, "a", 0);
    await()
        .atMost(PATIENCE)
        .until(() -> c.mesh.counters().get(ClusterCounter.EVENTS_SENT) == LOOPS * BURST);

    nodes.remove(a);
    a.close();

    c.awaitLinks("b", "d");
    assertThat(c.mesh.counters().get(ClusterCounter.EVENTS_LOST)).isEqualTo(LOOPS * BURST);
  }

  /** The nodes also have a secret, so the dialer checks whose certificate it is. */
  @Test
  @Execution(CONCURRENT)
  void aClosedLinkReopensAfterTheCertificatesWereRenewed(@TempDir Path directory) throws Exception {
    Tls files = Certificates.create(directory, "cluster");
    start(plan -> plan.tls(files));
    RemoteNode before = a.node("c");
    X509Certificate first = c.mesh.servedTls().certificate();

    Certificates.renew(files, "cluster");
    nodes.forEach(node -> node.mesh.reloadCertificates());
    publish(a, "c", 0);

    awaitEvents(c, BURST);
    assertThat(c.mesh.servedTls().certificate()).isNotEqualTo(first);
    assertThat(before.isReachable()).isTrue();
  }

  private static void publish(TestNode from, String to, long first) {
    RemoteNode node = from.node(to);
    for (int i = 0; i < LOOPS; i++) {
      int loop = i;
      from.loop(loop)
          .execute(
              () ->
                  LongStream.range(first, first + BURST)
                      .forEach(id -> node.sendPaced(loop, event(id))));
    }
  }

  private static Published event(long id) {
    return new Published(
        REALM, id + 1, Uri.of("topic"), Receivers.ALL, Told.NOTHING, Payload.of("x".repeat(100)));
  }

  private static void awaitEvents(TestNode node, int perLoop) {
    await().atMost(PATIENCE).until(() -> node.core.events.size() >= LOOPS * perLoop);
    for (int i = 0; i < LOOPS; i++) {
      int loop = i;
      assertThat(node.core.events.stream().filter(it -> it.loop() == loop).map(FakeCore.Came::id))
          .isEqualTo(LongStream.rangeClosed(1, perLoop).boxed().toList());
    }
  }

  @Test
  @Execution(CONCURRENT)
  void routesAndAGracefulStopReachANodeWithoutConnections() throws IOException {
    start(UnaryOperator.identity());
    Route route = new Route.Interest(MatchPolicy.EXACT, Uri.of("topic"), 1);
    CompletableFuture<List<Route>> installed = new CompletableFuture<>();

    a.routes.changed(REALM, route, true);
    a.mesh.whenInstalled(() -> installed.complete(c.core.routes.get("a")));

    assertThat(installed).succeedsWithin(PATIENCE).isEqualTo(List.of(route));

    UUID process = c.node("a").process();
    a.mesh.leave();
    nodes.remove(a);
    a.close();

    c.awaitLinks("b", "d");
    assertThat(c.core.left).containsExactly(process);
    await().atMost(PATIENCE).until(() -> nodes.getFirst().mesh.counters().connectedLinks() == 2);
  }
}
