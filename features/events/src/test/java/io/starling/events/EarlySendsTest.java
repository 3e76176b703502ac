package io.starling.events;

import static io.starling.events.CopiedNode.copy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.router.history.api.EventPage;
import io.starling.router.history.api.LogExtent;
import io.starling.router.history.api.NumberedHistory;
import io.starling.router.history.api.PageRequest;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.MissingCopies;
import io.starling.store.disk.FileFolder;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replica gets events before their origin has synced them, and several batches at a time. */
class EarlySendsTest {

  private static final HistorySettings SETTINGS =
      new HistorySettings(
          MatchPolicy.EXACT,
          Uri.of("com.shop.sold"),
          0,
          0,
          Duration.ZERO,
          true,
          2,
          MissingCopies.ACCEPT);

  @TempDir Path folder;
  private final List<CopiedNode> cluster = new CopyOnWriteArrayList<>();
  private CopiedNode origin;
  private CopiedNode replica;
  private Place position = Place.START.in(SETTINGS);

  @BeforeEach
  void start() {
    replica = new CopiedNode(cluster, folder, SETTINGS);
    origin = new CopiedNode(cluster, folder, SETTINGS);
    publish(1);
    publish(2);
    publish(3);
    assertThat(read()).containsExactly(1L, 2L, 3L);
  }

  @AfterEach
  void stop() {
    cluster.forEach(CopiedNode::close);
  }

  @Test
  void eventsThatOnlyTheReplicaHasKeepTheirNumbers() {
    crashLosing(4, () -> {});
    publish(5);

    assertThat(read()).containsExactly(4L, 5L);
  }

  @Test
  void anOriginThatCannotAskItsReplicaReusesNoNumber() {
    crashLosing(4, replica::leave);
    publish(5);
    replica.comeBack();

    assertThat(read()).containsExactly(4L, 5L);
    await().untilAsserted(() -> assertThat(replica.ids()).containsExactly(1L, 2L, 3L, 4L, 5L));
  }

  @Test
  void aReaderOfALostEventIsNotRewound() {
    crashLosing(
        4,
        () -> {
          origin.leave();
          assertThat(
                  advance(history(replica).next(new PageRequest(position, 1 << 20), List.of(), 1)))
              .containsExactly(4L);
        });
    assertThat(read()).isEmpty();

    origin.comeBack();
    publish(5);

    assertThat(read()).containsExactly(5L);
  }

  @Test
  void aCrashThatLosesNothingKeepsTheSequence() {
    Path saved = snapshot();
    origin.restart(disk -> restore(saved, disk));
    publish(4);

    assertThat(read()).containsExactly(4L);
    assertThat(history(origin).extents()).extracting(LogExtent::last).containsExactly(4L);
  }

  @Test
  void batchesThatArriveOutOfOrderAreSentAgainBeforeTheyAreAcknowledged() {
    List<Runnable> pages = origin.holdPages();
    for (long id = 4; id <= 6; id++) {
      origin.publish(id, id);
      origin.history().search(() -> null).join(); // Each is a batch of its own.
    }
    AtomicBoolean isAcknowledged = new AtomicBoolean();
    origin.history().whenStored(_ -> isAcknowledged.set(true));
    await().until(() -> !pages.isEmpty());
    assertThat(isAcknowledged).isFalse();

    origin.releasePages();
    List.copyOf(pages).reversed().forEach(Runnable::run);

    await().untilTrue(isAcknowledged);
    assertThat(replica.ids()).containsExactly(1L, 2L, 3L, 4L, 5L, 6L);
  }

  @Test
  void aBatchInFlightDoesNotStartAReplicaWithoutTheBatchesBeforeIt() {
    List<Runnable> pages = origin.holdPages();
    for (long id = 4; id <= 5; id++) {
      origin.publish(id, id);
      origin.history().search(() -> null).join();
    }
    replica.loseDisk();

    origin.releasePages();
    List.copyOf(pages).reversed().forEach(Runnable::run);

    assertThat(origin.published()).isEmpty();
    assertThat(replica.ids()).contains(4L, 5L);
  }

  @Test
  void aDeletionCountsLateEventsOfAnEndedSequenceToo() {
    crashLosing(4, replica::leave);
    publish(5);

    origin.learnOfGeneration(1);

    await().until(() -> origin.lateEvents() == 4);
  }

  /** Leaves the origin's disk as a power cut does before the sync of an event. */
  private void crashLosing(long id, Runnable whileDown) {
    Path saved = snapshot();
    publish(id);
    origin.restart(
        disk -> {
          whileDown.run();
          restore(saved, disk);
        });
  }

  private Path snapshot() {
    Path saved = folder.resolve("snapshot");
    copy(origin.folder().resolve("realm1"), saved);
    return saved;
  }

  private static void restore(Path saved, Path disk) {
    FileFolder.delete(disk.resolve("realm1"));
    copy(saved, disk.resolve("realm1"));
  }

  private void publish(long id) {
    origin.publish(id, id);
    assertThat(origin.published()).isEmpty();
  }

  private static NumberedHistory history(CopiedNode node) {
    return (NumberedHistory) node.history();
  }

  /** Reads from both nodes. */
  private List<Long> read() {
    PageRequest request = new PageRequest(position, 1 << 20);
    return advance(history(replica).next(request, List.of(history(origin).part(request)), 0));
  }

  private List<Long> advance(EventPage page) {
    List<Long> ids = new ArrayList<>();
    position = page.start();
    for (PlacedEvent event : page.events()) {
      ids.add(event.event().id());
      position = position.after(event);
    }
    return ids;
  }
}
