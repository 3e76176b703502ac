package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Following;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.history.api.Start;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.MissingCopies;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.Reservation;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Positions keep their meaning while histories and nodes change. */
class PositionScenarioTest extends ScenarioTest {

  private static final Uri REALM = Uri.of("durable");
  private static final String ORDERS = "com.shop.orders";
  private static final String RETURNS = "com.shop.returns";
  private static final HistorySettings WIDE = durable(MatchPolicy.PREFIX, "com.shop.");
  private static final HistorySettings NARROW = durable(MatchPolicy.EXACT, ORDERS);

  private List<TestHistories> histories;
  private int published;

  private static HistorySettings durable(MatchPolicy match, String uri) {
    return new HistorySettings(
        match, Uri.of(uri), 0, 0, Duration.ZERO, true, 1, MissingCopies.ACCEPT);
  }

  @BeforeEach
  void begin() {
    scenario().put(RealmSettings.strict(REALM));
    histories = TestHistories.of(scenario());
    play("P joins durable\nQ joins durable");
  }

  private void keep(HistorySettings... settings) {
    scenario().put(RealmSettings.strict(REALM).withHistories(List.of(settings)));
    for (int node = 0; node < scenario().cluster().nodes(); node++) {
      scenario().cluster().router(node).router().settingsChanged(REALM);
    }
    play("after 2000 ms");
  }

  /** Publishes from two clients in turn, and returns the publication ids. */
  private List<Long> publish(String topic, int count) {
    List<Long> ids = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      play(
          """
          %1$s -> [16, %2$d, {'acknowledge': true}, '%3$s', []]
          %1$s <- [17, %2$d, $e%4$d]
          after 1 ms
          """
              .formatted(published % 2 == 0 ? "P" : "Q", published / 2 + 1, topic, published + 1));
      published++;
      ids.add(scenario().variable("e" + published));
    }
    return ids;
  }

  private static final class Reader implements EventReader {

    private final List<Long> events = new ArrayList<>();
    private Place place = Place.START;
    private int moves;
    private boolean hasCaughtUp;

    @Override
    public void begins(Place start) {
      place = start;
    }

    @Override
    public void take(List<PlacedEvent> next, Runnable proceed) {
      next.forEach(event -> events.add(event.event().id()));
      proceed.run();
    }

    @Override
    public void passed(Place reached) {
      place = Objects.requireNonNull(Place.of(reached.text()));
    }

    @Override
    public void caughtUp() {
      hasCaughtUp = true;
    }

    @Override
    public void moved(Place start) {
      moves++;
    }

    @Override
    public void missed(long number) {
      throw new AssertionError(number + " missed");
    }

    @Override
    public void waits(String reason) {}
  }

  private Following follow(HistorySettings topics, Start start, Reader reader) {
    Following following =
        scenario()
            .router()
            .router()
            .client()
            .follow(REALM, topics.match(), topics.uri(), start, reader);
    scenario().cluster().run();
    return following;
  }

  /** Reads a history's topics to the end. */
  private Reader read(HistorySettings topics, Place after) {
    Reader reader = new Reader();
    follow(topics, new Start.After(after), reader).close();
    scenario().cluster().run();
    assertThat(reader.hasCaughtUp).isTrue();
    return reader;
  }

  @Test
  void addingANarrowerHistorySkipsNoWaitingEvent() {
    keep(WIDE);
    publish(ORDERS, 2);
    Place saved = read(NARROW, Place.START).place;
    List<Long> waiting = publish(ORDERS, 5);

    keep(WIDE, NARROW);
    waiting.addAll(publish(ORDERS, 2));

    assertThat(read(NARROW, saved).events).isEqualTo(waiting);
    Place withoutHistory = new Place(saved.since(), saved.numbers());
    assertThat(read(NARROW, withoutHistory).events).isEqualTo(waiting);
  }

  @Test
  void deletingANarrowerHistoryRepeatsNoEvent() {
    keep(WIDE, NARROW);
    publish(ORDERS, 5);
    publish(RETURNS, 3);
    Place saved = read(NARROW, Place.START).place;
    List<Long> waiting = publish(ORDERS, 4);

    keep(WIDE);

    Reader reader = read(NARROW, saved);
    assertThat(reader.events).isEqualTo(waiting);
    assertThat(reader.moves).isOne();
    assertThat(read(NARROW, reader.place).events).isEmpty();
  }

  @Test
  void deletingAWiderHistorySkipsNoEventOfTheNarrowerOne() {
    keep(WIDE);
    Place start = read(NARROW, Place.START).place;
    keep(WIDE, NARROW);
    publish(ORDERS, 4);
    play("after 60000 ms");
    publish(RETURNS, 2);
    Place saved = read(NARROW, start).place;
    List<Long> waiting = publish(ORDERS, 4);

    keep(NARROW);

    assertThat(read(NARROW, saved).events).isEqualTo(waiting);
  }

  @Test
  void aWidenedSubscriptionFirstGetsWhatOnlyTheNarrowerHistoryHas() {
    keep(NARROW);
    publish(ORDERS, 2);
    Place saved = read(NARROW, Place.START).place;
    List<Long> waiting = publish(ORDERS, 10);

    keep(NARROW, WIDE);
    waiting.addAll(publish(RETURNS, 2));
    waiting.addAll(publish(ORDERS, 3));

    assertThat(read(WIDE, saved).events).isEqualTo(waiting);
    Place withoutHistory = new Place(saved.since(), saved.numbers());
    assertThat(read(WIDE, withoutHistory).events).isEqualTo(waiting);
  }

  @Test
  void runningReadersContinueInTheHistoryThatRemains() {
    keep(WIDE, NARROW);
    Reader reader = new Reader();
    Following following = follow(NARROW, new Start.Now(), reader);
    play(
        """
        A joins durable
        A -> [32, 1, {'x_after': 'now'}, 'com.shop.orders']
        A <- [33, 1, $orders]
        """);
    List<Long> all = publish(ORDERS, 1);
    play("A <- [36, $orders, $e1, {'x_place': $first}]");

    keep(WIDE);
    all.addAll(publish(ORDERS, 1));

    play("A <- [36, $orders, $e2, {'x_place': $second}]");
    assertThat(reader.events).isEqualTo(all);
    following.close();
  }

  @Test
  void aNarrowerHistoryInMemoryDoesNotHideTheDurableOne() {
    keep(
        WIDE,
        new HistorySettings(
            MatchPolicy.EXACT, NARROW.uri(), 9, 0, Duration.ZERO, false, 1, MissingCopies.ACCEPT));
    List<Long> all = publish(ORDERS, 2);

    assertThat(read(NARROW, Place.START).events).isEqualTo(all);
  }

  @Test
  void eventsOfANewNodeWhoseClockIsBehindAreNotSkipped() {
    keep(WIDE);
    Reader first = new Reader();
    follow(WIDE, new Start.Now(), first).close();

    histories.forEach(node -> node.replaceNode(-Duration.ofMinutes(2).toMillis()));
    List<Long> all = publish(ORDERS, 4);

    assertThat(read(WIDE, first.place).events).isEqualTo(all);
  }

  @Test
  void inventedSequencesAreNotCarriedAlong() {
    keep(WIDE);
    List<Long> all = publish(ORDERS, 4);

    Reader reader = read(WIDE, invented(1_000));

    assertThat(reader.events).isEqualTo(all);
    assertThat(reader.place.numbers()).hasSizeLessThan(70);
  }

  @Test
  void aPositionWithMoreSequencesThanAnyClusterHasIsRefused() {
    keep(WIDE);

    play(
        """
        A joins durable
        A -> [32, 1, {'x_after': '%s'}, 'com.shop.orders']
        A <- [8, 32, 1, {}, 'wamp.error.invalid_argument', ...]
        """
            .formatted(invented(10_000).text()));
  }

  private static Place invented(int sequences) {
    TreeMap<Long, Long> numbers = new TreeMap<>();
    for (long number = 1; number <= sequences; number++) {
      numbers.put(1_000 + number, number);
    }
    return new Place(0, numbers);
  }

  /** Takes all the memory that a holder may have. The nodes of a scenario share one budget. */
  private Reservation exhaust(MemoryHolder holder) {
    Reservation all = budget().account(REALM, holder).open();
    all.resize(budget().limit(holder));
    return all;
  }

  private MemoryBudget budget() {
    return scenario().values().budget();
  }

  @Test
  void followersWaitForTheMemoryBudget() {
    keep(WIDE);
    publish(ORDERS, 1);
    Reservation taken = exhaust(MemoryHolder.FOLLOWERS);

    play(
        """
        A joins durable
        A -> [32, 1, {'x_after': 'earliest'}, 'com.shop.orders']
        A <- [33, 1, $orders]
        """);
    taken.close();
    scenario().cluster().run();

    play("A <- [36, $orders, $e1, {'x_place': $first}]");
    assertThat(budget().used()).isZero();
  }

  @Test
  void aLargePageHoldsItsMemoryUntilTheTransportHasSeenIt() {
    keep(WIDE);
    play("P -> [16, 1, {}, 'com.shop.orders', ['%s']]".formatted("x".repeat(300_000)));

    assertThat(read(WIDE, Place.START).events).hasSize(1);

    assertThat(budget().used()).isPositive();
    play("after 20 ms");
    assertThat(budget().used()).isZero();
  }

  @Test
  @FullTier
  void aBacklogIsNotRequestedFromNodesThatHaveNoneOfIt() {
    keep(WIDE);
    for (int i = 1; i <= 15; i++) {
      play("P -> [16, %d, {}, 'com.shop.orders', ['%s']]".formatted(i, "x".repeat(180_000)));
    }

    Reader reader = new Reader();
    try (Following _ = follow(WIDE, new Start.Earliest(), reader)) {
      play("after 200 ms");
    }

    assertThat(reader.events).hasSize(15).doesNotHaveDuplicates();
    assertThat(histories)
        .filteredOn(TestHistories::isEmpty)
        .allSatisfy(
            node ->
                assertThat(node.parts()).as("the first page and the end").isLessThanOrEqualTo(2));
  }

  @Test
  void followersThatCaughtUpAtDifferentMomentsShareOneSweep() {
    keep(WIDE);
    List<Reader> idle = new ArrayList<>();
    List<Following> followings = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      idle.add(new Reader());
      followings.add(follow(durable(MatchPolicy.EXACT, RETURNS), new Start.Now(), idle.getLast()));
      publish(ORDERS, 1);
    }
    int before = histories.stream().mapToInt(TestHistories::eventsRead).sum();

    play("after 5100 ms");

    assertThat(histories.stream().mapToInt(TestHistories::eventsRead).sum() - before)
        .isBetween(30, 90);
    List<Long> theirs = publish(RETURNS, 1);
    assertThat(idle).allSatisfy(reader -> assertThat(reader.events).isEqualTo(theirs));
    followings.forEach(Following::close);
  }

  @Test
  void queriesWaitForTheMemoryBudgetAndReleaseItHoweverTheyEnd() {
    keep(WIDE);
    publish(ORDERS, 1);
    Reservation taken = exhaust(MemoryHolder.HISTORY_READS);

    play(
        """
        A joins durable
        A -> [48, 1, {}, 'wamp.subscription.lookup', ['com.shop.', {'match': 'prefix'}]]
        A <- [50, 1, {}, [$all]]
        A -> [48, 2, {}, 'wamp.subscription.get_events', [$all]]
        """);
    assertThat(budget().usage()).anyMatch(usage -> usage.waiting() == 1);
    taken.close();
    scenario().cluster().run();

    play(
        """
        A <- [50, 2, {}, [[{'publication': $e1, ...}]]]
        A -> [48, 3, {}, 'wamp.subscription.get_events', [$all], {'after_place': 'earliest'}]
        A <- [50, 3, {}, [[{'publication': $e1, ...}]], {'place': $end}]
        A -> [48, 4, {}, 'wamp.subscription.get_events', [$all], {'after_place': 'never'}]
        A <- [8, 48, 4, {}, 'wamp.error.invalid_argument', ...]
        A -> [48, 5, {}, 'wamp.subscription.get_events', [$all], {'after_publication': 7}]
        A <- [8, 48, 5, {}, 'starling.error.events_forgotten', ...]
        """);
    assertThat(budget().used()).isZero();
  }

  @Test
  void aQueryStopsWaitingForMemoryWhenItsCallEnds() {
    keep(WIDE);
    try (var _ = exhaust(MemoryHolder.HISTORY_READS)) {
      play(
          """
          A joins durable
          A -> [48, 1, {}, 'starling.topic.history', ['com.shop.orders']]
          A -> [48, 2, {}, 'starling.topic.history', ['com.shop.orders']]
          A -> [49, 1, {}]
          A <- [8, 48, 1, {}, 'wamp.error.canceled', ...]
          """);
      assertThat(budget().usage()).anyMatch(usage -> usage.waiting() == 1);

      play("A is lost");

      assertThat(budget().usage()).allMatch(usage -> usage.waiting() == 0);
    }
  }
}
