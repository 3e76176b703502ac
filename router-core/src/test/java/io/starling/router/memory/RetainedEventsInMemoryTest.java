package io.starling.router.memory;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.netty.buffer.Unpooled;
import io.starling.router.loop.Stamps;
import io.starling.router.memory.RetainedEvents.Change;
import io.starling.router.memory.RetainedEvents.Part;
import io.starling.router.port.EventLimits;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.RemoteRoutes;
import io.starling.router.port.Route;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import io.starling.testing.Seeds;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.message.RetainedState;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** The retained events of one realm on several nodes. */
class RetainedEventsInMemoryTest {

  private static final Uri ALL = Uri.of("");

  private static RetainedEvents node(int tag, EventLimits limits) {
    return new RetainedEvents(limits, new Stamps(new Tagged(tag)), 0);
  }

  private static Change event(Uri topic, long stamp, Receivers receivers) {
    return new Change(
        topic,
        stamp,
        new KeptEvent(
            stamp, topic, 0, false, receivers, null, -1, null, Map.of(), Payload.of("x"), null),
        0);
  }

  private static List<Long> ids(RetainedEvents node, String role) {
    return node
        .find(
            MatchPolicy.PREFIX,
            ALL,
            node.position(),
            event -> event.receivers().include(1, "al", role),
            0)
        .stream()
        .map(KeptEvent::id)
        .toList();
  }

  private static List<Uri> topics(RetainedEvents node, MatchPolicy match, Uri pattern) {
    return node.find(match, pattern, node.position(), _ -> true, 0).stream()
        .map(KeptEvent::topic)
        .toList();
  }

  @Test
  void eventsWithinRetainedSizeAreRestoredEvenIfTheyTakeMoreMemory() {
    RetainedEvents node = node(1, EventLimits.DEFAULT);
    Map<String, Object> attributes = Map.of("x_wide", "€".repeat(100_000));
    long memory = 0;
    for (int i = 1; i <= EventLimits.DEFAULT.retainedBytes() / 101_000; i++) {
      Uri topic = Uri.of("t" + i);
      var event =
          new KeptEvent(
              i, topic, 0, false, Receivers.ALL, null, -1, null, attributes, Payload.EMPTY, null);
      assertThat(node.put(new Change(topic, i, event, 0), 0)).isPositive();
      memory += event.bytes();
    }
    assertThat(memory).isGreaterThan(EventLimits.DEFAULT.retainedBytes());
  }

  @Test
  void aFilterWithLeadingWildcardsDoesNotVisitEveryTopic() {
    RetainedEvents node = node(1, EventLimits.DEFAULT);
    for (int i = 1; i <= 20_000; i++) {
      node.put(event(Uri.of("site" + i % 50 + ".device" + i + ".n" + i), i, Receivers.ALL), 0);
    }
    topics(node, MatchPolicy.FILTER, Uri.of("+.+.n0"));
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();

    assertThat(topics(node, MatchPolicy.FILTER, Uri.of("+.+.n7"))).hasSize(1);
    assertThat(topics(node, MatchPolicy.WILDCARD, Uri.of("..n8"))).hasSize(1);

    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(400_000);
  }

  @Test
  @FullTier
  void patternsFindExactlyTheirTopicsWhileTopicsComeAndGo() {
    long seed = Long.getLong("seed", 1);
    Random random = new Random(seed);
    RetainedEvents node = node(1, EventLimits.DEFAULT);
    Set<Uri> kept = new HashSet<>();
    for (int stamp = 1; stamp <= 3_000; stamp++) {
      List<String> levels = new ArrayList<>();
      random.ints(random.nextInt(1, 11), 0, 4).forEach(it -> levels.add("é".repeat(it) + it));
      Uri topic = Uri.of(String.join(".", levels));
      if (random.nextInt(3) > 0) {
        node.put(event(topic, stamp, Receivers.ALL), 0);
        kept.add(topic);
        continue;
      }
      node.clear(MatchPolicy.EXACT, topic, stamp, 0);
      kept.remove(topic);
      MatchPolicy match = random.nextBoolean() ? MatchPolicy.FILTER : MatchPolicy.WILDCARD;
      levels.replaceAll(it -> random.nextBoolean() ? it : match == MatchPolicy.FILTER ? "+" : "");
      if (match == MatchPolicy.FILTER && random.nextBoolean()) {
        levels.add("#");
      }
      Uri pattern = Uri.of(String.join(".", levels));
      assertThat(topics(node, match, pattern).stream().sorted().toList())
          .as("%s with -Dseed=%d", pattern, seed)
          .isEqualTo(
              kept.stream().filter(it -> TopicMatch.matches(match, pattern, it)).sorted().toList());
    }
  }

  private static void takeOver(RetainedEvents from, RetainedEvents to) {
    takeOver(from, to, 0);
  }

  private static void takeOver(RetainedEvents from, RetainedEvents to, long now) {
    Uri after = null;
    do {
      Part part = from.missing(to.digest(now), after, now);
      part.changes().forEach(change -> to.put(change, now));
      after = part.next();
    } while (after != null);
  }

  private static List<Change> changes(RandomGenerator random, int count) {
    List<Change> changes = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      Uri topic = Uri.of("com.t" + random.nextInt(5));
      Receivers receivers =
          random.nextInt(3) == 0
              ? Receivers.ALL
              : new Receivers(null, null, null, null, null, Set.of("r" + random.nextInt(2)));
      changes.add(
          random.nextInt(6) == 0 ? new Change(topic, i, null, 0) : event(topic, i, receivers));
    }
    return changes;
  }

  @Test
  void whatIsKeptDoesNotDependOnTheOrderInWhichItCame() {
    Seeds.check(
        random -> {
          for (int i = 0; i < 300; i++) {
            List<Change> changes = changes(random, 40);
            RetainedEvents inOrder = node(1, EventLimits.DEFAULT);
            RetainedEvents shuffled = node(2, EventLimits.DEFAULT);
            changes.forEach(change -> inOrder.put(change, 0));
            Collections.shuffle(changes, new Random(random.nextLong()));
            changes.forEach(change -> shuffled.put(change, 0));

            assertThat(shuffled.digest(0)).isEqualTo(inOrder.digest(0));
            assertThat(ids(shuffled, "r0")).isEqualTo(ids(inOrder, "r0"));
            assertThat(ids(shuffled, "r1")).isEqualTo(ids(inOrder, "r1"));
          }
        });
  }

  @Test
  @FullTier
  void nodesThatHeardOfDifferentEventsAgreeWhenEachHasAskedTheOther() {
    Seeds.check(
        random -> {
          for (int i = 0; i < 300; i++) {
            RetainedEvents one = node(1, EventLimits.DEFAULT);
            RetainedEvents other = node(2, EventLimits.DEFAULT);
            RetainedEvents all = node(3, EventLimits.DEFAULT);
            for (Change change : changes(random, 40)) {
              (random.nextBoolean() ? one : other).put(change, 0);
              all.put(change, 0);
            }
            takeOver(one, other);
            takeOver(other, one);

            assertThat(one.digest(0)).isEqualTo(all.digest(0)).isEqualTo(other.digest(0));
            assertThat(ids(one, "r0")).isEqualTo(ids(all, "r0")).isEqualTo(ids(other, "r0"));
          }
        });
  }

  @Test
  @FullTier
  void aLargeMemoryIsTakenOverInPartsAndOnceOnly() {
    RetainedEvents one = node(1, EventLimits.DEFAULT);
    RetainedEvents other = node(2, EventLimits.DEFAULT);
    for (int i = 1; i <= 20_000; i++) {
      one.put(event(Uri.of("com.topic" + i), i, Receivers.ALL), 0);
    }

    Part first = one.missing(new long[0], null, 0);
    assertThat(first.changes()).hasSizeBetween(100, 5_000);
    assertThat(first.next()).isNotNull();
    takeOver(one, other);

    assertThat(other.size()).isEqualTo(20_000);
    assertThat(one.missing(other.digest(0), null, 0).changes()).isEmpty();
  }

  @Test
  void aNodeWithoutRoomKeepsNothingOutOfDateAndAsksForNothingTwice() {
    RetainedEvents large = node(1, EventLimits.DEFAULT);
    RetainedEvents small =
        node(2, new EventLimits(1, 1 << 20, Duration.ZERO, 100, 100, 10, 10_000));
    for (long stamp = 1; stamp <= 3; stamp++) {
      large.put(event(Uri.of("com.t" + stamp), stamp, Receivers.ALL), 0);
    }
    takeOver(large, small);

    assertThat(small.size()).isEqualTo(1);
    assertThat(large.missing(small.digest(0), null, 0).changes()).isEmpty();
  }

  @Test
  void anEventWithoutRoomStillReachesNewNodesAndIsFetchedAgain() {
    RetainedEvents large = node(1, EventLimits.DEFAULT);
    RetainedEvents small =
        node(2, new EventLimits(1, 1 << 20, Duration.ZERO, 100, 100, 10, 10_000));
    RetainedEvents added = node(3, EventLimits.DEFAULT);
    large.put(event(Uri.of("com.a"), 10, Receivers.ALL), 0);
    large.put(event(Uri.of("com.b"), 20, Receivers.ALL), 0);
    takeOver(large, small);
    takeOver(small, added);
    takeOver(large, added);
    assertThat(ids(added, "")).containsExactly(10L, 20L);

    long later = Duration.ofMinutes(5).toNanos();
    takeOver(large, small, later);
    assertThat(small.lacksEvents(later)).isTrue();

    small.clear(MatchPolicy.EXACT, Uri.of("com.a"), 30, later);
    takeOver(large, small, 2 * later);
    assertThat(ids(small, "")).containsExactly(20L);
    assertThat(small.lacksEvents(2 * later)).isFalse();
  }

  @Test
  void aLoneNodeKeepsNoMarksOfWhatWasCleared() {
    RetainedEvents alone = node(-1, EventLimits.DEFAULT);
    alone.put(event(Uri.of("com.t"), 1, Receivers.ALL), 0);

    assertThat(alone.clear(MatchPolicy.PREFIX, ALL, alone.stamp(1), 0)).isEqualTo(1);
    assertThat(alone.digest(0)).containsOnly(0);
  }

  @Test
  void whatWasClearedStaysClearedWhenANodeIsBackAfterDays() {
    RetainedEvents here = node(1, EventLimits.DEFAULT);
    RetainedEvents away = node(2, EventLimits.DEFAULT);
    here.put(event(Uri.of("com.t"), 1, Receivers.ALL), 0);
    takeOver(here, away);
    here.clear(MatchPolicy.PREFIX, ALL, here.stamp(1), 0);

    long now = Duration.ofDays(6).toNanos();
    takeOver(here, away, now);

    assertThat(away.size()).isZero();
    assertThat(away.missing(here.digest(now), null, now).changes()).isEmpty();
  }

  @Test
  void whatWasReplacedStaysAwayWhenItsSuccessorIsOver() {
    RetainedEvents here = node(1, EventLimits.DEFAULT);
    RetainedEvents other = node(2, EventLimits.DEFAULT);
    RetainedEvents away = node(3, EventLimits.DEFAULT);
    Uri topic = Uri.of("com.t");
    here.put(event(topic, 10, Receivers.ALL), 0);
    takeOver(here, away);
    here.put(new Change(topic, 20, event(topic, 20, Receivers.ALL).event(), 100), 0);
    here.put(new Change(topic, 30, event(topic, 30, Receivers.ALL).event(), 200), 0);
    takeOver(here, other);
    assertThat(ids(other, "")).containsExactly(30L);

    takeOver(away, other, 300);
    takeOver(other, away, 300);

    assertThat(other.size()).isZero();
    assertThat(away.size()).isZero();
    assertThat(away.digest(300)).isEqualTo(other.digest(300)).isEqualTo(here.digest(300));
  }

  @Test
  void eventsThatAreOverLeaveNothingWhereNothingCanComeBack() {
    RetainedEvents node = node(1, EventLimits.DEFAULT);
    Uri topic = Uri.of("com.t");
    for (long stamp = 1; stamp < 10; stamp++) {
      node.put(new Change(topic, stamp, event(topic, stamp, Receivers.ALL).event(), 100), stamp);
    }

    assertThat(node.digest(200)).containsOnly(0);
  }

  @Test
  void theLatestClearingsAreRememberedWhenThereAreTooMany() {
    RetainedEvents node =
        node(1, new EventLimits(10, 1 << 20, Duration.ZERO, 100, 100, 10, 10_000));
    for (int i = 0; i < 3_000; i++) {
      Uri topic = Uri.of("com.t" + i);
      node.put(event(topic, node.stamp(i), Receivers.ALL), i);
      node.clear(MatchPolicy.EXACT, topic, node.stamp(i), i);
    }
    long later = Duration.ofMinutes(2).toNanos();
    node.expire(later);

    assertThat(node.changes(Uri.of("com.t1999"), later)).isEmpty();
    assertThat(node.changes(Uri.of("com.t2000"), later)).hasSize(1);
    assertThat(node.changes(Uri.of("com.t2999"), later)).hasSize(1);
  }

  private static void fill(RetainedEvents realm, int topics) {
    for (int i = 0; i < topics; i++) {
      realm.put(event(Uri.of("com.t" + i), realm.stamp(0), Receivers.ALL), 0);
    }
  }

  private static RetainedEvents charged(MemoryBudget budget, String realm) {
    RetainedEvents events = node(1, EventLimits.DEFAULT);
    events.chargeTo(budget.account(Uri.of(realm), MemoryHolder.RETAINED_EVENTS));
    return events;
  }

  @Test
  void realmsTogetherStayWithinTheBudgetAndEachGetsAShare() {
    MemoryBudget budget = new MemoryBudget(1 << 20, 1 << 20);
    long held = 0;
    for (int i = 0; i < 5; i++) {
      RetainedEvents realm = charged(budget, "realm" + i);
      fill(realm, 3_000);
      assertThat(realm.size()).isBetween(1, 2_999);
      held += realm.bytes();
    }

    assertThat(budget.used()).isBetween(held, budget.size() / 4 * 3);
  }

  @Test
  void marksOfRefusedEventsAreBoundedByTheBudget() {
    RetainedEvents realm = charged(new MemoryBudget(1 << 20, 1 << 20), "shop");

    fill(realm, 4_000);

    assertThat(realm.missing(new long[0], null, 0).changes())
        .filteredOn(change -> change.event() == null)
        .hasSize(1_000);
  }

  @Test
  void restoredEventsAboveTheShareAreKeptAndCanBeUpdated() {
    MemoryBudget budget = new MemoryBudget(1 << 20, 1 << 20);
    RetainedEvents realm = node(1, EventLimits.DEFAULT);
    fill(realm, 3_000);

    realm.chargeTo(budget.account(Uri.of("shop"), MemoryHolder.RETAINED_EVENTS));
    fill(realm, 3_001);

    assertThat(realm.size()).isEqualTo(3_000);
    realm.clear(MatchPolicy.PREFIX, ALL, realm.stamp(0), 0);
    realm.release();
    assertThat(budget.used()).isZero();
  }

  private static Change card(long stamp) {
    Uri topic = Uri.of("com.board.cards." + stamp);
    byte[] json = "[{\"title\":\"Buy milk\"}]{\"done\":false}".getBytes(StandardCharsets.UTF_8);
    Payload payload =
        new EncodedPayload(
            SerializerFormat.JSON, Unpooled.wrappedBuffer(json), 0, 22, 22, json.length - 22);
    Map<String, Object> details = Map.of(RetainedState.STORED, true, RetainedState.REVISION, stamp);
    return new Change(
        topic,
        stamp,
        new KeptEvent(
            stamp, topic, 0, false, Receivers.ALL, null, -1, null, details, payload, null),
        0);
  }

  @Test
  void anAdmittedValueFitsEvenIfItExpires() {
    for (int size = 20_000; size < 24_000; size += 200) {
      RetainedEvents realm = charged(new MemoryBudget(size, size), "shop");
      for (Change next = card(10); realm.admits(next, 0); next = card(next.stamp() + 1)) {
        assertThat(realm.put(new Change(next.topic(), next.stamp(), next.event(), 1), 0))
            .isPositive();
      }
      assertThat(realm.size()).isPositive();
    }
  }

  @Test
  @LongTier
  void theBudgetOfAHeapOf256MiBHoldsTheDefaultNumberOfValues() {
    RetainedEvents realm = charged(new MemoryBudget((256 << 20) / 8 * 3, 1 << 20), "shop");
    for (int i = 0; i < 100_000; i++) {
      realm.put(card(i + 10), 0);
    }

    assertThat(realm.size()).isEqualTo(100_000);
  }

  /** A node that knows its tag and nobody else. */
  private record Tagged(int tag) implements RemoteRoutes {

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
