package io.starling.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.cluster.port.ClusterMember;
import io.starling.cluster.port.ClusterSettings.Limits;
import io.starling.router.port.RemoteNode;
import io.starling.testing.LongTier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Real links of nodes that monitor only two neighbours. */
@LongTier
class RingTest {

  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final Limits RING =
      new Limits(
          16 << 20, Duration.ofSeconds(4), Duration.ofSeconds(10), 64, 2, Duration.ofSeconds(30));

  private final List<TestNode> nodes = new ArrayList<>();
  private final CountDownLatch thaw = new CountDownLatch(1);

  @AfterEach
  void stop() {
    thaw.countDown();
    nodes.forEach(TestNode::close);
  }

  @Test
  void allNodesLoseAFrozenNodeAndKeepTheirQuietLinks() throws Exception {
    for (String name : List.of("a", "b", "c", "d", "e")) {
      TestNode.Plan plan = TestNode.named(name).loops(1).limits(RING);
      nodes.add((nodes.isEmpty() ? plan : plan.join(nodes.getFirst())).start());
    }
    awaitUp(nodes);
    List<TestNode> rest = nodes.subList(1, nodes.size());
    List<RemoteNode> links =
        rest.stream()
            .flatMap(node -> node.mesh.nodes().stream())
            .filter(link -> !link.name().equals("a"))
            .toList();

    nodes.getFirst().standStill(thaw);
    awaitUp(rest);
    thaw.countDown();
    awaitUp(nodes);

    assertThat(links).hasSize(12).allMatch(RemoteNode::isReachable);
  }

  private static void awaitUp(List<TestNode> all) {
    await().atMost(PATIENCE).until(() -> all.stream().allMatch(node -> sees(node, all.size())));
  }

  private static boolean sees(TestNode node, int members) {
    return node.mesh.nodes().size() == members - 1
        && node.mesh.members().stream().filter(ClusterMember::up).count() == members;
  }
}
