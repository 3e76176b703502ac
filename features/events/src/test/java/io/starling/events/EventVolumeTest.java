package io.starling.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.router.history.api.EventHistory;
import io.starling.router.loop.Stamps;
import io.starling.router.memory.KeptEvent;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.MissingCopies;
import io.starling.router.port.RemoteRoutes;
import io.starling.store.disk.InUseException;
import io.starling.store.disk.OpenFiles;
import io.starling.store.log.JournalKeys;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** How all histories of a node share the events folder. */
class EventVolumeTest {

  private static final Uri TOPIC = Uri.of("com.shop.sold");

  @TempDir Path folder;
  private EventStorage storage;

  @BeforeEach
  void open() {
    storage = new EventStorage(folder, EventSettings.DEFAULT, JournalKeys.NONE, Clock.systemUTC());
  }

  @AfterEach
  void close() {
    storage.close();
  }

  private EventHistory history(int number) {
    Uri topic = Uri.of("com.shop." + number);
    return storage.open(
        Uri.of("realm1"),
        new HistorySettings(
            MatchPolicy.EXACT, topic, 0, 0, Duration.ZERO, true, 1, MissingCopies.ACCEPT),
        new Stamps(RemoteRoutes.NONE));
  }

  private static void add(EventHistory history, long id) {
    history.add(
        new KeptEvent(
            id, TOPIC, 0, false, Receivers.ALL, null, -1, null, Map.of(), Payload.EMPTY, null),
        System.currentTimeMillis(),
        0);
  }

  private static List<Long> ids(EventHistory history) {
    return history.search(() -> history.after(0, 10, 0)).join().stream()
        .map(entry -> entry.event().id())
        .toList();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  @FullTier
  void openFilesDoNotGrowWithTheNumberOfHistories() throws IOException {
    List<EventHistory> histories = IntStream.range(0, 200).mapToObj(this::history).toList();

    histories.forEach(history -> add(history, 1));
    histories.forEach(history -> assertThat(ids(history)).containsExactly(1L));
    histories.forEach(history -> add(history, 2));
    histories.forEach(history -> assertThat(ids(history)).containsExactly(1L, 2L));

    int lockAndBusyThreads = 10;
    assertThat(openFiles()).isLessThanOrEqualTo(EventWork.OPEN_FILES + lockAndBusyThreads);
    storage.close();
    assertThat(openFiles()).isZero();
  }

  private int openFiles() throws IOException {
    int count = 0;
    try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
      for (Path descriptor : descriptors.toList()) {
        try {
          count += Files.readSymbolicLink(descriptor).startsWith(folder.toRealPath()) ? 1 : 0;
        } catch (NoSuchFileException _) {
          // Closed since it was listed.
        }
      }
    }
    return count;
  }

  @Test
  void theFolderIsLockedAsAWhole() throws IOException {
    assertThat(ids(history(1))).isEmpty();

    try (OpenFiles second = new OpenFiles(folder, 1)) {
      assertThatThrownBy(() -> second.open(folder.resolve("other")))
          .isInstanceOf(InUseException.class);
    }
  }

  @Test
  void lostAndFoundIsNotARealm() throws IOException {
    Path recovered = Files.createDirectories(folder.resolve("lost+found/exact-recovered"));
    Path foreign = Files.createDirectories(folder.resolve("backup/monday"));
    Path unused = Files.createDirectories(folder.resolve("realm1/exact-com.shop.old"));

    storage.removed().sweep(List.of());

    assertThat(recovered).isEmptyDirectory();
    assertThat(foreign).isEmptyDirectory();
    assertThat(unused.resolve("unnamed")).exists();
  }
}
