package io.starling.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.members.Member.Life;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DetoursTest {

  private static final long SECOND = Duration.ofSeconds(1).toNanos();
  private static final UUID STARTING = id(0);
  private static final UUID CARRIER = id(1);

  @Test
  void aSingleMissingLinkIsRelayedAfterASecond() {
    assertThat(secondsUntilDetour(STARTING, 3)).isEqualTo(1);
  }

  @Test
  void aNodeThatStillHasManyLinksToOpenGetsNoTunnelsOnTop() {
    assertThat(secondsUntilDetour(STARTING, 42)).isEqualTo(10);
    assertThat(secondsUntilDetour(id(2), 42)).isEqualTo(10);
  }

  @Test
  void aLinkThatOpensSlowlyGetsNoTunnelAndNoWarning() {
    Detours detours = new Detours(STARTING);

    for (int second = 0; second < 10; second++) {
      assertThat(detours.due(table(3), Set.of(CARRIER), Set.of(id(2)), second * SECOND)).isEmpty();
      assertThat(detours.cutOff(second * SECOND)).isEmpty();
    }
  }

  @Test
  void handshakesThatKeepFailingDoNotPreventATunnel() {
    Detours detours = new Detours(STARTING);
    assertThat(detours.due(table(3), Set.of(CARRIER), Set.of(), 0)).isEmpty();
    assertThat(detours.due(table(3), Set.of(CARRIER), Set.of(id(2)), 5 * SECOND)).isEmpty();

    assertThat(detours.cutOff(5 * SECOND)).containsExactly(id(2));
    assertThat(detours.due(table(3), Set.of(CARRIER), Set.of(), 6 * SECOND))
        .containsExactly(new Detours.Detour(id(2), CARRIER));
  }

  /** The starting node is linked to the carrier only. */
  private static MemberTable table(int nodes) {
    List<UUID> others = IntStream.range(2, nodes).mapToObj(DetoursTest::id).toList();
    List<Member> members = new ArrayList<>();
    members.add(member(STARTING, others));
    members.add(member(CARRIER, List.of()));
    others.forEach(other -> members.add(member(other, List.of(STARTING))));
    return MemberTable.of(members, List.of());
  }

  private static int secondsUntilDetour(UUID self, int nodes) {
    MemberTable table = table(nodes);
    Detours detours = new Detours(self);
    return IntStream.range(0, 60)
        .filter(second -> !detours.due(table, Set.of(CARRIER), Set.of(), second * SECOND).isEmpty())
        .findFirst()
        .orElseThrow();
  }

  private static Member member(UUID id, List<UUID> missing) {
    return new Member(id, new Life(1, id, 0), 1, id.toString(), "", new TreeSet<>(missing));
  }

  private static UUID id(int number) {
    return new UUID(0, number);
  }
}
