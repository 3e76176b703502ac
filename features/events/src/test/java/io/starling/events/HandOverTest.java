package io.starling.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.MissingCopies;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node moves its replicas to other nodes before it leaves the cluster. */
class HandOverTest {

  @TempDir Path folder;
  private final List<CopiedNode> cluster = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() {
    cluster.forEach(CopiedNode::close);
  }

  private CopiedNode node(int copies) {
    Uri topic = Uri.of("com.shop.sold");
    return new CopiedNode(
        cluster,
        folder,
        new HistorySettings(
            MatchPolicy.EXACT, topic, 0, 0, Duration.ZERO, true, copies, MissingCopies.ACCEPT));
  }

  private static void publish(CopiedNode node, long id) {
    node.publish(id, id);
    assertThat(node.published()).isEmpty();
  }

  @Test
  void ownEventsAndHeldReplicasAreOnEnoughNodesBeforeTheNodeLeaves() throws IOException {
    CopiedNode leaving = node(2);
    CopiedNode old = node(2);
    publish(leaving, 1);
    publish(old, 2);
    CopiedNode fresh = node(2);

    leaving.storage().handOver();

    assertThat(old.ids()).containsExactly(1L, 2L);
    assertThat(fresh.ids()).containsExactly(1L, 2L);
  }

  @Test
  void theOnlyReplicaMovesToo() throws IOException {
    CopiedNode leaving = node(1);
    CopiedNode other = node(1);
    leaving.publish(1, 3);

    leaving.storage().handOver();

    assertThat(other.followed()).containsExactly(1L, 2L, 3L);
  }

  @Test
  void aNodeThatHasHandedOverAcknowledgesNothingMore() throws IOException {
    CopiedNode leaving = node(2);
    CopiedNode other = node(2);

    leaving.storage().handOver();

    assertThat(leaving.history().hasRoom()).isFalse();
    assertThat(leaving.storage().isLeaving()).isTrue();
    publish(other, 1);
    assertThat(leaving.ids()).isEmpty();
    leaving.publish(2, 2);
    assertThat(leaving.published().orElseThrow().error()).isEqualTo(WampUris.UNAVAILABLE);
  }

  @Test
  void aNodeWhoseEventsCannotBeMovedKeepsWorking() {
    CopiedNode leaving = node(1);
    CopiedNode other = node(1);
    publish(leaving, 1);

    other.fillDisk();
    assertThatIOException()
        .isThrownBy(leaving.storage()::handOver)
        .withMessageContainingAll("com.shop.sold", other.name());
    other.leave();
    assertThatIOException()
        .isThrownBy(leaving.storage()::handOver)
        .withMessageContaining("no other node is reachable");

    assertThat(leaving.history().hasRoom()).isTrue();
    publish(leaving, 2);
  }
}
