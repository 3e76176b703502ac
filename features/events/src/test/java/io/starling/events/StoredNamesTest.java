package io.starling.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.MissingCopies;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The names of publications, by which a repetition is recognised after their node was lost. */
@FullTier
class StoredNamesTest {

  @TempDir Path folder;
  private final List<CopiedNode> cluster = new CopyOnWriteArrayList<>();
  private final long now = System.currentTimeMillis();

  @AfterEach
  void stop() {
    cluster.forEach(CopiedNode::close);
  }

  private CopiedNode node(int copies, MissingCopies missing) {
    Uri topic = Uri.of("com.shop.sold");
    return new CopiedNode(
        cluster,
        folder,
        new HistorySettings(MatchPolicy.EXACT, topic, 0, 0, Duration.ZERO, true, copies, missing));
  }

  @Test
  void aNodeKnowsThemAgainWhenItHasStarted() {
    CopiedNode node = node(1, MissingCopies.ACCEPT);
    node.publish(1, "order 1", now);
    node.publish(2, 5_000);
    node.publish(5_001, "", now);

    node.restart();

    assertThat(node.publicationOf("order 1")).isEqualTo(1);
    assertThat(node.publicationOf("")).isEqualTo(5_001);
    assertThat(node.publicationOf("order 2")).isZero();
    assertThat(node.ids()).isEqualTo(LongStream.rangeClosed(1, 5_001).boxed().toList());
  }

  @Test
  void oldOnesMayBeUsedAgainButThoseOfBridgesNever() {
    CopiedNode node = node(1, MissingCopies.ACCEPT);
    long old = now - Duration.ofMinutes(3).toMillis();
    node.publish(1, "order 1", old);
    node.publish(2, "bridge:2", old);

    node.restart();

    assertThat(node.publicationOf("order 1")).isZero();
    assertThat(node.publicationOf("bridge:2")).isEqualTo(2);
  }

  @Test
  @LongTier
  void onlyTheLatestAreRead() {
    CopiedNode node = node(1, MissingCopies.ACCEPT);
    for (int id = 1; id <= 100_001; id++) {
      node.publish(id, "bridge:" + id, now);
    }
    assertThat(node.published()).isEmpty();

    node.restart();

    assertThat(node.publicationOf("bridge:2")).isEqualTo(2);
    assertThat(node.publicationOf("bridge:100001")).isEqualTo(100_001);
    assertThat(node.publicationOf("bridge:1")).isZero();
  }

  @Test
  void theyComeWithTheirCopies() {
    CopiedNode node = node(2, MissingCopies.ACCEPT);
    CopiedNode other = node(2, MissingCopies.ACCEPT);
    node.publish(1, "order 1", now);
    node.publish(2, "order 2", now);
    assertThat(node.published()).isEmpty();

    assertThat(other.publicationOf("order 1")).isEqualTo(1);
    other.restart();
    assertThat(other.publicationOf("order 2")).isEqualTo(2);
  }

  @Test
  void oneCopyDoesNotAnswerForTwo() {
    CopiedNode node = node(3, MissingCopies.ACCEPT);
    CopiedNode other = node(3, MissingCopies.ACCEPT);
    node.publish(1, "order 1", now);
    assertThat(node.published()).isEmpty();

    assertThat(other.ids()).containsExactly(1L);
    assertThat(other.publicationOf("order 1")).isZero();
  }

  /** The origin may have lost the event in a power cut, after it had sent the replica. */
  @Test
  void aReplicaDoesNotVouchForItsOriginIfMissingCopiesAreRefused() {
    CopiedNode node = node(2, MissingCopies.REFUSE);
    CopiedNode other = node(2, MissingCopies.REFUSE);
    node.publish(1, "order 1", now);
    node.publish(2, "order 2", now);
    await().until(() -> node.published().isEmpty());

    assertThat(other.ids()).containsExactly(1L, 2L);
    assertThat(other.publicationOf("order 1")).isZero();
    other.restart();
    assertThat(other.publicationOf("order 2")).isZero();
  }

  @Test
  void whoRepeatsAnEventWaitsForTheCopyThatItLacks() {
    CopiedNode node = node(2, MissingCopies.REFUSE);
    CopiedNode other = node(2, MissingCopies.REFUSE);
    other.leave();
    node.publish(1, "order 1", now);
    node.restart();

    assertThat(node.publicationOf("order 1")).isEqualTo(1);
    assertThat(node.published()).isPresent();

    other.comeBack();
    await().atMost(Duration.ofMinutes(1)).until(() -> node.published().isEmpty());
    assertThat(other.ids()).containsExactly(1L);
  }
}
