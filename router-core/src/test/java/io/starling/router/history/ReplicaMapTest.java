package io.starling.router.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.history.api.EventPage;
import io.starling.router.history.api.LogExtent;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.memory.KeptEvent;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Sequence 1 is here and on b, sequence 2 is on b and in part on c, and d has nothing. */
class ReplicaMapTest {

  private static final ReplicaMap MAP =
      new ReplicaMap(
          List.of(new LogExtent(1, 5, 20)),
          Map.of(
              "b", List.of(new LogExtent(1, 3, 20), new LogExtent(2, 1, 9)),
              "c", List.of(new LogExtent(2, 1, 7)),
              "d", List.of()));

  private static Place at(long first, long second) {
    return Place.START.with(1, first).with(2, second);
  }

  @Test
  void aBacklogIsReadFromOneCompleteReplicaOfEachSequence() {
    assertThat(MAP.holders(at(4, 9))).isEmpty();
    assertThat(MAP.holders(at(3, 9))).containsExactly("b");
    assertThat(MAP.holders(at(4, 0))).containsExactly("b");
  }

  @Test
  void allNodesAreAskedForWhatTheMapDoesNotShow() {
    assertThat(MAP.holders(at(20, 9))).as("at the end").isNull();
    assertThat(MAP.holders(at(1, 9))).as("before all replicas").isNull();
    assertThat(MAP.holders(Place.START.with(1, 4))).as("in a new sequence").isNull();
    assertThat(ReplicaMap.UNKNOWN.holders(at(4, 9))).isNull();
  }

  @Test
  void newerEventsWaitUntilAllNodesHaveAnswered() {
    EventPage page = MAP.confirmed(at(18, 9), new EventPage(at(18, 9), events(19, 22), 0));

    assertThat(page.events()).extracting(PlacedEvent::number).containsExactly(19L, 20L);
    assertThat(MAP.confirmed(at(20, 8), new EventPage(at(20, 8), events(21, 22), 0))).isNull();
  }

  @Test
  void aGapIsNeverTakenFromSomeNodesAlone() {
    assertThat(MAP.confirmed(at(4, 9), new EventPage(at(6, 9), events(7, 8), 2))).isNull();
  }

  private static List<PlacedEvent> events(long first, long last) {
    KeptEvent event =
        new KeptEvent(
            1,
            Uri.of("com.log"),
            0,
            false,
            Receivers.ALL,
            null,
            -1,
            null,
            Map.of(),
            Payload.EMPTY,
            null);
    return LongStream.rangeClosed(first, last)
        .mapToObj(number -> new PlacedEvent(1, number, 0, event))
        .toList();
  }
}
