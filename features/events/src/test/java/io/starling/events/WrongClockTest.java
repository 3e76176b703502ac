package io.starling.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.MissingCopies;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One node's wall clock neither deletes nor hides acknowledged events. */
class WrongClockTest {

  private static final Duration EIGHT_DAYS = Duration.ofDays(8);
  private static final HistorySettings ONE_WEEK =
      new HistorySettings(
          MatchPolicy.EXACT,
          Uri.of("com.shop.sold"),
          0,
          0,
          Duration.ofDays(7),
          true,
          2,
          MissingCopies.ACCEPT);

  @TempDir Path folder;
  private final List<CopiedNode> cluster = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() {
    cluster.forEach(CopiedNode::close);
  }

  private CopiedNode node() {
    return new CopiedNode(cluster, folder, ONE_WEEK);
  }

  private static void publish(CopiedNode node, long from, long to) {
    node.publish(from, to);
    assertThat(node.published()).isEmpty();
  }

  /** Closing waits for the cleanup, so the restart shows what is left on disk. */
  private static void cleanUpAndCorrectClock(CopiedNode node) {
    node.storage().tidy();
    node.restartWithClock(Duration.ZERO);
  }

  @Test
  void aStartWithTheClockAheadDeletesNothingOnEitherNode() {
    CopiedNode wrong = node();
    CopiedNode right = node();
    publish(wrong, 1, 2);
    publish(right, 3, 4);

    wrong.restartWithClock(EIGHT_DAYS);
    publish(wrong, 5, 5);

    assertThat(wrong.followed()).containsExactly(1L, 2L, 3L, 4L, 5L);
    cleanUpAndCorrectClock(wrong);
    assertThat(wrong.ids()).containsExactly(1L, 2L, 3L, 4L, 5L);
    assertThat(right.ids()).containsExactly(1L, 2L, 3L, 4L, 5L);
  }

  @Test
  void aSingleNodeIsProtectedWithoutASavedClock() {
    CopiedNode node = node();
    publish(node, 1, 2);
    node.storage().close();
    assertThat(folder.resolve("node0/.clock").toFile().delete()).isTrue();

    node.restartWithClock(EIGHT_DAYS);

    assertThat(node.ids()).containsExactly(1L, 2L);
  }

  @Test
  void eventsOfANodeWhoseClockWasBehindOutliveTheCorrection() {
    CopiedNode wrong = node();
    CopiedNode right = node();
    wrong.restartWithClock(EIGHT_DAYS.negated());
    publish(wrong, 1, 2);

    cleanUpAndCorrectClock(right);
    right.storage().tidy();
    cleanUpAndCorrectClock(wrong);
    cleanUpAndCorrectClock(right);

    assertThat(wrong.followed()).containsExactly(1L, 2L);
    assertThat(right.followed()).containsExactly(1L, 2L);
  }
}
