package io.starling.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.router.history.api.NumberedHistory;
import io.starling.router.history.api.PageRequest;
import io.starling.router.history.api.Place;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.MissingCopies;
import io.starling.security.durable.HistoryGeneration;
import io.starling.store.disk.FileDisk;
import io.starling.store.disk.FileFolder;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The events of a deleted history stay deleted. */
class GenerationsTest {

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
  private static final String HISTORY = "realm1/exact-com.shop.sold";

  @TempDir Path folder;
  private final List<CopiedNode> cluster = new CopyOnWriteArrayList<>();
  private CopiedNode one;
  private CopiedNode other;

  @BeforeEach
  void start() {
    one = new CopiedNode(cluster, folder, SETTINGS);
    other = new CopiedNode(cluster, folder, SETTINGS);
    publish(one, 1);
    publish(other, 2);
  }

  @AfterEach
  void stop() {
    cluster.forEach(CopiedNode::close);
  }

  private static void publish(CopiedNode node, long id) {
    node.publish(id, id);
    assertThat(node.published()).isEmpty();
  }

  @Test
  void aSweepFindsNoRemovableFolderBeforeItsInspection(@TempDir Path events) throws IOException {
    HistoryFolders folders = new HistoryFolders(events);
    Generations generations = new Generations(folders, _ -> {});
    generations.enter(events.resolve(HISTORY), 1, (_, _) -> {});

    generations.deleteOlder(events.resolve(HISTORY), 2, (_, _) -> {});

    assertThat(folders.removed()).isEmpty();
    assertThat(folders.all()).isEmpty();
    assertThat(folders.uncounted())
        .containsExactly(new HistoryFolders.Uncounted(events.resolve(HISTORY), 2));
  }

  @Test
  void aNewGenerationStartsEmptyAndKeepsItsOwnEvents() {
    one.publish(3, 1_000);

    one.learnOfGeneration(5);
    other.learnOfGeneration(5);
    publish(one, 1_001);

    await().untilAsserted(() -> assertThat(other.ids()).containsExactly(1_001L));
    one.restart();
    assertThat(one.ids()).containsExactly(1_001L);
  }

  @Test
  void aNodeThatMissedTheDeletionBringsNothingBack() {
    other.leave();
    one.learnOfGeneration(5);
    publish(one, 3);
    other.comeBack();

    publish(other, 4);

    assertThat(one.ids()).containsExactly(3L);
    byte[] part = ((NumberedHistory) other.history()).part(new PageRequest(Place.START, 1 << 20));
    assertThat(
            ((NumberedHistory) one.history())
                .next(new PageRequest(Place.START, 1 << 20), List.of(part), 0)
                .events())
        .extracting(next -> next.event().id())
        .containsExactly(3L);
    other.learnOfGeneration(5);
    await().untilAsserted(() -> assertThat(other.ids()).containsExactly(3L));
  }

  @Test
  void aStoreThatReportsALowerGenerationDeletesNothing() {
    other.leave();
    one.learnOfGeneration(5);
    publish(one, 3);

    one.learnOfGeneration(0);
    one.restart();
    one.learnOfGeneration(5);

    assertThat(one.ids()).containsExactly(3L);
  }

  @Test
  void aHistoryThatIsNotOpenLosesItsFilesAtOnce() throws IOException {
    Path closed = folder.resolve("node0/realm1/prefix-com.");
    Files.createDirectories(closed.resolve("generation-0"));

    one.storage()
        .removed()
        .setGeneration(
            new HistoryGeneration(
                Uri.of("realm1"), MatchPolicy.PREFIX, Uri.of("com."), 5, "", List.of()));

    await().until(() -> !Files.exists(closed));
  }

  @Test
  void filesOfAnOlderVersionStayOnlyIfTheyWereWrittenAfterTheDeletion() {
    other.leave();
    long hour = Duration.ofHours(1).toMillis();
    upgradeAfterDeletionAt(one, System.currentTimeMillis() - hour);
    upgradeAfterDeletionAt(other, System.currentTimeMillis() + hour);

    assertThat(one.ids()).containsExactly(1L, 2L);
    assertThat(other.ids()).isEmpty();
  }

  private static void upgradeAfterDeletionAt(CopiedNode node, long unixMillis) {
    node.restart(
        disk -> {
          FileFolder.delete(disk.resolve(HISTORY).resolve("generation-0"));
          node.learnOfGeneration(unixMillis);
        });
  }

  @Test
  void eventsThatANodeAcknowledgedAfterTheDeletionAreCounted() {
    other.leave();
    long deletion = System.currentTimeMillis() + 1_000;
    other.publish(10, 10, deletion - 1);
    other.publish(11, 12, deletion + 1);
    assertThat(other.published()).isEmpty();

    other.learnOfGeneration(deletion);

    await().until(() -> other.lateEvents() == 2);
    assertThat(other.ids()).isEmpty();
  }

  @Test
  void aCountThatACrashHasPreventedFollowsTheRestart() {
    other.leave();
    long deletion = System.currentTimeMillis() + 1_000;
    other.publish(11, 12, deletion + 1);
    assertThat(other.published()).isEmpty();
    other.crashAtNextCount();
    other.learnOfGeneration(deletion);
    await().until(() -> !Files.exists(other.folder().resolve(HISTORY + "/generation-0")));

    other.restart();
    other.storage().removed().sweep(List.of());
    other.restart();
    other.storage().removed().sweep(List.of());
    other.restart(); // Waits for the background tasks.

    assertThat(other.lateEvents()).isEqualTo(2);
    assertThat(other.ids()).isEmpty();
    assertThat(other.folder().resolve("realm1").toFile().list())
        .containsExactly("exact-com.shop.sold");
  }

  @Test
  void eventsBetweenTheCountOfUnreadEventsAndTheDeletionAreCounted() {
    other.publish(10, 11);
    assertThat(other.published()).isEmpty();
    Place counted =
        ((NumberedHistory) other.history())
            .next(new PageRequest(Place.at(Long.MAX_VALUE), 1), List.of(), 0)
            .start();
    other.publish(12, 14);
    assertThat(other.published()).isEmpty();

    other.learnOfGeneration(System.currentTimeMillis() + 1_000, counted);

    await().until(() -> other.lateEvents() == 3);
  }

  @Test
  void filesThatCannotBeCountedStayUntilTheyCanBe() throws IOException {
    other.leave();
    long deletion = System.currentTimeMillis() + 1_000;
    other.publish(11, 12, deletion + 1);
    assertThat(other.published()).isEmpty();
    other.crashAtNextCount();
    other.learnOfGeneration(deletion);
    await().until(() -> !Files.exists(other.folder().resolve(HISTORY + "/generation-0")));
    other.restart();
    Path events = new HistoryFolders(other.folder()).uncounted().getFirst().folder();

    try (FileDisk _ = FileDisk.open(events)) { // Its lock makes the log unreadable.
      other.storage().removed().sweep(List.of());
      other.restart();
    }
    other.storage().removed().sweep(List.of());
    other.restart();

    assertThat(other.lateEvents()).isEqualTo(2);
  }
}
