package io.starling.kit.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.report.LostRange;
import io.starling.kit.report.Subject;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class InventoryTest {

  private static final Subject ORDERS = new Subject(Uri.of("com.shop"), "history", "orders");
  private static final long SEQUENCE = Long.MIN_VALUE + 7;

  @Test
  void replicasAreCountedForEachItem() {
    Inventory all =
        new Inventory(
            Map.of(
                "a",
                holds(stored(1, 100)),
                "b",
                holds(stored(1, 40)),
                "c",
                holds(stored(61, 105))));

    assertThat(row(all, 0))
        .isEqualTo(
            new DataReport.Row(
                ORDERS,
                2,
                true,
                105,
                25,
                25,
                false,
                0,
                Map.of(1, 25L, 2, 80L),
                Map.of("a", 20L, "c", 5L),
                Map.of(Set.of("a"), List.of(new LostRange(SEQUENCE, 41, 60)))));
  }

  @Test
  void overlappingReplicasOnOneNodeAreOneCopy() {
    Inventory all = new Inventory(Map.of("a", holds(stored(1, 9), stored(1, 9)), "b", holds()));

    assertThat(row(all, 0).underReplicated()).isEqualTo(9);
  }

  @Test
  void aHigherNumberOfCopiesAppliesOnceAllNodesWantIt() {
    Inventory all =
        new Inventory(
            Map.of(
                "a",
                holds(stored(1, 9)),
                "b",
                List.of(Holding.replicated(ORDERS, 3, List.of(stored(1, 9)))),
                "c",
                holds()));

    assertThat(row(all, 0).underReplicated()).isZero();
  }

  @Test
  void removedItemsNeedNoReplica() {
    Span evicted = Span.of(Span.State.REMOVED, SEQUENCE, 1, 50);
    Inventory all =
        new Inventory(Map.of("a", holds(evicted, stored(51, 60)), "b", holds(stored(1, 60))));

    assertThat(row(all, 0))
        .isEqualTo(
            new DataReport.Row(
                ORDERS, 2, true, 10, 0, 0, false, 0, Map.of(2, 10L), Map.of(), Map.of()));
  }

  @Test
  void aGapExcludesExpiredItemsAndTheEndOfItsSequence() {
    Inventory all = new Inventory(Map.of("a", holds(stored(21, 30))));
    all.addLastSeen(holds(Span.of(Span.State.REMOVED, SEQUENCE, 1, 10), stored(11, 40)).getFirst());

    assertThat(row(all, 2).gaps())
        .isEqualTo(Map.of(Set.of(), List.of(new LostRange(SEQUENCE, 11, 20))));
  }

  @Test
  void newItemsGetTimeToReachTheirReplicas() {
    Inventory earlier = new Inventory(Map.of("a", holds(stored(1, 10)), "b", holds(stored(1, 8))));
    Inventory later = new Inventory(Map.of("a", holds(stored(1, 20)), "b", holds(stored(1, 9))));

    assertThat(later.rows(earlier, _ -> new Absence(0, 0, 0, false)).getFirst().onlyOn())
        .isEqualTo(Map.of("a", 1L));
  }

  @Test
  void asManyAbsentNodesAsCopiesCanHideItems() {
    Inventory all = new Inventory(Map.of("a", holds(Span.of(Span.State.KNOWN, SEQUENCE, 1, 5))));

    assertThat(row(all, 1).isUncertain()).isFalse();
    assertThat(row(all, 2).isUncertain()).isTrue();
    assertThat(row(all, 2).unreachable()).isEqualTo(5);
  }

  @Test
  void nodesThatFailedInTurnHideOnlyWhatWasSeenOnThem() {
    Inventory all = new Inventory(Map.of("a", holds(stored(1, 5))));
    Absence inTurn = new Absence(1, 2, 2, false);

    all.addLastSeen(holds(stored(1, 5)).getFirst());
    assertThat(all.rows(all, _ -> inTurn).getFirst().isUncertain()).isFalse();

    all.addLastSeen(holds(stored(1, 8)).getFirst());
    assertThat(all.rows(all, _ -> inTurn).getFirst().unreachable()).isEqualTo(3);
  }

  @Test
  void anEstimateIsNeverRoundedToZero() {
    Span sparse = new Span(Span.State.STORED, SEQUENCE, 1, 1000, 2);
    Inventory all = new Inventory(Map.of("a", holds(sparse), "b", holds(stored(1, 999))));

    assertThat(row(all, 0).onlyOn()).isEqualTo(Map.of("a", 1L));
  }

  @Test
  void spoolsAreNotReplicasOfEachOther() {
    Inventory all =
        new Inventory(
            Map.of(
                "a",
                List.of(Holding.local(ORDERS, "a", 3)),
                "b",
                List.of(Holding.local(ORDERS, "b", 4))));

    assertThat(row(all, 0).onlyOn()).isEqualTo(Map.of("a", 3L, "b", 4L));
  }

  @Test
  void anItemIsRepairableOnlyIfANodeThatLacksItHasRoom() {
    Holding full = holds(stored(8, 12)).getFirst().withRoomOnlyIf(false);
    Holding other = Holding.everywhere(new Subject(ORDERS.realm(), "store", "changes"), List.of());
    Inventory all =
        new Inventory(
            Map.of(
                "a",
                holds(stored(1, 10)),
                "b",
                List.of(Holding.fromJson(full.toJson()), other),
                "c",
                List.of(other.withRoomOnlyIf(false))));

    assertThat(row(all, 0).underReplicated()).isEqualTo(9);
    assertThat(row(all, 0).repairable()).isEqualTo(2);
  }

  private static DataReport.Row row(Inventory all, int absent) {
    return all.rows(all, _ -> new Absence(absent, absent, absent, false)).getFirst();
  }

  private static Span stored(long first, long last) {
    return Span.of(Span.State.STORED, SEQUENCE, first, last);
  }

  private static List<Holding> holds(Span... spans) {
    return List.of(Holding.fromJson(Holding.replicated(ORDERS, 2, List.of(spans)).toJson()));
  }
}
