package io.starling.events;

import static io.starling.events.CopiedNode.copy;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.history.api.EventPage;
import io.starling.router.history.api.NumberedHistory;
import io.starling.router.history.api.PageRequest;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.MissingCopies;
import io.starling.store.disk.FileFolder;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log is restored to events 1 to 3, after a reader has read later ones. */
class RestoredLogTest {

  private static final HistorySettings SETTINGS =
      new HistorySettings(
          MatchPolicy.EXACT,
          Uri.of("com.shop.sold"),
          0,
          0,
          Duration.ZERO,
          true,
          1,
          MissingCopies.ACCEPT);

  private static final long SNAPSHOT_TIME = 1_000_000;
  private static final long READ_TIME = SNAPSHOT_TIME + 1_000;

  @TempDir Path folder;
  private CopiedNode node;
  private Place position = Place.START.in(SETTINGS);

  @BeforeEach
  void takeSnapshot() {
    node = new CopiedNode(new CopyOnWriteArrayList<>(), folder, SETTINGS);
    publish(1, 3, SNAPSHOT_TIME);
    node.restart(disk -> copy(disk, folder.resolve("snapshot")));
    publish(4, 7, READ_TIME);
    read();
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void eventsOfAClockThatWasSetBackAreNotSkipped() {
    restore();
    publish(11, 12, SNAPSHOT_TIME + 1);
    publish(13, 15, READ_TIME + 1);

    assertThat(read()).containsExactly(11L, 12L, 13L, 14L, 15L);
    assertThat(read()).isEmpty();
  }

  @Test
  void aRestartThatCorrectsTheClockDoesNotHideTheRestore() {
    restore();
    publish(11, 12, SNAPSHOT_TIME + 1);
    node.restart();
    publish(13, 15, READ_TIME + 1);

    assertThat(read()).containsExactly(11L, 12L, 13L, 14L, 15L);
  }

  @Test
  void aReaderThatReturnsBeforeAnyNewEventGetsTheNextOne() {
    restore();
    assertThat(read()).isEmpty();
    publish(11, 11, SNAPSHOT_TIME + 1);

    assertThat(read()).containsExactly(11L);
  }

  @Test
  void aRestartSinceTheSnapshotRepeatsNothing() {
    restartAndRead(8);
    restore();
    publish(11, 12, SNAPSHOT_TIME + 1);

    assertThat(read()).containsExactly(11L, 12L);
  }

  @Test
  void manyRestartsSinceTheSnapshotRepeatTheRestoredEvents() {
    restartAndRead(8);
    restartAndRead(9);
    restore();
    publish(11, 12, SNAPSHOT_TIME + 1);

    assertThat(read()).containsExactly(1L, 2L, 3L, 11L, 12L);
  }

  @Test
  void aResumedMemorySnapshotSkipsNothingAfterARestart() {
    forkRunningNode(() -> {});
    publish(11, 11, READ_TIME + 1);
    node.restart();
    publish(12, 13, READ_TIME + 3);

    assertThat(read()).containsExactly(4L, 5L, 6L, 7L, 11L, 12L, 13L);
    assertThat(read()).isEmpty();
  }

  @Test
  void aResumedMemorySnapshotSkipsNothingIfBothBranchesWereRestarted() {
    forkRunningNode(() -> restartAndRead(10));
    publish(11, 12, SNAPSHOT_TIME + 1);
    node.restart();
    publish(13, 14, READ_TIME + 3);

    assertThat(read()).containsExactly(4L, 5L, 6L, 7L, 11L, 12L, 13L, 14L);
  }

  @Test
  void aResumedMemorySnapshotThatRepeatsPublicationIdsSkipsNothing() {
    forkRunningNode(() -> {});
    publish(8, 10, READ_TIME + 1);

    assertThat(read()).containsExactly(4L, 5L, 6L, 7L, 8L, 9L, 10L);
    assertThat(read()).isEmpty();
  }

  /**
   * Lets the reader read events 8 and 9, and then returns the node to event 7 within the same
   * start, as a memory snapshot does. The next restart finds the record of starts from the
   * snapshot.
   */
  private void forkRunningNode(Runnable lostBranch) {
    Path memory = folder.resolve("memory");
    copy(node.folder(), memory);
    publish(8, 9, READ_TIME + 2);
    assertThat(read()).containsExactly(8L, 9L);
    lostBranch.run();
    restore(memory);
    try (Stream<Path> files = Files.walk(memory)) {
      Path starts = files.filter(file -> file.endsWith("starts")).findAny().orElseThrow();
      Files.copy(starts, node.folder().resolve(memory.relativize(starts)), REPLACE_EXISTING);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private void restartAndRead(long id) {
    node.restart();
    publish(id, id, READ_TIME);
    assertThat(read()).containsExactly(id);
  }

  private void restore() {
    restore(folder.resolve("snapshot"));
  }

  private void restore(Path snapshot) {
    node.restart(
        disk -> {
          FileFolder.delete(disk);
          copy(snapshot, disk);
        });
  }

  private void publish(long from, long to, long unixMillis) {
    node.publish(from, to, unixMillis);
    assertThat(node.published()).isEmpty();
  }

  /** Reads one page, and saves the position as a string like a client does. */
  private List<Long> read() {
    EventPage page =
        ((NumberedHistory) node.history()).next(new PageRequest(position, 1 << 20), List.of(), 0);
    List<Long> ids = new ArrayList<>();
    position = page.start();
    for (PlacedEvent event : page.events()) {
      ids.add(event.event().id());
      position = position.after(event);
    }
    position = Place.of(position.text());
    return ids;
  }
}
