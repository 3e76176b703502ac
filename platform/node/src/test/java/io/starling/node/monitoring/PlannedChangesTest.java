package io.starling.node.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.port.ClusterMember;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class PlannedChangesTest {

  private static final long PATIENCE = PlannedChanges.PATIENCE.toNanos();

  private final PlannedChanges changes = new PlannedChanges();
  private final ClusterMember a = member(1);
  private final ClusterMember b = member(2);
  private final ClusterMember c = member(3);

  @Test
  void aNewMemberIsAnExplanationOnlyForAWhile() {
    assertThat(changes.isUnderWay(List.of(a, b), Set.of(), 0)).isTrue();
    assertThat(changes.isUnderWay(List.of(a, b), Set.of(), PATIENCE)).isFalse();
    assertThat(changes.isUnderWay(List.of(a, b, c), Set.of(), PATIENCE)).isTrue();
  }

  @Test
  void otherChangesDoNotExplainAMemberThatStaysDown() {
    assertThat(changes.isUnderWay(List.of(a, b.asDown(false)), Set.of(b.id()), 0)).isTrue();
    assertThat(changes.isUnderWay(List.of(a, b.asDown(false), c), Set.of(b.id()), PATIENCE))
        .isFalse();
  }

  @Test
  void aCrashDuringARestartIsNotPlanned() {
    assertThat(changes.isUnderWay(List.of(a, b.asDown(false), c.asDown(false)), Set.of(b.id()), 0))
        .isFalse();
  }

  private static ClusterMember member(int number) {
    return new ClusterMember(
        "node-" + number, new UUID(0, number), "", number == 1, true, false, 0, List.of());
  }
}
