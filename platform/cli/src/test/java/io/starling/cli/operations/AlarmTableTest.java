package io.starling.cli.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cli.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AlarmTableTest {
  @Test
  void consequencesAreIndentedAndManyOfOneKindAreCounted() {
    List<Object> alarms = new ArrayList<>(List.of(Map.of("name", "disk_full", "text", "full")));
    for (int i = 0; i < 100; i++) {
      alarms.add(Map.of("name", "events_unwritten", "text", "h" + i, "caused_by", "disk_full"));
    }
    alarms.add(Map.of("name", "tasks_refused", "text", "shop", "caused_by", "disk_full"));
    alarms.add(Map.of("name", "events_unwritten", "text", "elsewhere"));

    assertThat(AlarmTable.rows(alarms))
        .map(row -> row.get("name") + ": " + row.get("text"))
        .containsExactly(
            "disk_full: full",
            "  events_unwritten: h0",
            "  events_unwritten: 99 more (see --json)",
            "  tasks_refused: shop",
            "events_unwritten: elsewhere");
  }

  @Test
  void causesAndConsequencesLeadWithTheirSummaries() {
    List<?> alarms =
        List.of(
            Map.of("name", "full", "summary", "It is full. Free it.", "text", "/data"),
            Map.of(
                "name", "late", "summary", "It lags. Wait.", "text", "9 s", "caused_by", "full"));

    assertThat(AlarmTable.rows(alarms))
        .map(row -> "" + row.get("text"))
        .containsExactly("It is full. Free it. Details: /data", "It lags. Wait. Details: 9 s");
  }

  @Test
  void aPageShowsAConsequenceWithoutItsCause() {
    Map<String, String> orphan = Map.of("name", "tasks_refused", "caused_by", "disk_full");
    List<?> page = List.of(orphan, Map.of("name", "other"), orphan);

    assertThat(AlarmTable.rows(page)).isEqualTo(page);
  }

  @Test
  void aNarrowTerminalKeepsTheIndentation() {
    assertThat(Table.aligned(List.of(List.of("  tasks_refused")), 8))
        .containsExactly("  tasks_", "refused");
  }
}
