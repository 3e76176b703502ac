package io.starling.router.history.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.history.api.Start.After;
import io.starling.router.history.api.Start.AfterPublication;
import io.starling.router.history.api.Start.Earliest;
import io.starling.router.history.api.Start.Now;
import io.starling.router.history.api.Start.Since;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlaceTest {

  private static final Place PLACE = Place.at(9).with(-7, 12).with(3, Long.MAX_VALUE);

  @Test
  void aPlaceKnowsTheLastEventOfEachSequence() {
    assertThat(PLACE.of(-7)).isEqualTo(12);
    assertThat(PLACE.with(-7, 13).of(-7)).isEqualTo(13);
    assertThat(PLACE.of(4)).isZero();
  }

  @Test
  void whoHasReadOnBothSidesOfASplitIsBehindBoth() {
    Place other = Place.at(10).with(-7, 9).with(4, 1);

    assertThat(PLACE.merged(other)).isEqualTo(PLACE.with(4, 1)).isEqualTo(other.merged(PLACE));
  }

  @Test
  void clientsKeepAPlaceAsAText() {
    assertThat(Place.of(PLACE.text())).isEqualTo(PLACE);
    assertThat(Place.of(Place.START.text())).isEqualTo(Place.START);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "@", "@!", "@AQ=", "@AgAA", "now", "@AQAAAAAAAA"})
  void anotherTextIsNoPlace(String text) {
    assertThat(Place.of(text)).isNull();
  }

  @Test
  void readingStartsAsClientsSay() {
    assertThat(Start.of("now")).isEqualTo(new Now());
    assertThat(Start.of("Earliest ")).isEqualTo(new Earliest());
    assertThat(Start.of(8_100_000_000L)).isEqualTo(new AfterPublication(8_100_000_000L));
    assertThat(Start.of("8100000000")).isEqualTo(new AfterPublication(8_100_000_000L));
    assertThat(Start.of(PLACE.text())).isEqualTo(new After(PLACE));
    assertThat(Start.of("2026-11-20T12:30:00.5+02:00"))
        .isEqualTo(new Since(Instant.parse("2026-11-20T10:30:00.5Z")));
  }

  @Test
  void whatNamesNoStartIsToldApart() {
    assertThat(Start.of(null)).isNull();
    assertThat(Start.of(0L)).isNull();
    assertThat(Start.of(1.5)).isNull();
    assertThat(Start.of("yesterday")).isNull();
    assertThat(Start.of("2026-11-20T12:30:00")).isNull(); // Whose noon is not known.
  }
}
