package io.starling.router.history.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.memory.KeptEvent;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.Uri;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class EventPageTest {

  private static final long ANN = 1;
  private static final long BOB = 2;

  /** Events of a log whose ids are their positions. */
  private record Run(
      long sequence, boolean isOwn, long from, long last, List<@Nullable Entry> events)
      implements EventRun {

    @Override
    public long to() {
      return from + events.size() - 1;
    }
  }

  private static Run own(long sequence, long from, long last, Long... events) {
    return new Run(sequence, true, from, last, entries(events));
  }

  private static Run copy(long sequence, long from, long last, Long... events) {
    return new Run(sequence, false, from, last, entries(events));
  }

  private static List<@Nullable Entry> entries(Long... positions) {
    return Arrays.stream(positions).map(EventPageTest::entry).toList();
  }

  private static @Nullable Entry entry(@Nullable Long position) {
    return position == null
        ? null
        : new Entry(
            position,
            0,
            new KeptEvent(
                position,
                Uri.of("com.t"),
                0,
                false,
                Receivers.ALL,
                null,
                -1,
                null,
                Map.of(),
                Payload.EMPTY,
                null));
  }

  private static List<Long> ids(EventPage page) {
    return page.events().stream().map(event -> event.event().id()).toList();
  }

  @Test
  void theLogGoesOnThatHasTheNextEvent() {
    Place place = Place.START.with(ANN, 4);

    EventPage page =
        EventPage.of(
            place, List.of(copy(ANN, 7, 9, 70L, 80L, 90L), copy(ANN, 5, 6, 50L, 60L)), false);

    assertThat(ids(page)).containsExactly(50L, 60L);
    assertThat(page.missed()).isZero();
  }

  @Test
  void whatOnlyANodeCanHaveThatIsAwayIsWaitedForAndOthersGoOn() {
    Place place = Place.START.with(ANN, 4).with(BOB, 1);
    List<EventRun> runs = List.of(copy(ANN, 7, 7, 70L), own(BOB, 2, 2, 75L));

    EventPage page = EventPage.of(place, runs, false);
    EventPage whole = EventPage.of(place, runs, true);

    assertThat(ids(page)).containsExactly(75L);
    assertThat(page.start()).isEqualTo(place);
    assertThat(ids(whole)).containsExactly(70L, 75L);
    assertThat(whole.missed()).isEqualTo(2);
  }

  @Test
  void aCopyThatHasEndedBringsNothingBackAndHidesNothing() {
    EventRun ended = copy(ANN, 8, 7);

    EventPage atTheEnd = EventPage.of(Place.at(9), List.of(ended, own(ANN, 31, 30)), true);
    EventPage inATime = EventPage.of(Place.at(9), List.of(ended, own(ANN, 20, 20, 200L)), true);
    EventPage behind =
        EventPage.of(Place.at(9).with(ANN, 7), List.of(ended, own(ANN, 20, 20, 200L)), true);

    assertThat(atTheEnd.start().of(ANN)).isEqualTo(30);
    assertThat(inATime.start().of(ANN)).isEqualTo(19);
    assertThat(ids(inATime)).containsExactly(200L);
    assertThat(ids(behind)).containsExactly(200L);
    assertThat(behind.missed()).isEqualTo(12);
  }

  @Test
  void whatACopyHasGotSinceItsNodeWasAskedWaitsForWhatIsBeforeIt() {
    Place place = Place.START.with(ANN, 7);

    EventPage page = EventPage.of(place, List.of(own(ANN, 8, 7), copy(ANN, 20, 20, 200L)), true);

    assertThat(page).isEqualTo(new EventPage(place, List.of(), 0));
  }

  @Test
  void nothingPassesASequenceThatGoesOn() {
    EventPage page =
        EventPage.of(
            Place.START, List.of(own(ANN, 1, 3, 10L, 20L), own(BOB, 1, 2, 15L, 25L)), true);

    assertThat(ids(page)).containsExactly(10L, 15L, 20L);
    assertThat(page.start()).isEqualTo(Place.START.with(ANN, 0).with(BOB, 0));
  }

  @Test
  void damagedEventsAreLeftOutAndCounted() {
    EventPage page = EventPage.of(Place.START, List.of(own(ANN, 1, 3, null, null, 30L)), true);

    assertThat(ids(page)).containsExactly(30L);
    assertThat(page.events().getFirst().number()).isEqualTo(3);
    assertThat(page.start().of(ANN)).isEqualTo(2);
    assertThat(page.missed()).isEqualTo(2);
  }

  @Test
  void expiredEventsOfANodeThatJoinedAfterTheReaderBeganAreMissed() {
    List<EventRun> runs = List.of(own(ANN, 4, 4, 40L));

    assertThat(EventPage.of(Place.START.completed(), runs, true).missed()).isEqualTo(3);
    assertThat(EventPage.of(Place.START, runs, true).missed()).isZero();
  }
}
