package io.starling.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.history.api.NumberedHistory;
import io.starling.router.history.api.PageRequest;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.MissingCopies;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Without {@code time}, a history keeps the old events that a reader needs. */
class UnreadExpiryTest {

  @TempDir Path folder;
  private final List<CopiedNode> cluster = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() {
    cluster.forEach(CopiedNode::close);
  }

  /** Starts a node with a reader that has read nothing. */
  private CopiedNode node(int events, long bytes, @Nullable Duration time) {
    Uri topic = Uri.of("com.shop.sold");
    CopiedNode node =
        new CopiedNode(
            cluster,
            folder,
            new HistorySettings(
                MatchPolicy.EXACT, topic, events, bytes, time, true, 2, MissingCopies.ACCEPT));
    node.readersAreAt(Place.START);
    node.restart();
    return node;
  }

  private static void storeOld(CopiedNode node, long from, long to) {
    node.publish(from, to, Instant.now().minus(Duration.ofDays(8)).toEpochMilli());
    assertThat(node.published()).isEmpty();
  }

  /** Closing waits for the cleanup, so the restart shows what is left on disk. */
  private static List<Long> afterCleanUp(CopiedNode node) {
    node.storage().tidy();
    node.restart();
    return node.followed();
  }

  @Test
  void unreadEventsOutliveAWeekOnEveryNodeUntilTheyAreRead() {
    CopiedNode origin = node(0, 0, null);
    CopiedNode replica = node(0, 0, null);
    storeOld(origin, 1, 3);
    assertThat(afterCleanUp(origin)).containsExactly(1L, 2L, 3L);
    assertThat(afterCleanUp(replica)).containsExactly(1L, 2L, 3L);

    PlacedEvent second =
        ((NumberedHistory) origin.history())
            .next(new PageRequest(Place.START, 1 << 20), List.of(), 0)
            .events()
            .get(1);
    origin.readersAreAt(Place.START.after(second));
    replica.readersAreAt();

    assertThat(afterCleanUp(origin)).containsExactly(3L);
    assertThat(afterCleanUp(replica)).isEmpty();
  }

  @Test
  void deadLettersOutliveAWeek() {
    CopiedNode node = node(0, 0, null);
    node.readersAreAt();
    node.deadLettersAreAfter(Place.START);
    node.restart();

    storeOld(node, 1, 2);

    assertThat(afterCleanUp(node)).containsExactly(1L, 2L);
  }

  @Test
  void anExplicitTimeEvictsUnreadEvents() {
    CopiedNode node = node(0, 0, Duration.ofDays(7));

    storeOld(node, 1, 3);

    assertThat(afterCleanUp(node)).isEmpty();
  }

  @Test
  void theOtherLimitsEvictAndRefuseNothing() {
    CopiedNode byNumber = node(2, 0, null);
    storeOld(byNumber, 1, 3);
    assertThat(byNumber.history().hasRoom()).isTrue();
    assertThat(afterCleanUp(byNumber)).containsExactly(2L, 3L);
    byNumber.leave();

    CopiedNode bySize = node(0, 100 << 10, null);
    for (int first = 1; first < 5_000; first += 500) {
      storeOld(bySize, first, first + 499);
    }
    assertThat(bySize.history().hasRoom()).isTrue();
    assertThat(afterCleanUp(bySize)).doesNotContain(1L).endsWith(5_000L);
  }
}
