package io.starling.node.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.data.Absence;
import io.starling.kit.data.DataReport;
import io.starling.kit.data.Holding;
import io.starling.kit.data.Inventory;
import io.starling.kit.data.Span;
import io.starling.kit.report.Subject;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicaWaitTest {
  private static final Subject ORDERS = new Subject(Uri.of("shop"), "history", "orders");

  /** Node a starts. One item should be on all of a, b and c. */
  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          new disk, spread, holders, full, at once, after a stall
          true,     true,   abc,     -,    true,    true
          true,     true,   ab,      -,    false,   false
          true,     true,   ab,      c,    true,    true
          true,     true,   a,       bc,   true,    true
          true,     true,   a,       b,    false,   false
          true,     true,   b,       abc,  false,   false
          false,    true,   bc,      -,    false,   true
          false,    true,   bc,      a,    true,    true
          false,    true,   b,       -,    false,   false
          false,    true,   b,       abc,  false,   false
          false,    false,  b,       -,    true,    true
          false,    false,  b,       abc,  false,   false
          """)
  void aNodeWaitsForReplicasThatFitAndForItemsOnOneOtherNode(
      boolean hasNewDisk,
      boolean isSpread,
      String holders,
      String full,
      boolean atOnce,
      boolean afterStall) {
    Map<String, List<Holding>> byNode = new TreeMap<>();
    for (String node : List.of("a", "b", "c")) {
      Span span = Span.of(Span.State.STORED, 7, 1, holders.contains(node) ? 1 : 0);
      byNode.put(
          node, List.of(new Holding(ORDERS, 3, isSpread, List.of(span), !full.contains(node))));
    }
    Inventory all = new Inventory(byNode);
    DataReport report =
        new DataReport(
            all.rows(all, _ -> new Absence(0, 0, 0, false)), byNode.keySet(), Map.of(), List.of());
    ReplicaWait wait = new ReplicaWait("a", hasNewDisk);

    assertThat(wait.isOver(report, true, 0)).isEqualTo(atOnce);
    assertThat(wait.isOver(report, true, ReplicaWait.PATIENCE.toNanos())).isEqualTo(afterStall);
  }

  /** Its disk may be reverted, and only the other member would know of the lost items. */
  @Test
  void aRestartedNodeWaitsForASilentMemberButNotForADeadOne() {
    Inventory own = new Inventory(Map.of("a", List.of(Holding.replicated(ORDERS, 2, List.of()))));
    List<DataReport.Row> rows = own.rows(own, _ -> new Absence(1, 1, 1, false));
    Map<String, String> unknown = Map.of("b", "it did not answer");
    DataReport silent = new DataReport(rows, Set.of("a"), unknown, List.of());
    DataReport dead = new DataReport(rows, Set.of("a"), Map.of(), List.of("b"));
    ReplicaWait wait = new ReplicaWait("a", false);

    assertThat(wait.isOver(dead, false, 0)).isTrue();
    assertThat(wait.isOver(silent, true, ReplicaWait.PATIENCE.toNanos())).isFalse();
  }
}
