package io.starling.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.history.api.Place;
import org.junit.jupiter.api.Test;

class ReplicaWatermarksTest {

  private static final long LINKED = 7;
  private static final long LOST = 8;

  private final ReplicaWatermarks watermarks = new ReplicaWatermarks();
  private long now = 1_000_000;

  /** Lets time pass, in which a linked node writes an event each second. */
  private void pass(int seconds, boolean isWhole) {
    for (int i = 0; i < seconds; i++) {
      now += 1_000;
      watermarks.heard(LINKED, now / 1_000);
      watermarks.update(now, isWhole);
    }
  }

  @Test
  void eventsNoteNothingWhileAllMembersAreLinked() {
    pass(1, true);

    assertThat(watermarks.at(now)).isNull();
  }

  @Test
  void whoIsMissingIsReadFromWhenItWasLostAndOthersFromTheLastSeconds() {
    pass(5, true);
    long lost = now;

    pass(3_600, false);

    assertThat(watermarks.at(now))
        .isEqualTo(Place.at(lost - 10_000).with(LINKED, now / 1_000 - 10));
  }

  @Test
  void whoIsLostLaterIsReadFromItsLastNumber() {
    pass(5, true);
    pass(100, false);
    watermarks.heard(LOST, 42);

    pass(100, false);

    assertThat(watermarks.at(now).of(LOST)).isEqualTo(42);
  }

  @Test
  void readersGetSomeSecondsToCatchUpAfterASplit() {
    pass(5, true);
    pass(100, false);
    watermarks.heard(LOST, 42);

    pass(9, true);
    assertThat(watermarks.at(now).has(LOST)).isFalse();
    pass(2, true);
    assertThat(watermarks.at(now)).isNull();
  }

  @Test
  void aNodeThatStartsApartGoesOnWhereItWas() {
    Place before = Place.at(500_000).with(LOST, 42);
    watermarks.resume(before);

    pass(1, false);

    assertThat(watermarks.at(now)).isEqualTo(before);
  }

  @Test
  void findingTheOthersAtAStartIsNoSplit() {
    watermarks.resume(Place.at(500_000));
    pass(3, false);

    pass(1, true);

    assertThat(watermarks.at(now)).isNull();
  }

  @Test
  void restartsInQuickSuccessionAddUpOnlyAfterHalfAnHour() {
    pass(1, true);
    for (int restart = 0; restart < 90; restart++) {
      pass(18, false);
      pass(2, true);
      assertThat(watermarks.outageMillis()).isLessThan(20_000);
    }

    pass(18, false);

    assertThat(watermarks.outageMillis()).isGreaterThan(30 * 60_000);
  }

  @Test
  void restartsDoNotAddUpToALongOutage() {
    ReplicaWatermarks restarting = new ReplicaWatermarks();
    for (int restart = 0; restart < 2; restart++) {
      restarting.update(restart * 100_000L, false);
      restarting.update(restart * 100_000L + 9_000, false);
      assertThat(restarting.outageMillis()).isEqualTo(9_000);
    }
    for (long now = 110_000; now <= 160_000; now += 1_000) {
      restarting.update(now, false);
    }
    assertThat(restarting.outageMillis()).isEqualTo(60_000);
  }
}
