package io.starling.router.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.history.api.EventPage;
import io.starling.router.history.api.Place;
import java.util.List;
import org.junit.jupiter.api.Test;

class InvolvedNodesTest {

  private static final Place POSITION = Place.START.with(1, 7).with(2, 0).completed();

  private static EventPage confirmed(Place start, long missed) {
    return InvolvedNodes.confirmed(POSITION, new EventPage(start, List.of(), missed));
  }

  @Test
  void aPositionKeepsTheSequencesOfNodesThatWereNotAsked() {
    assertThat(confirmed(Place.START.with(1, 7).completed(), 0).start()).isEqualTo(POSITION);
  }

  @Test
  void onlyAllNodesCanShowThatEventsAreLost() {
    assertThat(confirmed(POSITION, 1)).isNull();
    assertThat(confirmed(POSITION.with(1, 9), 0)).isNull();
  }

  @Test
  void aRewindOrANewSequenceNeedsAllNodes() {
    assertThat(confirmed(POSITION.with(1, 3), 0)).isNull();
    assertThat(confirmed(POSITION.with(3, 0), 0)).isNull();
  }
}
