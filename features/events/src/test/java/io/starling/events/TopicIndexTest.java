package io.starling.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.kit.log.LocalLog;
import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.history.api.EventPage;
import io.starling.router.history.api.PageRequest;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.TopicMatch;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.MissingCopies;
import io.starling.router.port.TopicPattern;
import io.starling.store.disk.DiskFile;
import io.starling.store.disk.SimulatedDisk;
import io.starling.store.disk.SimulatedFolder;
import io.starling.testing.FullTier;
import io.starling.testing.Seeds;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A reader of few topics gets all of its events, and is given hardly any others. */
@FullTier
class TopicIndexTest {

  private static final int EVENTS = 3_000;

  /** Its segments have 64 KiB, which is about 500 events. */
  private static final HistorySettings HISTORY =
      new HistorySettings(
          MatchPolicy.PREFIX,
          Uri.of("com.dev."),
          0,
          1 << 20,
          Duration.ZERO,
          true,
          1,
          MissingCopies.ACCEPT);

  private record Topics(MatchPolicy match, Uri uri) implements TopicPattern {

    Topics(MatchPolicy match, String uri) {
      this(match, Uri.of(uri));
    }

    boolean include(KeptEvent event) {
      return TopicMatch.matches(match, uri, event.topic());
    }
  }

  private static final Topics DEVICE = new Topics(MatchPolicy.EXACT, "com.dev.7.temp");
  private static final Topics ALARMS = new Topics(MatchPolicy.WILDCARD, "com.dev..alarm");
  private static final List<Topics> NARROW =
      List.of(
          DEVICE,
          new Topics(MatchPolicy.EXACT, "com.dev.unknown"),
          new Topics(MatchPolicy.PREFIX, "com.dev.7."),
          new Topics(MatchPolicy.PREFIX, "com.dev.7.te"),
          new Topics(MatchPolicy.WILDCARD, "com.dev.7."),
          ALARMS,
          new Topics(MatchPolicy.FILTER, "com.dev.+.alarm"));

  private final Random random = new Random(1);
  private final SimulatedFolder folder = new SimulatedFolder(new Random(2));
  private final SimulatedDisk disk = folder.open();
  private final TopicKeys keys = new TopicKeys(HISTORY);
  private final StampSearch byStamp = new StampSearch(keys);
  private final List<KeptEvent> published = new ArrayList<>();
  private EventWork work;
  private LoneLog log;
  private long given;
  private long missed;

  @BeforeEach
  void fill(@TempDir Path empty) throws IOException {
    work = new EventWork(empty, EventSettings.DEFAULT, Clock.systemUTC());
    open();
    publish(EVENTS);
  }

  @AfterEach
  void stop() {
    work.close();
  }

  @Test
  void aNarrowReaderGetsItsEventsWithoutTheOthers() throws IOException {
    for (Topics topics : NARROW) {
      assertReadWithoutTheOthers(topics);
    }
  }

  @Test
  void aPatternWithAPrefixAndALastComponentReadsTheRarerOne() throws IOException {
    publish(
        EVENTS,
        () ->
            (random.nextInt(100) == 0 ? "com.dev.shed." : "com.dev.hall.")
                + random.nextInt(50)
                + (random.nextInt(100) == 0 ? ".leak" : ".temp"));

    assertReadWithoutTheOthers(new Topics(MatchPolicy.WILDCARD, "com.dev.hall..leak"));
    assertReadWithoutTheOthers(new Topics(MatchPolicy.WILDCARD, "com.dev.shed..temp"));
  }

  private void assertReadWithoutTheOthers(Topics topics) throws IOException {
    assertThat(follow(topics)).isEqualTo(expected(topics));
    assertThat(given).as("events given for %s", topics).isLessThan(EVENTS / 20);
    assertThat(search(topics, false)).isEqualTo(expected(topics));
    assertThat(given).isLessThan(EVENTS / 20);
    assertThat(search(topics, true)).isEqualTo(expected(topics).reversed());
    assertThat(given).isLessThan(EVENTS / 20);
  }

  @Test
  void aPatternWithoutAKeyReadsEverything() throws IOException {
    for (Topics topics :
        List.of(
            new Topics(MatchPolicy.PREFIX, "com.dev.7"),
            new Topics(MatchPolicy.WILDCARD, "com.dev.."))) {
      assertThat(follow(topics)).isEqualTo(expected(topics));
    }
  }

  @Test
  void anyPatternFindsWhatAScanFinds() throws IOException {
    List<String> names = List.of("a", "b", "ab", "+", "7", "alarm");
    publish(1_500, () -> path(names, random));
    Seeds.run(
        100,
        seeded -> {
          MatchPolicy match = MatchPolicy.values()[seeded.nextInt(MatchPolicy.values().length)];
          String free = match == MatchPolicy.WILDCARD ? "" : "+";
          String rest = match == MatchPolicy.FILTER && seeded.nextInt(4) == 0 ? ".#" : "";
          Topics topics =
              new Topics(match, path(List.of("a", "b", "alarm", free, free), seeded) + rest);

          assertThat(follow(topics)).as("%s", topics).isEqualTo(expected(topics));
          assertThat(search(topics, false)).as("%s", topics).isEqualTo(expected(topics));
          assertThat(search(topics, true)).as("%s", topics).isEqualTo(expected(topics).reversed());
        });
  }

  private static String path(List<String> components, RandomGenerator random) {
    return random
        .ints(random.nextInt(1, 5), 0, components.size())
        .mapToObj(components::get)
        .collect(Collectors.joining(".", "com.dev.", ""));
  }

  @Test
  void theIndexFollowsNewEventsAndRestarts() throws IOException {
    for (int round = 0; round < 12; round++) {
      publish(1 + random.nextInt(300));
      if (round % 4 == 3) {
        log.close();
        open();
      }
      assertThat(follow(DEVICE)).isEqualTo(expected(DEVICE));
    }
  }

  /** The samples' names end with their key version. Version 0 has no key for a last component. */
  @ParameterizedTest
  @CsvSource({"topic-index-0, 6", "topic-index-1, 4"})
  void aStoredIndexOfAnEarlierVersionHidesNoEvent(String sample, int alarms) throws IOException {
    log.close();
    SimulatedFolder stored = new SimulatedFolder(new Random(3));
    try (Stream<Path> files = Files.list(Path.of("src/test/resources", sample))) {
      for (Path file : files.toList()) {
        try (DiskFile copy = stored.open().create(file.getFileName().toString())) {
          copy.write(0, ByteBuffer.wrap(Files.readAllBytes(file)));
        }
      }
    }
    log = new LoneLog(work, stored, HISTORY);
    published.clear();
    log.own().page(1).forEach(entry -> published.add(EventReader.ofThread().read(entry).event()));
    assertThat(expected(ALARMS)).hasSize(alarms);

    for (Topics topics : NARROW) {
      assertThat(search(topics, false)).as("%s", topics).isEqualTo(expected(topics));
      assertThat(given).isLessThan(published.size() / 10);
    }
  }

  @Test
  void aDamagedOrMisplacedIndexFileIsBuiltAgain() throws IOException {
    follow(DEVICE);
    List<String> files = files("keys-");
    disk.zero(files.get(0), 50, 8_000);
    disk.flipBit(files.get(1), 37, 1);
    disk.rename(files.get(2), files.get(3));

    assertThat(follow(DEVICE)).isEqualTo(expected(DEVICE));
    assertThat(files("keys-")).isEqualTo(files);
  }

  @Test
  void damagedEventsAreCountedAsMissed() throws IOException {
    follow(DEVICE);
    String segment = files("log-").get(1);
    try (DiskFile file = disk.open(segment)) {
      disk.zero(segment, 24, file.size());
    }

    List<Long> left = follow(DEVICE);

    assertThat(expected(DEVICE)).containsSubsequence(left).hasSizeGreaterThan(left.size());
    assertThat(missed).isGreaterThanOrEqualTo(expected(DEVICE).size() - left.size());
  }

  @Test
  void indexFilesAreBuiltAheadAndGoWithTheirSegments() throws IOException {
    int full = files("log-").size() - 1;
    await()
        .pollInterval(Duration.ofMillis(5))
        .untilAsserted(
            () -> {
              log.tick();
              assertThat(files("keys-")).hasSize(full);
            });

    log.clear();

    await().untilAsserted(() -> assertThat(files("keys-")).isEmpty());
  }

  private void open() {
    log = new LoneLog(work, folder, HISTORY);
  }

  private List<String> files(String prefix) {
    return disk.list().stream().filter(name -> name.startsWith(prefix)).sorted().toList();
  }

  private void publish(int events) throws IOException {
    publish(
        events,
        () -> {
          int kind = random.nextInt(100);
          return "com.dev."
              + random.nextInt(50)
              + (kind == 0 ? ".alarm" : kind < 50 ? ".temp" : ".load");
        });
  }

  private void publish(int events, Supplier<String> topics) throws IOException {
    for (int i = 0; i < events; i++) {
      long id = published.size() + 1;
      Uri topic = Uri.of(topics.get());
      KeptEvent event =
          new KeptEvent(
              id,
              topic,
              7,
              true,
              Receivers.ALL,
              null,
              0,
              null,
              Map.of(),
              Payload.of(id).onHeap(),
              null);
      published.add(event);
      log.add(new Entry(id, id, event));
    }
  }

  private List<Long> expected(Topics topics) {
    return published.stream().filter(topics::include).map(KeptEvent::id).toList();
  }

  /** Reads small pages from the start, each in the form that another node would get. */
  private List<Long> follow(Topics topics) throws IOException {
    List<Long> ids = new ArrayList<>();
    given = 0;
    Place place = Place.START;
    LocalLog own = log.own();
    while (place.of(own.sequence()) < own.latest()) {
      DiskRun run = new EventLog(own).after(new PageRequest(place, 500, topics), keys, true, 0);
      byte[] sent = DiskRun.write(List.of(run));
      EventPage page = EventPage.of(place, List.copyOf(DiskRun.read(ByteBuffer.wrap(sent))), true);
      place = page.start();
      missed += page.missed();
      for (PlacedEvent event : page.events()) {
        assertThat(event.number()).isEqualTo(event.event().id());
        place = place.after(event);
        take(event.event(), topics, ids);
      }
    }
    return ids;
  }

  /** Reads by stamp, as {@code get_events} does. */
  private List<Long> search(Topics topics, boolean isReverse) throws IOException {
    List<Long> ids = new ArrayList<>();
    given = 0;
    long stamp = isReverse ? Long.MAX_VALUE : 0;
    while (true) {
      List<Entry> page =
          isReverse
              ? byStamp.before(log.own(), stamp, 7, topics)
              : byStamp.after(log.own(), stamp, 7, topics);
      if (page.isEmpty()) {
        return ids;
      }
      page.forEach(entry -> take(entry.event(), topics, ids));
      stamp = page.getLast().position();
    }
  }

  private void take(KeptEvent event, Topics topics, List<Long> ids) {
    given++;
    if (topics.include(event)) {
      ids.add(event.id());
    }
  }
}
