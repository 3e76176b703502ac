package io.starling.node.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.starling.kit.Condition;
import io.starling.kit.Condition.Severity;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AlarmsTest {
  private final Map<String, String> nodesDown = new HashMap<>();
  private final Map<String, String> disksFull = new HashMap<>();
  private final List<String> told = new ArrayList<>();
  private Supplier<Map<String, String>> nodesCheck = () -> nodesDown;
  private Instant time = Instant.ofEpochSecond(1_000);

  private final List<List<Alarm>> foundWhenTold = new ArrayList<>();

  private final Alarms alarms =
      new Alarms(
          List.of(
              new Condition("node_down", Severity.WARNING, () -> nodesCheck.get()),
              new Condition("disk_full", Severity.CRITICAL, () -> disksFull)),
          () -> time,
          new Alarms.Listener() {
            @Override
            public void raised(Alarm alarm) {
              told.add("raised " + alarm.subject());
              foundWhenTold.add(listed());
            }

            @Override
            public void cleared(Alarm alarm) {
              told.add("cleared " + alarm.subject());
            }
          });

  @Test
  void anAlarmIsInTheHistoryAsSoonAsItsCauseIsGone() {
    nodesDown.put("b", "start b");
    look(3);
    assertThat(alarms.past()).isEmpty();

    nodesDown.clear();
    look(1);
    List<Map<String, Object>> beforeItClears = alarms.past();
    look(Alarms.CALM);

    assertThat(alarms.past()).isEqualTo(beforeItClears).hasSize(1);
    assertThat(alarms.past().getFirst())
        .containsEntry("raised_at", 1_000L)
        .containsEntry("cleared_at", 1_002L);
  }

  @Test
  void theHistoryKeepsTheLatestAlarms() {
    for (String batch : List.of("old", "new")) {
      IntStream.range(0, Alarms.PAST_MAX).forEach(i -> nodesDown.put(batch + i, batch));
      look(1);
      nodesDown.clear();
      look(Alarms.CALM);
    }

    assertThat(alarms.past()).hasSize(Alarms.PAST_MAX).allMatch(it -> "new".equals(it.get("text")));
  }

  @Test
  void whatIsWrongIsListedOnceForEachSubjectTheMostSevereFirst() {
    nodesDown.put("b", "start b");
    disksFull.put("/data", "free some space");

    look(2);

    assertThat(alarms.now())
        .extracting(Alarm::subject, Alarm::text)
        .containsExactly(tuple("/data", "free some space"), tuple("b", "start b"));
    assertThat(told).containsExactly("raised b", "raised /data");
  }

  @Test
  void whatComesAndGoesIsRaisedOnceAndClearedWhenItStaysAway() {
    for (int i = 0; i < 10; i++) {
      nodesDown.put("b", "start b");
      look(1);
      nodesDown.clear();
      look(Alarms.CALM - 1);
    }
    assertThat(told).containsExactly("raised b");

    look(1);

    assertThat(told).containsExactly("raised b", "cleared b");
  }

  @Test
  void theListHasOnlyWhatHoldsNowAndSinceWhenInSpiteOfPauses() {
    nodesDown.put("b", "start b");
    look(1);
    nodesDown.clear();
    look(1);
    assertThat(alarms.now()).isEmpty();

    nodesDown.put("b", "start b soon");
    look(1);

    assertThat(alarms.now())
        .extracting(Alarm::raisedAt, Alarm::text)
        .containsExactly(tuple(Instant.ofEpochSecond(1_000), "start b soon"));
  }

  @Test
  void alertRulesSeeWhatComesAndGoesAllTheTimeUntilItIsCleared() {
    nodesDown.put("b", "start b");
    look(1);
    nodesDown.clear();

    for (int i = 1; i < Alarms.CALM; i++) {
      look(1);
      assertThat(alarms.uncleared()).extracting(Alarm::subject).containsExactly("b");
    }

    look(1);
    assertThat(alarms.uncleared()).isEmpty();
  }

  @Test
  void manySubjectsOfOneConditionAreCutOff() {
    for (int i = 0; i < 2 * Alarms.SUBJECTS_MAX; i++) {
      nodesDown.put("node" + i, "start it");
    }

    look(1);

    assertThat(alarms.now()).hasSize(Alarms.SUBJECTS_MAX);
  }

  @Test
  void whoIsToldOfAnAlarmFindsItInTheList() {
    nodesDown.put("b", "start b");
    disksFull.put("/data", "free some space");

    look(1);

    assertThat(foundWhenTold).hasSize(2).containsOnly(alarms.now());
  }

  @Test
  void aConditionThatThrowsKeepsItsAlarmsAndRaisesAnother() {
    nodesDown.put("b", "start b");
    look(1);

    nodesCheck =
        () -> {
          throw new StackOverflowError("a bug");
        };
    disksFull.put("/data", "free some space");
    look(Alarms.CALM + 1);
    assertThat(alarms.now())
        .extracting(alarm -> alarm.condition().name() + " " + alarm.subject())
        .containsExactlyInAnyOrder(
            "disk_full /data", "node_down b", "alarm_check_failed node_down");

    nodesCheck = Map::of;
    look(1);
    assertThat(alarms.now()).extracting(Alarm::subject).containsExactly("/data");
  }

  private List<Alarm> listed() {
    return alarms.now();
  }

  private void look(int times) {
    for (int i = 0; i < times; i++) {
      alarms.look();
      time = time.plusSeconds(1);
    }
  }
}
