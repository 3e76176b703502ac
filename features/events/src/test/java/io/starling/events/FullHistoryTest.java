package io.starling.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.router.history.api.EventPage;
import io.starling.router.history.api.NumberedHistory;
import io.starling.router.history.api.PageRequest;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.Full;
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

/** Histories that would rather refuse new events than forget unread ones. */
class FullHistoryTest {

  @TempDir Path folder;
  private final List<CopiedNode> cluster = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() {
    cluster.forEach(CopiedNode::close);
  }

  /** Starts a node with a consumer that has read nothing. */
  private CopiedNode node(int events, long bytes, Duration time) {
    HistorySettings settings =
        new HistorySettings(
            MatchPolicy.EXACT,
            Uri.of("com.shop.sold"),
            events,
            bytes,
            time,
            true,
            2,
            MissingCopies.ACCEPT,
            Full.REFUSE);
    CopiedNode node = new CopiedNode(cluster, folder, settings);
    node.readersAreAt(Place.START);
    return node;
  }

  private static void store(CopiedNode node, long from, long to) {
    node.publish(from, to);
    assertThat(node.published()).isEmpty();
  }

  private static EventPage page(CopiedNode node, Place place) {
    return ((NumberedHistory) node.history()).next(new PageRequest(place, 16 << 20), List.of(), 0);
  }

  private static Place behind(CopiedNode node, int events) {
    PlacedEvent last = page(node, Place.START).events().get(events - 1);
    return Place.START.with(last.sequence(), last.number());
  }

  @Test
  void refusesAtItsNumberAndTakesAsManyAsWereRead() {
    CopiedNode node = node(10, 0, Duration.ZERO);
    store(node, 1, 9);
    assertThat(node.history().hasRoom()).isTrue();
    store(node, 10, 10);
    assertThat(node.history().hasRoom()).isFalse();
    assertThat(node.storage().full()).hasSize(1);

    node.readersAreAt(behind(node, 2));

    await().until(() -> node.history().hasRoom());
    assertThat(node.storage().full()).isEmpty();
    store(node, 11, 12);
    assertThat(node.history().hasRoom()).isFalse();
  }

  @Test
  void theSlowestReaderCounts() {
    CopiedNode node = node(10, 0, Duration.ZERO);
    store(node, 1, 10);
    node.readersAreAt(behind(node, 10), behind(node, 1));
    await().until(() -> node.history().hasRoom());

    store(node, 11, 11);

    assertThat(node.history().hasRoom()).isFalse();
  }

  @Test
  void whatCameBeyondItsSizeStaysThroughARestartUntilItIsRead() {
    CopiedNode node = node(0, 100 << 10, Duration.ZERO);
    for (int first = 1; first < 5_000; first += 500) {
      store(node, first, first + 499);
    }
    node.restart();
    await().until(() -> !node.history().hasRoom());
    assertThat(page(node, Place.START).events()).hasSize(5_000);

    node.readersAreAt(behind(node, 4_900));

    await().until(() -> node.history().hasRoom());
    assertThat(page(node, Place.START).events()).hasSizeBetween(100, 4_000);
  }

  @Test
  void unreadEventsOutliveTheirTimeAlsoAsCopies() {
    CopiedNode node = node(0, 0, Duration.ofMillis(1));
    CopiedNode other = node(0, 0, Duration.ofMillis(1));
    store(node, 1, 10);
    await().until(() -> node.ids().isEmpty());

    other.storage().tidy();
    other.restart();

    assertThat(page(node, Place.START).events()).hasSize(10);
    assertThat(page(other, Place.START).events()).hasSize(10);
  }

  @Test
  void withoutReadersTheOldestGo() {
    CopiedNode node = node(10, 0, Duration.ZERO);
    store(node, 1, 10);
    node.readersAreAt();
    await().until(() -> node.history().hasRoom());

    store(node, 11, 30);

    assertThat(node.history().hasRoom()).isTrue();
    assertThat(node.ids()).hasSize(10).startsWith(21L);
  }

  @Test
  void clearingMakesRoom() {
    CopiedNode node = node(10, 0, Duration.ZERO);
    store(node, 1, 10);

    node.history().clear();

    await().until(() -> node.history().hasRoom());
    assertThat(node.ids()).isEmpty();
  }
}
