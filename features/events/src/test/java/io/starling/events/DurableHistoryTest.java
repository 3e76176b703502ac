package io.starling.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.history.api.EventHistory;
import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.loop.Stamps;
import io.starling.router.memory.KeptEvent;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.MissingCopies;
import io.starling.router.port.Outlet.Failure;
import io.starling.router.port.Outlet.Taken;
import io.starling.router.port.RemoteRoutes;
import io.starling.store.log.JournalKeys;
import io.starling.wamp.message.Discloser;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableHistoryTest {

  private static final Uri REALM = Uri.of("realm1");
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

  private EventHistory history(int events, long bytes, Duration time) {
    return storage.open(
        REALM,
        new HistorySettings(
            MatchPolicy.EXACT, TOPIC, events, bytes, time, true, 2, MissingCopies.ACCEPT),
        new Stamps(RemoteRoutes.NONE));
  }

  private EventHistory history() {
    return history(0, 0, Duration.ZERO);
  }

  private void restart() {
    close();
    open();
  }

  private static KeptEvent event(long id, Payload payload) {
    return new KeptEvent(
        id,
        TOPIC,
        7,
        true,
        new Receivers(null, Set.of("eve"), null, null, null, null),
        new Discloser(7, "ann", "staff"),
        3,
        null,
        Map.of("x_trace", "t"),
        payload.onHeap(),
        null);
  }

  private static void add(EventHistory history, int from, int to) {
    for (int id = from; id <= to; id++) {
      history.add(event(id, Payload.of((long) id)), System.currentTimeMillis(), 0);
    }
  }

  /** Waits until what was added is safe, and returns what was said. */
  private static Optional<Failure> stored(EventHistory history) {
    CompletableFuture<Optional<Failure>> told = new CompletableFuture<>();
    if (history.whenStored(failure -> told.complete(Optional.ofNullable(failure)))
        == Taken.AT_ONCE) {
      return Optional.empty();
    }
    return told.join();
  }

  private static List<Entry> after(EventHistory history, long position, int wanted) {
    return history.search(() -> history.after(position, wanted, 0)).join();
  }

  private static List<Long> ids(List<Entry> entries) {
    return entries.stream().map(entry -> entry.event().id()).toList();
  }

  @Test
  void eventsOutliveTheNodeAsTheyWere() {
    KeptEvent event = event(1, Payload.of(List.of("a", 2L), Map.of("k", List.of(true))));
    EventHistory history = history();
    history.add(event, 1_000, 0);
    assertThat(stored(history)).isEmpty();

    restart();

    Entry found = after(history(), 0, 10).getFirst();
    assertThat(found.unixMillis()).isEqualTo(1_000);
    assertThat(found.event()).usingRecursiveComparison().ignoringFields("payload").isEqualTo(event);
  }

  @Test
  void allAreReadInOrderInPartsAndFromBothEnds() {
    EventHistory history = history();
    add(history, 1, 500);

    List<Entry> first = after(history, 0, 200);
    List<Entry> next = after(history, first.getLast().position(), 1_000);

    assertThat(ids(first)).hasSize(200).startsWith(1L, 2L).endsWith(200L);
    assertThat(ids(next)).hasSize(300).startsWith(201L).endsWith(500L);
    assertThat(after(history, next.getLast().position(), 10)).isEmpty();
    assertThat(ids(history.before(next.getFirst().position(), 3, 0)))
        .containsExactly(200L, 199L, 198L);
    assertThat(history.before(first.getFirst().position(), 3, 0)).isEmpty();
    assertThat(history.find(333, 0)).extracting(entry -> entry.event().id()).isEqualTo(333L);
    assertThat(history.find(501, 0)).isNull();
  }

  @Test
  void newEventsFollowTheOldOnesThoughTheClockWasSetBack() {
    EventHistory history = history();
    history.add(event(1, Payload.EMPTY), 2_000_000, 0);
    restart();

    EventHistory again = history();
    again.add(event(2, Payload.EMPTY), 1_000_000, 0);
    again.add(event(3, Payload.EMPTY), 1_000_001, 0);

    assertThat(ids(after(again, 0, 10))).containsExactly(1L, 2L, 3L);
    assertThat(ids(after(again, again.find(1, 0).position(), 10))).containsExactly(2L, 3L);
  }

  @Test
  void theOldestAreForgottenAtEachBound() {
    EventHistory few = history(100, 1 << 20, Duration.ZERO);
    add(few, 1, 5_000);

    assertThat(stored(few)).isEmpty();

    assertThat(few.size()).isEqualTo(100);
    assertThat(ids(after(few, 0, 10_000))).hasSize(100).startsWith(4_901L).endsWith(5_000L);
    assertThat(few.find(4_900, 0)).isNull();
  }

  @Test
  void whatIsClearedIsGoneAndWhatComesThenStays() {
    EventHistory history = history();
    add(history, 1, 100);

    history.clear();
    add(history, 101, 110);

    assertThat(stored(history)).isEmpty();
    assertThat(ids(after(history, 0, 1_000))).hasSize(10).startsWith(101L);
    restart();
    assertThat(ids(after(history(), 0, 1_000))).hasSize(10);
  }

  @Test
  void anotherRealmOfTheSameNameInheritsNothing() {
    EventHistory removed = history();
    add(removed, 1, 10);
    assertThat(stored(removed)).isEmpty();

    storage.removeRealm(REALM);
    EventHistory made = history();
    add(made, 11, 12);
    add(removed, 13, 14);

    assertThat(stored(made)).isEmpty();
    assertThat(ids(after(made, 0, 10))).containsExactly(11L, 12L);
    assertThat(storage.queued()).isZero();
  }

  @Test
  void whoseTimeIsOverIsNotFound() {
    EventHistory history = history(0, 0, Duration.ofHours(1));
    long now = System.currentTimeMillis();
    history.add(event(1, Payload.EMPTY), now - Duration.ofHours(2).toMillis(), 0);
    history.add(event(2, Payload.EMPTY), now, 0);

    assertThat(ids(after(history, 0, 10))).containsExactly(2L);
    assertThat(ids(history.before(Long.MAX_VALUE, 10, 0))).containsExactly(2L);
    assertThat(history.find(1, 0)).isNull();
  }

  @Test
  void foldersAreForTheirOwnerOnly() throws IOException {
    EventHistory history = history();
    add(history, 1, 1);
    assertThat(stored(history)).isEmpty();

    assertThat(Files.getPosixFilePermissions(folder.resolve("realm1")))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
  }
}
