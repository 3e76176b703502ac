package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.GoodbyeNotice;
import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Following;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.history.api.Start;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.MissingCopies;
import io.starling.router.port.Limits;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.ResumeLimits;
import io.starling.testing.Seeds;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Subscriptions that begin with events of the past. */
class FollowScenarioTest extends ScenarioTest {

  private static final Uri REALM = Uri.of("durable");
  private static final Uri TOPIC = Uri.of("com.log");

  /** A realm whose topics that begin with {@code com.} are durable. */
  static final RealmSettings DURABLE = durable(MatchPolicy.PREFIX, Uri.of("com."));

  private List<TestHistories> histories;

  static RealmSettings durable(MatchPolicy match, Uri uri) {
    return RealmSettings.strict(REALM)
        .withHistories(
            List.of(
                new HistorySettings(
                    match, uri, 0, 0, Duration.ZERO, true, 1, MissingCopies.ACCEPT)));
  }

  @BeforeEach
  void begin() {
    begin(Limits.DEFAULT.with(ResumeLimits.of(Duration.ofSeconds(30))));
    scenario().put(DURABLE);
    histories = TestHistories.of(scenario());
    play("P joins durable\nQ joins durable");
  }

  private void publish(String who, int from, int to) {
    for (int i = from; i <= to; i++) {
      play(
          """
          %1$s -> [16, %2$d, {'acknowledge': true}, 'com.log', [%2$d]]
          %1$s <- [17, %2$d, $%1$s%2$d]
          after 1 ms
          """
              .formatted(who, i));
    }
  }

  /** A part of the node that takes some events at a time. */
  private static final class Reader implements EventReader {

    private final List<Place> begun = new ArrayList<>();
    private final List<Object> events = new ArrayList<>();
    private final List<String> reasons = new ArrayList<>();
    private long missed;
    private int told;
    private Place passed = Place.START;

    @Override
    public void passed(Place place) {
      told++;
      passed = place;
    }

    @Override
    public void begins(Place place) {
      begun.add(place);
    }

    @Override
    public void take(List<PlacedEvent> next, Runnable proceed) {
      next.forEach(event -> events.add(event.event().id()));
      proceed.run();
    }

    @Override
    public void missed(long number) {
      missed += number;
    }

    @Override
    public void waits(String reason) {
      reasons.add(reason);
    }
  }

  private Following follow(Start start, Reader reader) {
    return follow(TOPIC, start, reader);
  }

  private Following follow(Uri topic, Start start, Reader reader) {
    Following following =
        scenario()
            .router()
            .router()
            .client()
            .follow(REALM, MatchPolicy.EXACT, topic, start, reader);
    scenario().cluster().run();
    return following;
  }

  private List<Object> ids(String... names) {
    return List.of(names).stream().<Object>map(name -> scenario().variable(name)).toList();
  }

  @Test
  void aPartOfTheNodeReadsWhatIsThereAndThenWhatComes() {
    publish("P", 1, 4);
    Reader reader = new Reader();

    Following following = follow(new Start.Earliest(), reader);
    publish("P", 5, 5);
    publish("Q", 1, 1);
    play("P -> [16, 6, {}, 'com.other', []]");

    assertThat(reader.events).isEqualTo(ids("P1", "P2", "P3", "P4", "P5", "Q1"));
    following.close();
    publish("P", 7, 7);
    assertThat(reader.events).hasSize(6);
  }

  private CompletableFuture<Place> findNow(Uri realm, Uri topic) {
    CompletableFuture<Place> found =
        scenario()
            .router()
            .router()
            .client()
            .findPosition(realm, MatchPolicy.EXACT, topic, new Start.Now());
    scenario().cluster().run();
    return found;
  }

  @Test
  void aReaderContinuesFromAPositionThatWasLookedUp() {
    publish("P", 1, 1);

    Place position = findNow(REALM, TOPIC).resultNow();
    publish("P", 2, 2);
    Reader later = new Reader();
    follow(new Start.After(position), later).close();

    assertThat(later.events).isEqualTo(ids("P2"));
    assertThat(findNow(Uri.of("later"), TOPIC).exceptionNow())
        .hasMessage("there is no realm later");
    assertThat(findNow(REALM, Uri.of("org.log")).exceptionNow())
        .hasMessage("org.log has no durable history");
  }

  @Test
  void whoRestsHasNoWorkWithOtherTopicsAndDoesNotFallBehind() {
    publish("P", 1, 1);
    Reader quiet = new Reader();
    Following one = follow(Uri.of("com.quiet"), new Start.Now(), quiet);
    play("after 120000 ms"); // So they have begun at different times.
    Reader busy = new Reader();
    Following other = follow(new Start.Now(), busy);
    int told = quiet.told;

    publish("P", 2, 20);

    assertThat(busy.events).hasSize(19);
    assertThat(quiet.told - told).isLessThan(2);
    play("after 5000 ms\nafter 5000 ms");
    assertThat(quiet.passed.numbers().values()).contains(20L);
    play(
        """
        P -> [16, 21, {'acknowledge': true}, 'com.quiet', []]
        P <- [17, 21, $P21]
        after 1 ms
        """);
    assertThat(quiet.events).isEqualTo(ids("P21"));
    assertThat(busy.events).hasSize(19);
    one.close();
    other.close();
    scenario().cluster().run();
  }

  @Test
  void eachOfManyGetsTheEventsOfItsTopicSinceItHasBegun() {
    Seeds.check(this::publishAndFollow);
  }

  private void publishAndFollow(RandomGenerator random) {
    record Expecting(Uri topic, Reader reader, Following following, List<Object> events) {}
    List<Expecting> all = new ArrayList<>();
    int[] requests = new int[2];
    for (int step = 0; step < 200; step++) {
      Uri topic = Uri.of("com.t" + random.nextInt(6));
      if (random.nextInt(8) == 0) {
        play("after %d ms".formatted(1 + random.nextInt(90_000)));
        Reader reader = new Reader();
        all.add(
            new Expecting(
                topic, reader, follow(topic, new Start.Now(), reader), new ArrayList<>()));
        continue;
      }
      int who = random.nextInt(2);
      play(
          """
          %1$s -> [16, %2$d, {'acknowledge': true}, '%3$s', []]
          %1$s <- [17, %2$d, $E%4$d]
          after 1 ms
          """
              .formatted(who == 0 ? "P" : "Q", ++requests[who], topic, step));
      for (Expecting one : all) {
        if (one.topic.equals(topic)) {
          one.events.add(scenario().variable("E" + step));
        }
        assertThat(one.reader.events).isEqualTo(one.events);
      }
    }
    all.forEach(one -> one.following.close());
    scenario().cluster().run();
  }

  @Test
  void itGoesOnFromThePlaceWhereItHasBegun() {
    publish("P", 1, 2);
    Reader first = new Reader();
    follow(new Start.Now(), first).close();
    publish("Q", 1, 1);
    publish("P", 3, 3);

    Reader second = new Reader();
    follow(new Start.After(first.begun.getFirst()), second).close();

    assertThat(first.events).isEmpty();
    assertThat(second.events).isEqualTo(ids("Q1", "P3"));
  }

  @Test
  void itIsToldWhatItHasMissed() {
    publish("P", 1, 5);
    Reader reader = new Reader();
    follow(new Start.Earliest(), reader).close();
    Place place = reader.begun.getFirst();

    assertThat(place).isEqualTo(Place.START);
    histories.getFirst().forget(3);
    Reader late = new Reader();
    follow(new Start.After(place.with(1, 1)), late).close();

    assertThat(late.missed).isEqualTo(2);
    assertThat(late.events).isEqualTo(ids("P4", "P5"));
  }

  @Test
  void itWaitsForARealmAndItsHistory() {
    scenario().removeRealm(REALM);
    Reader reader = new Reader();
    Following following =
        scenario()
            .router()
            .router()
            .client()
            .follow(Uri.of("later"), MatchPolicy.EXACT, TOPIC, new Start.Earliest(), reader);
    play("after 1100 ms");
    assertThat(reader.reasons).contains("there is no realm later");

    scenario().put(RealmSettings.strict(Uri.of("later")));
    play("after 1100 ms");
    assertThat(reader.reasons.getLast()).isEqualTo("com.log has no durable history");
    following.close();
  }

  // --------------------------------------------------------------------------------- clients

  @Test
  void aSubscriberGetsWhatItMissedAndThenWhatComes() {
    publish("P", 1, 5);
    play(
        """
        A joins durable
        A -> [32, 1, {'x_after': $P1}, 'com.log']
        A <- [33, 1, $log]
        A <- [36, $log, $P2, {'x_place': $place}, [2]]
        A <- [36, $log, $P3, {'x_place': *}, [3]]
        A <- [36, $log, $P4, {'x_place': *}, [4]]
        A <- [36, $log, $P5, {'x_place': *}, [5]]
        """);
    publish("Q", 1, 1);
    publish("P", 6, 6);
    play(
        """
        A <- [36, $log, $Q1, {'x_place': *}, [1]]
        A <- [36, $log, $P6, {'x_place': *}, [6]]
        B joins durable
        B -> [32, 1, {'_after': '$place', 'match': 'prefix'}, 'com.l']
        B <- [33, 1, $pre]
        B <- [36, $pre, $P3, {'x_place': *, 'topic': 'com.log'}, [3]]
        B <- [36, $pre, $P4, {'x_place': *, 'topic': 'com.log'}, [4]]
        B <- [36, $pre, $P5, {'x_place': *, 'topic': 'com.log'}, [5]]
        B <- [36, $pre, $Q1, {'x_place': *, 'topic': 'com.log'}, [1]]
        B <- [36, $pre, $P6, {'x_place': *, 'topic': 'com.log'}, [6]]
        A -> [34, 2, $log]
        A <- [35, 2]
        """);
    publish("P", 7, 7);
    play("B <- [36, $pre, $P7, {'x_place': *, 'topic': 'com.log'}, [7]]");
  }

  @Test
  void nothingIsLostBetweenThePlaceAndTheAnswer() {
    publish("P", 1, 1);
    play(
        """
        A joins durable
        A => [32, 1, {'x_after': 'now'}, 'com.log']
        P => [16, 2, {}, 'com.log', [2]]
        A <- [33, 1, $log]
        """);
    List<String> early = new ArrayList<>(scenario().actor("A").unexpected());
    scenario().actor("A").unexpected().clear();
    assertThat(early).hasSizeLessThanOrEqualTo(1);
    publish("P", 3, 3);
    play("A <- [36, $log, $P3, {...}, [3]]");
  }

  @Test
  void aSubscriberIsToldWhyItCannotGoOn() {
    publish("P", 1, 3);
    histories.forEach(node -> node.forget(1));
    play(
        """
        A joins durable
        A -> [32, 1, {'x_after': 'yesterday'}, 'com.log']
        A <- [8, 32, 1, {}, 'wamp.error.invalid_argument', [*]]
        A -> [32, 2, {'x_after': 'now'}, 'org.log']
        A <- [8, 32, 2, {}, 'starling.error.no_such_history', ['org.log has no durable history']]
        A -> [32, 3, {'x_after': $P1}, 'com.log']
        A <- [8, 32, 3, {}, 'starling.error.events_forgotten', [*], {'oldest': $P2, 'after': $after}]
        A -> [32, 4, {'x_after': '$after'}, 'com.log']
        A <- [33, 4, $log]
        A <- [36, $log, $P2, {...}, [2]]
        A <- [36, $log, $P3, {...}, [3]]
        """);
  }

  @Test
  void whoPublishesGetsItsOwnEventsOnlyIfItWantsThem() {
    play(
        """
        P -> [32, 1, {'x_after': 'now'}, 'com.log']
        P <- [33, 1, $log]
        P -> [16, 2, {}, 'com.log', ['not to me']]
        P -> [16, 3, {'exclude_me': false}, 'com.log', ['to me']]
        P <- [36, $log, *, {...}, ['to me']]
        Q -> [16, 1, {'exclude_authid': ['p']}, 'com.log', ['not to p']]
        Q -> [16, 2, {'eligible': [$P]}, 'com.log', ['only live']]
        P <- [36, $log, *, {}, ['only live']]
        """);
  }

  @Test
  void eventsOfTheRouterItselfComeLive() {
    HistorySettings all =
        new HistorySettings(
            MatchPolicy.PREFIX, Uri.of(""), 0, 0, Duration.ZERO, true, 1, MissingCopies.ACCEPT);
    scenario().put(RealmSettings.strict(Uri.of("all")).withHistories(List.of(all)));
    play(
        """
        A joins all
        A -> [32, 1, {'x_after': 'now'}, 'wamp.registration.on_register']
        A <- [33, 1, $new]
        B joins all
        B -> [64, 1, {}, 'com.x']
        B <- [65, 1, $reg]
        A <- [36, $new, *, {}, [$B, $reg]]
        """);
  }

  @Test
  void aSlowSubscriberGetsAllInTheEnd() {
    play(
        """
        A joins durable
        A -> [32, 1, {'x_after': 'earliest'}, 'com.log']
        A <- [33, 1, $log]
        A stalls
        """);
    publish("P", 1, 30);
    play("A reads\nafter 200 ms");
    for (int i = 1; i <= 30; i++) {
      play("A <- [36, $log, $P" + i + ", {...}, [" + i + "]]");
    }
  }

  @Test
  void whoMayNotSubscribeAnyMoreGetsNoMore() {
    play(
        """
        A joins durable
        A -> [32, 1, {'x_after': 'now'}, 'com.log']
        A <- [33, 1, $log]
        """);
    scenario().authorizer().deny("a SUBSCRIBE com.log EXACT");
    publish("P", 1, 1);
    play("A <- nothing");
    scenario().cluster().forEachRouter(router -> router.rightsChanged(REALM));
    play("A <- [35, 0, {...}]");
  }

  @Test
  void nothingIsLeftOfARealmThatWasRemoved() {
    play(
        """
        A joins durable
        A -> [32, 1, {'x_after': 'earliest'}, 'com.log']
        A <- [33, 1, $log]
        """);
    Reader reader = new Reader();
    Following following = follow(new Start.Now(), reader);
    scenario().removeRealm(REALM);

    scenario()
        .cluster()
        .forEachRouter(
            router -> router.closeRealm(REALM, GoodbyeNotice.of(WampUris.CLOSE_REALM, "removed")));

    play("A <- [6, *, ...]\nP <- [6, *, ...]\nQ <- [6, *, ...]\nafter 1100 ms");
    assertThat(reader.reasons).contains("there is no realm durable");
    following.close();
  }

  @Test
  void aSessionThatIsResumedGoesOn() {
    play(
        """
        A connects
        A -> [1, 'durable', {'x_resumable': true, 'roles': {'subscriber': {}}}]
        A <- [2, $A, {'x_resume_token': $token, ...}]
        A -> [32, 1, {'x_after': 'now'}, 'com.log']
        A <- [33, 1, $log]
        A is lost
        """);
    publish("P", 1, 2);
    play(
        """
        A returns
        A -> [1, 'durable', {'x_resume_token': '$token', 'x_resume_received': 1, 'roles': {'subscriber': {}}}]
        A <- [2, $A, {'x_resumed': true, ...}]
        after 200 ms
        A <- [36, $log, $P1, {...}, [1]]
        A <- [36, $log, $P2, {...}, [2]]
        """);
  }

  @Test
  void aLaggingSubscriberLearnsOfTheGapWhenItsHistoryIsReplaced() {
    publish("P", 1, 1);
    play(
        """
        A connects
        A -> [1, 'durable', {'x_resumable': true, 'roles': {'subscriber': {}}}]
        A <- [2, $A, {'x_resume_token': $token, ...}]
        A -> [32, 1, {'x_after': 'earliest'}, 'com.log']
        A <- [33, 1, $log]
        A <- [36, $log, $P1, {...}, [1]]
        A is lost
        """);
    publish("P", 2, 3);
    scenario().put(durable(MatchPolicy.EXACT, TOPIC));
    scenario().cluster().forEachRouter(router -> router.settingsChanged(REALM));
    play("after 10 ms");
    publish("P", 4, 5);
    play(
        """
        A returns
        A -> [1, 'durable', {'x_resume_token': '$token', 'x_resume_received': 2, 'roles': {'subscriber': {}}}]
        A <- [2, $A, {'x_resumed': true, ...}]
        after 200 ms
        A <- [36, $log, $P4, {'x_missed': 2, 'x_deleted': 2, 'x_place': *}, [4]]
        A <- [36, $log, $P5, {'x_place': *}, [5]]
        """);
  }

  @Test
  void aGapThatNoEventFollowsIsReportedOnceAndOnlyOnRequest() {
    play(
        """
        A joins durable
        B joins durable
        A -> [32, 1, {'x_after': 'now', 'x_details': true}, 'com.log']
        A <- [33, 1, $old, {'x_place': $before}]
        A -> [34, 2, $old]
        A <- [35, 2]
        """);
    publish("P", 1, 2);
    scenario().put(durable(MatchPolicy.EXACT, TOPIC));
    scenario().cluster().forEachRouter(router -> router.settingsChanged(REALM));
    play(
        """
        after 10 ms
        A -> [32, 3, {'x_after': '$before', 'x_history_gaps': true}, 'com.log']
        B -> [32, 1, {'x_after': '$before', 'x_gaps': true}, 'com.log']
        A <- [33, 3, $log]
        B <- [33, 1, $log]
        A <- [36, $log, *, {'x_gap': true, 'x_missed': 2, 'x_deleted': 2, 'x_place': $after}, [], {'gap': true, 'reason': 'deleted'}]
        Q -> [32, 1, {'x_after': '$after', 'x_history_gaps': true}, 'com.log']
        Q <- [33, 1, $log]
        """);
    publish("P", 3, 3);
    play(
        """
        A <- [36, $log, $P3, {'x_place': *}, [3]]
        Q <- [36, $log, $P3, {'x_place': *}, [3]]
        B <- [36, $log, $P3, {'x_missed': 2, 'x_deleted': 2, 'x_place': *}, [3]]
        """);
  }

  @Test
  void aSubscriberIsToldWhenItsHistoryIsRemoved() {
    play(
        """
        B joins durable without subscription_revocation
        B -> [32, 1, {'x_after': 'now'}, 'com.log']
        B <- [33, 1, $log]
        B -> [32, 2, {'x_after': 'now'}, 'com.other']
        B <- [33, 2, $other]
        A joins durable
        A -> [32, 1, {'x_after': 'now'}, 'com.log']
        A <- [33, 1, $log]
        """);
    scenario().put(RealmSettings.strict(REALM));
    for (int node = 0; node < scenario().cluster().nodes(); node++) {
      scenario().cluster().router(node).router().settingsChanged(REALM);
    }
    play(
        """
        A <- [35, 0, {'subscription': $log, 'reason': 'the durable history of com.log was removed'}]
        B <- [6, {...}, 'starling.error.no_such_history']
        """);
    publish("P", 1, 1);
  }

  @Test
  void aCallGoesOnFromAPlaceAndIsToldTheNext() {
    publish("P", 1, 5);
    play(
        """
        A joins durable
        A -> [48, 1, {}, 'wamp.subscription.lookup', ['com.', {'match': 'prefix'}]]
        A <- [50, 1, {}, [$all]]
        A -> [48, 2, {}, 'wamp.subscription.get_events', [$all], {'after_place': 'earliest', 'limit': 2}]
        A <- [50, 2, {}, [[{'args': [1], ...}, {'args': [2], ...}]], {'place': $two}]
        A -> [48, 3, {}, 'wamp.subscription.get_events', [$all], {'after_place': '$two'}]
        A <- [50, 3, {}, [[{'args': [3], ...}, {'args': [4], ...}, {'args': [5], ...}]], {'place': $five}]
        A -> [48, 4, {}, 'wamp.subscription.get_events', [$all], {'after_place': '$five'}]
        A <- [50, 4, {}, [[]], {'place': $five}]
        A -> [48, 5, {}, 'wamp.subscription.get_events', [$all], {'after_place': 'now'}]
        A <- [50, 5, {}, [[]], {'place': $now}]
        """);
  }
}
