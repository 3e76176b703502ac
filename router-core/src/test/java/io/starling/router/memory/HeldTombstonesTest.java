package io.starling.router.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.loop.Stamps;
import io.starling.router.memory.RetainedEvents.Change;
import io.starling.router.port.EventLimits;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.RemoteRoutes;
import io.starling.router.port.Route;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tombstones that a node holds for a missing member, and their limits. */
class HeldTombstonesTest {

  private final Cluster cluster = new Cluster(new ArrayList<>(List.of("b")));
  private RetainedEvents store = new RetainedEvents(EventLimits.DEFAULT, new Stamps(cluster), 0);
  private long now;

  @Test
  void aTombstoneIsHeldUntilTheMemberIsForgotten() {
    write("old", 1);
    loseMember();
    write("new", 1);
    remove("old", 1);
    remove("new", 1);

    passDays(30);
    assertThat(isKnown("old0")).isTrue();
    assertThat(isKnown("new0")).isFalse();

    cluster.otherMembers().clear();
    passDays(2);
    assertThat(isKnown("old0")).isFalse();
  }

  @Test
  void aRemovalJustBeforeTheLinkEndsIsHeld() {
    remove("early", 1);
    passDays(1);
    remove("late", 1);
    now += Duration.ofSeconds(30).toNanos();
    loseMember();

    passDays(8);

    assertThat(isKnown("late0")).isTrue();
    assertThat(isKnown("early0")).isFalse();
  }

  @Test
  void aSmallLimitEvictsNoTombstoneInItsFirstMinute() {
    var limits = new EventLimits(1_000, 1 << 20, Duration.ZERO, 1, 1, 1, 1);
    store = new RetainedEvents(limits, new Stamps(cluster), 0);
    remove("early", 1_001);
    passDays(1);
    assertThat(isKnown("early0")).isFalse();

    remove("late", 1_001);
    loseMember();
    passDays(8);

    assertThat(isKnown("late0")).isTrue();
    assertThat(store.lacksTombstones(now)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"30, true", "61, false"})
  void anEvictionIsReportedIfTheLinkEndsWithinAMinute(int seconds, boolean isReported) {
    limitMemory(4 << 20);
    remove("brief", 20_000);
    assertThat(store.lacksTombstones(now)).isFalse();

    now += Duration.ofSeconds(seconds).toNanos();
    loseMember();

    assertThat(store.lacksTombstones(now)).isEqualTo(isReported);
  }

  @Test
  void withoutMemoryTheyOutlastOtherTombstonesButGiveWayToValues() {
    limitMemory(4 << 20);
    write("old", 2_000);
    loseMember();
    remove("old", 2_000);

    remove("other", 20_000);
    assertThat(isKnown("old1999")).isTrue();
    assertThat(isKnown("other0")).isFalse();
    assertThat(store.lacksTombstones(now)).isFalse();

    write("new", 20_000);
    assertThat(isKnown("old1999")).isFalse();
    assertThat(isKnown("old0")).isTrue();
    assertThat(store.lacksTombstones(now)).isTrue();

    passDays(30);
    assertThat(store.lacksTombstones(now)).isTrue();
    cluster.otherMembers().clear();
    passDays(2);
    loseMember();
    assertThat(store.lacksTombstones(now)).isFalse();
  }

  @Test
  void removalsThatTheMemberHasProbablySeenGiveWayFirst() {
    limitMemory(8 << 20);
    write("old", 2_000);
    remove("brief", 20_000);
    loseMember();
    List<Change> ofOtherNode = store.missing(new long[0], null, now).changes();

    write("new", 1_000);
    remove("old", 2_000);
    write("newer", 1_000);
    ofOtherNode.forEach(change -> store.put(change, now));
    remove("other", 2_000);

    assertThat(IntStream.range(0, 2_000).filter(i -> !isKnown("old" + i)).count()).isZero();
    assertThat(store.size()).isEqualTo(2_000);
  }

  private void limitMemory(long bytes) {
    var budget = new MemoryBudget(bytes, 1 << 20);
    store.chargeTo(budget.account(Uri.of("shop"), MemoryHolder.RETAINED_EVENTS));
  }

  private void loseMember() {
    store.holdTombstones(cluster, now);
  }

  private void write(String prefix, int count) {
    for (int i = 0; i < count; i++) {
      Uri topic = Uri.of(prefix + i);
      var event =
          new KeptEvent(
              1, topic, 0, false, Receivers.ALL, null, -1, null, Map.of(), Payload.of("x"), null);
      store.put(new Change(topic, store.stamp(1), event, 0), now);
    }
  }

  private void remove(String prefix, int count) {
    for (int i = 0; i < count; i++) {
      store.put(Change.removal(Uri.of(prefix + i), store.stamp(1), 0), now);
    }
  }

  private void passDays(int days) {
    for (int day = 0; day < days; day++) {
      now += Duration.ofDays(1).toNanos();
      store.expire(now);
    }
  }

  private boolean isKnown(String topic) {
    return !store.changes(Uri.of(topic), now).isEmpty();
  }

  /** A cluster that counts as whole, because its other members have been down for long. */
  private record Cluster(List<String> otherMembers) implements RemoteRoutes {
    @Override
    public int tag() {
      return 1;
    }

    @Override
    public byte[] key() {
      return new byte[0];
    }

    @Override
    public void changed(Uri realm, Route route, boolean there) {}

    @Override
    public void opened(Uri realm) {}

    @Override
    public void closed(Uri realm) {}

    @Override
    public List<RemoteNode> nodes() {
      return List.of();
    }
  }
}
