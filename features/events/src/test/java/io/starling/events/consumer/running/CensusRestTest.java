package io.starling.events.consumer.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.events.consumer.progress.Acknowledged;
import io.starling.events.consumer.progress.Letters;
import io.starling.events.consumer.progress.Reader;
import io.starling.router.history.api.Place;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The census of a consumer that does not run, with one round per second. */
class CensusRestTest {

  private final CensusRest rest = new CensusRest();
  private Census.Input input = input(Place.START, null);
  private List<OptionalLong> revisions = List.of(OptionalLong.of(1));
  private boolean isComplete = true;
  private long now;

  private static Census.Input input(Place position, Letters letters) {
    return new Census.Input(null, Reader.idle(Acknowledged.upTo(position)), 0, letters, 0);
  }

  private int countsIn(int seconds, int nodes) {
    int counts = 0;
    for (int i = 0; i < seconds; i++) {
      now += Duration.ofSeconds(1).toNanos();
      if (rest.isDue(input, revisions, nodes, now)) {
        rest.counted(isComplete, now);
        counts++;
      }
    }
    return counts;
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 200})
  void idleConsumerAsksOneNodeEveryThirtySeconds(int nodes) {
    int questions = countsIn(60_000, nodes) * nodes;

    assertThat(questions).isEqualTo(60_000 / 30);
  }

  @Test
  void changeOfTheHistoryOrTheConsumerIsCountedAtOnce() {
    assertThat(countsIn(10, 20)).isOne();

    revisions = List.of(OptionalLong.of(2));
    assertThat(countsIn(1, 20)).isOne();

    input = input(Place.START.with(7, 1), null);
    assertThat(countsIn(1, 20)).isOne();
  }

  @Test
  void unknownRevisionAllowsNoRest() {
    revisions = List.of(OptionalLong.empty());

    assertThat(countsIn(10, 20)).isEqualTo(10);
  }

  @Test
  void incompleteCountContinues() {
    isComplete = false;

    assertThat(countsIn(10, 20)).isEqualTo(10);
  }

  @Test
  void restBeginsOnlyAfterTheNextSearchForDeadLetters() {
    input = input(Place.START, Letters.after(Uri.of("com.shop.failed"), Place.START));

    assertThat(countsIn(200, 20)).isEqualTo(Census.STEPS_BETWEEN_LETTER_SCANS);
  }
}
