package io.starling.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.history.api.Place;
import org.junit.jupiter.api.Test;

class HorizonTest {

  private static final long LINKED = 7;
  private static final long LOST = 8;

  private final Horizon horizon = new Horizon();
  private long now = 1_000_000;

  /** Lets time pass, in which a linked node writes an event each second. */
  private void pass(int seconds, boolean isWhole) {
    for (int i = 0; i < seconds; i++) {
      now += 1_000;
      horizon.heard(LINKED, now / 1_000);
      horizon.look(now, isWhole);
    }
  }

  @Test
  void eventsNoteNothingWhileAllMembersAreLinked() {
    pass(1, true);

    assertThat(horizon.of(now)).isNull();
  }

  @Test
  void whoIsMissingIsReadFromWhenItWasLostAndOthersFromTheLastSeconds() {
    pass(5, true);
    long lost = now;

    pass(3_600, false);

    assertThat(horizon.of(now)).isEqualTo(Place.at(lost - 10_000).with(LINKED, now / 1_000 - 10));
  }

  @Test
  void whoIsLostLaterIsReadFromItsLastNumber() {
    pass(5, true);
    pass(100, false);
    horizon.heard(LOST, 42);

    pass(100, false);

    assertThat(horizon.of(now).of(LOST)).isEqualTo(42);
  }

  @Test
  void readersGetSomeSecondsToCatchUpAfterASplit() {
    pass(5, true);
    pass(100, false);
    horizon.heard(LOST, 42);

    pass(9, true);
    assertThat(horizon.of(now).has(LOST)).isFalse();
    pass(2, true);
    assertThat(horizon.of(now)).isNull();
  }

  @Test
  void aNodeThatStartsApartGoesOnWhereItWas() {
    Place before = Place.at(500_000).with(LOST, 42);
    horizon.resume(before);

    pass(1, false);

    assertThat(horizon.of(now)).isEqualTo(before);
  }

  @Test
  void findingTheOthersAtAStartIsNoSplit() {
    horizon.resume(Place.at(500_000));
    pass(3, false);

    pass(1, true);

    assertThat(horizon.of(now)).isNull();
  }
}
