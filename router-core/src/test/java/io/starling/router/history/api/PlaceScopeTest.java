package io.starling.router.history.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.history.api.Place.Mark;
import io.starling.router.port.TopicPattern;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The history, generation and marks of a position. */
class PlaceScopeTest {

  private record Pattern(MatchPolicy match, Uri uri) implements TopicPattern {}

  private static final Pattern WIDE = new Pattern(MatchPolicy.PREFIX, Uri.of("com."));
  private static final Pattern NARROW = new Pattern(MatchPolicy.EXACT, Uri.of("com.orders"));

  private static final Place PLACE =
      Place.at(9)
          .with(-7, 12, new Mark(71, 50_000))
          .with(3, 4, new Mark(31, 40_000))
          .in(WIDE)
          .completed()
          .succeeding(Place.START);

  @Test
  void theTextKeepsEverything() {
    assertThat(Place.of(PLACE.text())).isEqualTo(PLACE);
  }

  @Test
  void aTextWithOnlyNumbersIsStillRead() {
    assertThat(Place.of("@AQAAAAAAAAAJAAAAAAAAAAMAAAAAAAAABA")).isEqualTo(Place.at(9).with(3, 4));
  }

  @Test
  void aNodeThatKnowsOnlyNumbersAdvancesThemAndKeepsTheRest() {
    ByteBuffer in = ByteBuffer.wrap(Base64.getUrlDecoder().decode(PLACE.text().substring(1)));
    assertThat(in.get()).isOne();
    long since = in.getLong();
    SortedMap<Long, Long> pairs = new TreeMap<>();
    while (in.hasRemaining()) {
      pairs.put(in.getLong(), in.getLong());
    }
    assertThat(pairs).containsAllEntriesOf(PLACE.numbers());

    pairs.put(3L, 5L);

    assertThat(Place.of(new Place(since, pairs).text())).isEqualTo(PLACE.with(3, 5));
  }

  @Test
  void aPositionStaysInItsHistoryWhileThatCoversTheSubscription() {
    List<Pattern> both = List.of(NARROW, WIDE);

    assertThat(PLACE.historyAmong(both, NARROW.match(), NARROW.uri())).isEqualTo(WIDE);
    assertThat(Place.START.historyAmong(both, NARROW.match(), NARROW.uri())).isEqualTo(NARROW);
    assertThat(PLACE.in(NARROW).historyAmong(both, WIDE.match(), WIDE.uri())).isEqualTo(WIDE);
  }

  @Test
  void theEarlierOfTwoPositionsIsBeforeBoth() {
    Place other =
        PLACE.with(-7, 10, new Mark(70, 45_000)).with(3, 6).with(8, 1, new Mark(1, 60_000));

    assertThat(PLACE.earliest(other)).isEqualTo(PLACE.with(-7, 10, new Mark(70, 45_000)));
    assertThat(PLACE.earliest(other.in(NARROW))).isEqualTo(Place.at(30_000));
  }
}
