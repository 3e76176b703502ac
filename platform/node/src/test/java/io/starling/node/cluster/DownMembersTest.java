package io.starling.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.port.ClusterMember;
import io.starling.kit.Condition;
import io.starling.kit.data.DataReport;
import io.starling.kit.report.Subject;
import io.starling.node.NodeInternals;
import io.starling.node.storage.Administration;
import io.starling.node.testing.TestNode;
import io.starling.testing.QuickTier;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@QuickTier
class DownMembersTest {

  private final List<ClusterMember> members = new ArrayList<>();
  private TestNode node;
  private DownMembers down;
  private long now;
  private boolean isLinked = true;

  @BeforeEach
  void start(@TempDir Path data) throws IOException {
    node = TestNode.start(data, "");
    Administration kept = NodeInternals.administration(node.node());
    down =
        new DownMembers(
            () -> members,
            _ -> isLinked,
            _ -> false,
            new Successions(kept.secrets(), kept.masterRealm()),
            kept.secrets(),
            kept.masterRealm(),
            () -> now);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void aRebuiltMemberIsReleasedAfterADayAndStartsOverWhenItReturns() {
    setUp(true, true, false);
    assertThat(down.allowRepair()).isFalse();
    now += DownMembers.GRACE.toNanos();
    assertThat(down.allowRepair()).isTrue();

    assertThat(down.markRebuilt(down.missing(), reportOf("0", "1"))).isTrue();
    assertThat(down.released()).isEmpty();
    down.update();
    assertThat(down.excusedNames()).isEmpty();
    now += DownMembers.RELEASE.toNanos();
    assertThat(down.released()).containsExactly(members.getLast().id());
    down.update();
    assertThat(down.excusedNames()).containsExactly("2");

    setUp(true, true, true);
    setUp(true, true, false);
    assertThat(down.missing()).containsExactly(members.getLast());
    assertThat(down.allowRepair()).isFalse();
  }

  @Test
  void halfOfAClusterNeverReleasesTheOtherHalf() {
    setUp(true, true, false, false);
    now += DownMembers.RELEASE.toNanos();

    assertThat(down.markRebuilt(down.missing(), reportOf("0", "1"))).isFalse();
    assertThat(down.released()).isEmpty();
  }

  @Test
  void aNewNodeMissesItsPredecessorBeforeTheFirstAttemptToReachItFails() {
    isLinked = false;
    UUID old = UUID.randomUUID();
    members.add(new ClusterMember("b", UUID.randomUUID(), "", true, true, false, 1, List.of()));
    // Its clock was ahead.
    members.add(new ClusterMember("b", old, "", false, true, false, 2, List.of()));

    assertThat(down.missing()).containsExactly(members.getLast().asDown(true));
  }

  @Test
  void noDataIsUnreachableOnceAllMembersHaveReturned() {
    DataAlarms alarms = new DataAlarms(down, "0", List.of());
    Condition unreachable =
        alarms.conditions().stream()
            .filter(it -> it.name().equals("data_unreachable"))
            .findAny()
            .orElseThrow();
    Subject subject = new Subject(Uri.of("com.shop"), "history", "orders");
    DataReport.Row row =
        new DataReport.Row(subject, 2, true, 1, 0, 0, true, 0, Map.of(), Map.of(), Map.of());
    setUp(true, false, false);
    alarms.show(new DataReport(List.of(row), Set.of("0"), Map.of(), List.of("1", "2")));
    assertThat(unreachable.wrong().get().get(subject.toString())).endsWith("start 1, 2");

    setUp(true, true, true);

    assertThat(unreachable.wrong().get()).isEmpty();
  }

  private void setUp(boolean... up) {
    members.clear();
    for (int i = 0; i < up.length; i++) {
      members.add(
          new ClusterMember("" + i, new UUID(0, i), "", i == 0, up[i], false, 0, List.of()));
    }
    down.update();
  }

  private static DataReport reportOf(String... answered) {
    return new DataReport(List.of(), Set.of(answered), Map.of(), List.of());
  }
}
