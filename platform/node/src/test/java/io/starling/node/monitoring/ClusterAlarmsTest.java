package io.starling.node.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.AlarmCause;
import io.starling.kit.Condition;
import io.starling.kit.Condition.Severity;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClusterAlarmsTest {
  private static final Condition FULL = new Condition("disk_full", Severity.CRITICAL, Map::of);
  private static final Condition UNWRITTEN =
      new Condition("unwritten", Severity.CRITICAL, Map::of).causedBy(AlarmCause.OWN_DISK);
  private static final Condition UNCOPIED =
      new Condition("uncopied", Severity.WARNING, Map::of)
          .causedBy(AlarmCause.onAnyNode("unwritten"));
  private static final Condition UNDECLARED =
      new Condition("undeclared", Severity.WARNING, Map::of);

  private final Map<String, List<?>> byNode = new TreeMap<>();

  @Test
  void consequencesOfAllNodesFollowTheirRootCause() {
    raise("a", UNDECLARED, UNCOPIED);
    raise("b", UNCOPIED, UNWRITTEN, FULL);

    assertThat(rows())
        .containsExactly(
            "disk_full [b]",
            "disk_full > unwritten [b]",
            "disk_full > uncopied [a, b]",
            "undeclared [a]");
  }

  @Test
  void aLocalCauseDoesNotExplainTheSameAlarmOfAnotherNode() {
    raise("a", FULL, UNWRITTEN);
    raise("b", UNWRITTEN);

    assertThat(rows())
        .containsExactly("disk_full [a]", "disk_full > unwritten [a]", "unwritten [b]");
  }

  @Test
  void anAlarmWhoseCauseIsNotRaisedStandsAlone() {
    raise("a", UNCOPIED);

    assertThat(rows()).containsExactly("uncopied [a]");
  }

  @Test
  void differentTextsAreMergedOnlyIfTheNodesCountTheSameItems() {
    Condition shared = new Condition("data_under_replicated", Severity.WARNING, Map::of);
    for (String node : List.of("a", "b")) {
      byNode.put(
          node,
          Stream.of(FULL, shared)
              .map(it -> new Alarm(it, "orders", Instant.EPOCH, "the count of " + node).view())
              .toList());
    }

    assertThat(rows())
        .containsExactly("disk_full [a]", "disk_full [b]", "data_under_replicated [a, b]");
  }

  @Test
  void theAlarmOfAnOlderNodeGetsItsSummary() {
    byNode.put("old", List.of(Map.of("name", "disk_full", "subject", "/data", "text", "full")));

    assertThat(ClusterAlarms.list(List.of(FULL), byNode).getFirst())
        .containsEntry("summary", "The disk is full. Free some space.");
  }

  private void raise(String node, Condition... conditions) {
    byNode.put(
        node,
        Stream.of(conditions).map(it -> new Alarm(it, "/data", Instant.EPOCH, "").view()).toList());
  }

  private Stream<String> rows() {
    return ClusterAlarms.list(List.of(FULL, UNWRITTEN, UNCOPIED), byNode).stream()
        .map(
            row ->
                (row.containsKey("caused_by") ? row.get("caused_by") + " > " : "")
                    + row.get("name")
                    + " "
                    + row.get("nodes"));
  }
}
