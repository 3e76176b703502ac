package io.starling.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.members.Member.Life;
import io.starling.cluster.members.MemberMessage.Told;
import io.starling.cluster.plane.Effects;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Node 1 of 40 relays the records of node 0 to the nodes that node 0 has no link to. */
class MembershipTest implements Effects<MemberMessage> {

  private static final int NODES = 40;
  private static final UUID ORIGIN = id(0);

  private final Membership relay =
      new Membership(record(1, 1, 1, 0), MemberTable.EMPTY, new SplittableRandom(1));
  private final List<UUID> informed = new ArrayList<>();
  private final List<Member> sentToOrigin = new ArrayList<>();
  private int comparisons;
  private long now;

  @BeforeEach
  void linkAll() {
    for (int node = 0; node < NODES; node++) {
      if (node != 1) {
        relay.linked(id(node), now, this);
        receive(record(node, 1, 1, 0));
      }
    }
  }

  @Test
  void lostLinksAreRelayedHoweverManyTheyAre() {
    assertThat(receive(record(0, 1, 2, 30))).containsExactlyElementsOf(last(30));
  }

  @Test
  void aStartingNodeIsRelayedOnlyWhenFewOfItsLinksAreMissing() {
    assertThat(receive(record(0, 2, 1, 30))).isEmpty();
    assertThat(receive(record(0, 2, 2, 15))).isEmpty();
    assertThat(receive(record(0, 2, 3, 5))).containsExactlyElementsOf(last(5));
  }

  @Test
  void aStartingNodeRepeatsItsRecordOnlyWhenFewOfItsLinksAreMissing() {
    Membership starting =
        new Membership(record(1, 2, 1, 0), relay.table(), new SplittableRandom(1));
    sentToOrigin.clear();

    starting.linked(ORIGIN, now, this);
    for (int node = 2; node < NODES; node++) {
      now += Duration.ofSeconds(1).toNanos();
      starting.linked(id(node), now, this);
    }

    assertThat(sentToOrigin)
        .extracting(record -> record.missing().size())
        .containsExactly(38, 8, 7, 6, 5, 4, 3, 2, 1, 0);
  }

  /** The other end would declare this node down again, just after it has seen it return. */
  @Test
  void aNewLinkIsNeverReportedAsMissingToItsOtherEnd() {
    UUID self = id(1);
    relay.unlinked(ORIGIN, now, this);
    now += Duration.ofSeconds(1).toNanos();
    relay.woken(now, this);
    assertThat(relay.table().get(self).missing()).containsExactly(ORIGIN);
    sentToOrigin.clear();

    relay.linked(ORIGIN, now, this);
    relay.woken(now + Duration.ofSeconds(1).toNanos(), this);

    assertThat(sentToOrigin)
        .filteredOn(record -> record.id().equals(self))
        .isNotEmpty()
        .allMatch(record -> record.missing().isEmpty());
  }

  /** A dead member's record cannot miss a node that joined later, so only that node can say so. */
  @Test
  void aNewNodeDoesNotMakeADeadMemberLookAlive() {
    Member dead = record(NODES - 1, 1, 1, 0);
    MemberTable cluster =
        MemberTable.of(List.of(record(0, 1, 2, 1), record(2, 1, 2, 1), dead), List.of());
    Membership joining =
        new Membership(record(3, 1, 1, 0), MemberTable.EMPTY, new SplittableRandom(1));
    joining.linked(ORIGIN, now, this);
    sentToOrigin.clear();

    joining.received(ORIGIN, new Told(cluster, true), now, this);

    assertThat(joining.up()).containsExactly(ORIGIN, id(2), id(3));
    assertThat(sentToOrigin)
        .filteredOn(record -> record.id().equals(id(3)))
        .isNotEmpty()
        .allSatisfy(record -> assertThat(record.missing()).containsExactly(dead.id()));

    joining.linked(dead.id(), now + Duration.ofSeconds(1).toNanos(), this);
    assertThat(joining.up()).contains(dead.id());
  }

  @Test
  void tablesAreComparedLessOftenWhileRecordsChange() {
    assertThat(comparisonsInAMinute(second -> record(0, 1, 2 + second, 0))).isBetween(2, 4);
    assertThat(comparisonsInAMinute(_ -> record(0, 1, 1, 0))).isGreaterThan(8);
  }

  private int comparisonsInAMinute(IntFunction<Member> recordOfSecond) {
    comparisons = 0;
    for (int second = 0; second < 60; second++) {
      receive(recordOfSecond.apply(second));
      relay.woken(now, this);
    }
    return comparisons;
  }

  /** Returns the nodes that the record is relayed to. */
  private List<UUID> receive(Member record) {
    informed.clear();
    now += Duration.ofSeconds(1).toNanos();
    relay.received(
        record.id(), new Told(MemberTable.of(List.of(record), List.of()), false), now, this);
    return informed;
  }

  @Override
  public void send(UUID node, MemberMessage message) {
    comparisons += message instanceof MemberMessage.Compared ? 1 : 0;
    if (message instanceof Told(MemberTable table, _) && table.get(ORIGIN) != null) {
      informed.add(node);
    }
    if (message instanceof Told(MemberTable table, _) && node.equals(ORIGIN)) {
      sentToOrigin.addAll(table.members());
    }
  }

  @Override
  public void wake(long at) {}

  private static Member record(int node, long life, long revision, int missing) {
    return new Member(
        id(node), new Life(life, id(node), 0), revision, "n", "", new TreeSet<>(last(missing)));
  }

  private static List<UUID> last(int count) {
    return IntStream.range(NODES - count, NODES).mapToObj(MembershipTest::id).toList();
  }

  private static UUID id(int node) {
    return new UUID(0, node);
  }
}
