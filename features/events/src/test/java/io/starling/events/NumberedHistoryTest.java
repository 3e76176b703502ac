package io.starling.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.history.api.EventPage;
import io.starling.router.history.api.NumberedHistory;
import io.starling.router.history.api.PageRequest;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.loop.Stamps;
import io.starling.router.memory.KeptEvent;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.MissingCopies;
import io.starling.router.port.RemoteRoutes;
import io.starling.store.disk.SimulatedFolder;
import io.starling.store.log.JournalEntry;
import io.starling.store.log.JournalKeys;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reading on from places, by a node and by several. */
class NumberedHistoryTest {

  private static final int BYTES = 4_000;
  private static final long START = 1_000_000;
  private static final Uri TOPIC = Uri.of("com.shop.sold");

  @TempDir Path folder;
  private Node one;
  private Node other;

  /** A node's events, each with the time that it is given. */
  private static final class Node implements AutoCloseable {

    private final EventStorage storage;
    private final NumberedHistory history;

    Node(Path folder) {
      storage =
          new EventStorage(folder, EventSettings.DEFAULT, JournalKeys.NONE, Clock.systemUTC());
      history =
          (NumberedHistory)
              storage.open(
                  Uri.of("realm1"),
                  new HistorySettings(
                      MatchPolicy.EXACT, TOPIC, 0, 0, Duration.ZERO, true, 1, MissingCopies.ACCEPT),
                  new Stamps(RemoteRoutes.NONE));
    }

    void add(int from, int to) {
      for (int id = from; id <= to; id++) {
        history.add(
            new KeptEvent(
                id, TOPIC, 0, false, Receivers.ALL, null, -1, null, Map.of(), Payload.EMPTY, null),
            START + id,
            0);
      }
    }

    @Override
    public void close() {
      storage.close();
    }
  }

  @BeforeEach
  void open() {
    one = new Node(folder.resolve("one"));
    other = new Node(folder.resolve("other"));
  }

  @AfterEach
  void close() {
    one.close();
    other.close();
  }

  /** Reads a page on the first of some nodes. */
  private static EventPage next(Place place, boolean isWhole, NumberedHistory... nodes) {
    List<byte[]> parts =
        Arrays.stream(nodes)
            .skip(1)
            .map(node -> node.search(() -> node.part(new PageRequest(place, BYTES))).join())
            .toList();
    return nodes[0]
        .search(() -> nodes[0].next(new PageRequest(place, BYTES), parts, isWhole ? 0 : 1))
        .join();
  }

  /** Reads to the end, and returns the publications in the order in which they came. */
  private static List<Long> read(Place start, NumberedHistory... nodes) {
    List<Long> ids = new ArrayList<>();
    Place place = start;
    while (true) {
      EventPage page = next(place, true, nodes);
      page.events().forEach(event -> ids.add(event.event().id()));
      if (page.events().isEmpty()) {
        return ids;
      }
      place = behind(page);
    }
  }

  private static Place behind(EventPage page) {
    Place place = page.start();
    for (PlacedEvent event : page.events()) {
      place = place.with(event.sequence(), event.number());
    }
    return place;
  }

  @Test
  void eventsOfSeveralNodesAreReadInOneOrder() {
    one.add(1, 50);
    other.add(51, 100);
    one.add(101, 150);

    List<Long> ids = read(Place.START, one.history, other.history);

    assertThat(ids).hasSize(150).isSorted().doesNotHaveDuplicates();
    assertThat(read(Place.START, other.history, one.history)).isEqualTo(ids);
  }

  @Test
  void whatComesLateFromANodeThatWasAwayIsNotSkipped() {
    one.add(1, 10);
    other.add(11, 20);
    one.add(21, 30);
    Place place = behind(next(Place.START, true, one.history));

    assertThat(read(place, one.history, other.history)).hasSize(10).startsWith(11L).endsWith(20L);
  }

  @Test
  void whoNamesAnEventGoesOnBehindIt() {
    one.add(1, 10);
    Place place = Objects.requireNonNull(one.history.search(() -> one.history.behind(4)).join());

    assertThat(read(place, one.history)).containsExactly(5L, 6L, 7L, 8L, 9L, 10L);
    assertThat(one.history.search(() -> one.history.behind(11)).join()).isNull();
  }

  @Test
  void readingBeginsAtATime() {
    one.add(1, 10);

    assertThat(read(Place.at(START + 8), one.history)).containsExactly(8L, 9L, 10L);
    Place end = next(Place.at(Long.MAX_VALUE), true, one.history).start();
    one.add(11, 11);
    assertThat(read(end, one.history)).containsExactly(11L);
  }

  @Test
  void anEventThatIsLostHasNobodyReadAgainWhatWasBeforeIt() throws IOException {
    HistorySettings settings =
        new HistorySettings(
            MatchPolicy.EXACT, TOPIC, 0, 0, Duration.ZERO, true, 1, MissingCopies.ACCEPT);
    JournalEntry event = new JournalEntry(1, START, new byte[] {1});
    JournalEntry lost = new JournalEntry(0, 0, new byte[0]);
    try (EventWork work = new EventWork(folder, EventSettings.DEFAULT, Clock.systemUTC());
        LoneLog log = new LoneLog(work, new SimulatedFolder(new Random(1)), settings)) {
      List.of(event, event, lost, event).forEach(log::add);
      PageRequest request = new PageRequest(Place.START.with(log.own().sequence(), 2), BYTES);

      DiskRun run = new EventLog(log.own()).after(request, new TopicKeys(settings), false, START);

      assertThat(run.from()).isEqualTo(3);
      assertThat(run.to()).isEqualTo(4);

      log.add(new JournalEntry(2, START + 9, new byte[] {1}));
      log.add(lost);
      assertThat(log.own().times()).containsExactly(START, START + 9);
    }
  }

  @Test
  void aCopyGoesOnWhileTheNodeOfTheEventsIsAway() {
    HistorySettings settings =
        new HistorySettings(
            MatchPolicy.EXACT, TOPIC, 0, 0, Duration.ZERO, true, 2, MissingCopies.ACCEPT);
    List<CopiedNode> cluster = new CopyOnWriteArrayList<>();
    try (CopiedNode owner = new CopiedNode(cluster, folder, settings);
        CopiedNode holder = new CopiedNode(cluster, folder, settings)) {
      NumberedHistory original = (NumberedHistory) owner.history();
      NumberedHistory copy = (NumberedHistory) holder.history();
      owner.publish(1, 4);
      Place four = behind(next(Place.START, true, original));
      owner.publish(5, 8);
      assertThat(owner.published()).isEmpty();

      EventPage page = next(four, false, copy);

      assertThat(page.events())
          .extracting(event -> event.event().id())
          .containsExactly(5L, 6L, 7L, 8L);
      owner.publish(9, 9);
      assertThat(read(behind(page), copy, original)).containsExactly(9L);
    }
  }

  @Test
  void whatIsBehindAMissingFileIsReadAndCopied() throws IOException {
    HistorySettings small =
        new HistorySettings(
            MatchPolicy.EXACT, TOPIC, 0, 1 << 20, Duration.ZERO, true, 1, MissingCopies.ACCEPT);
    SimulatedFolder files = new SimulatedFolder(new Random(1));
    Payload large = Payload.of(new byte[70_000]).onHeap(); // Fills a file.
    try (EventWork work = new EventWork(folder, EventSettings.DEFAULT, Clock.systemUTC())) {
      try (LoneLog log = new LoneLog(work, files, small)) {
        for (long id = 1; id <= 3; id++) {
          KeptEvent event =
              new KeptEvent(
                  id, TOPIC, 0, false, Receivers.ALL, null, -1, null, Map.of(), large, null);
          log.add(new Entry(id, START, event));
        }
      }
      assertThat(files.list()).contains("log-00000000000000000002");
      files.open().delete("log-00000000000000000002");

      try (LoneLog log = new LoneLog(work, files, small)) {
        StampSearch search = new StampSearch(new TopicKeys(small));
        assertThat(search.after(log.own(), 0, 1, null))
            .extracting(Entry::position)
            .containsExactly(1L);
        assertThat(search.after(log.own(), 1, 1, null))
            .extracting(Entry::position)
            .containsExactly(3L);
        assertThat(log.own().page(2)).hasSize(1);
      }
    }
  }

  @Test
  void aRestoredLogIsDetectedEvenIfTheClockWasSetBackToo() {
    one.add(1, 5);
    EventPage page = next(Place.START, true, one.history);
    long sequence = page.events().getFirst().sequence();
    // Before the restore, number 4 was another event, published after all that are here now.
    Place saved = page.start().with(sequence, 4, new Place.Mark(99, START + 99));

    assertThat(read(saved, one.history)).containsExactly(1L, 2L, 3L, 4L, 5L);
  }
}
