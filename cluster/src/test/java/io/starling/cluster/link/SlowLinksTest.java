package io.starling.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import io.starling.cluster.port.ClusterSettings.Limits;
import io.starling.router.port.RemoteNode;
import io.starling.testing.FreePorts;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;

/** Nodes whose links open late, or slowly. */
@Execution(CONCURRENT)
@FullTier
class SlowLinksTest {

  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  private int advertisedPort;

  @BeforeEach
  void choosePort() throws IOException {
    advertisedPort = FreePorts.next();
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : opened) {
      each.close();
    }
  }

  private <T extends AutoCloseable> T open(T resource) {
    opened.push(resource);
    return resource;
  }

  private static Limits withoutTunnels(Duration handshakeTimeout) {
    Limits usual = TestNode.TOLERANT;
    return new Limits(
        usual.queueBytes(),
        usual.silence(),
        handshakeTimeout,
        0,
        usual.ringThreshold(),
        usual.idleTimeout());
  }

  private record Joining(TestNode node, TestNode unreachable) {}

  /** Returns when a new node has found out that it cannot connect to one of two members. */
  private Joining joinWithOneMemberOutOfReach() throws IOException {
    Limits limits = withoutTunnels(TestNode.TOLERANT.handshakeTimeout());
    TestNode a = open(TestNode.named("a").limits(limits).start());
    TestNode b = open(TestNode.named("b").advertise(advertisedPort).join(a).start());
    a.awaitLinks("b");
    TestNode c = open(TestNode.named("c").advertise(FreePorts.next()).join(a).start());
    await()
        .atMost(PATIENCE)
        .until(() -> c.mesh.status().warnings().stream().anyMatch(it -> it.startsWith("b is up")));
    return new Joining(c, b);
  }

  @Test
  void aNodeIsNotReadyBeforeItIsLinkedToAllMembersThatAreUp() throws Exception {
    Joining joining = joinWithOneMemberOutOfReach();
    assertThat(joining.node.mesh.isReady()).isFalse();

    open(new Cable(advertisedPort, joining.unreachable.port()));

    assertThat(joining.node.mesh.awaitMembers(_ -> {})).isTrue();
    assertThat(joining.node.mesh.nodes()).map(RemoteNode::name).containsOnly("a", "b");
  }

  @Test
  void aNodeGivesUpOnAMemberThatStaysOutOfReach() throws Exception {
    TestNode node = joinWithOneMemberOutOfReach().node;

    assertThat(node.letTimePass().mesh.awaitMembers(_ -> {})).isTrue();

    assertThat(node.mesh.isReady()).isTrue();
    assertThat(node.mesh.outOfReach()).containsExactly("b");
  }

  @Test
  void nodesLinkAgainThoughEveryHandshakeTakesLongerThanItsTimeout() throws Exception {
    Limits limits = withoutTunnels(Duration.ofMillis(700));
    TestNode a = open(TestNode.named("a").limits(limits).start());
    Cable cable = open(new Cable(a.port()));
    TestNode b =
        open(
            TestNode.named("b")
                .limits(limits)
                .advertise(advertisedPort)
                .join(cable.port())
                .start());
    a.awaitLinks("b");
    RemoteNode before = b.awaitNode("a");

    cable.delayNewConnections(Duration.ofMillis(900));
    cable.cut();

    await().atMost(PATIENCE).until(() -> b.core.forgotten.contains(before));
    b.awaitLinks("a");
    a.awaitLinks("b");
  }
}
