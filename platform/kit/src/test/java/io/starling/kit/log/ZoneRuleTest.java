package io.starling.kit.log;

import static io.starling.kit.log.SimulatedNode.ZONE_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.store.disk.SimulatedFolder;
import io.starling.store.log.JournalEntry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The first node appends, and the last one is in another zone. */
class ZoneRuleTest {

  private static final long ROUND_TRIP = 2 * ZONE_MILLIS;
  private static final int ENTRIES = 21;

  private final RandomGenerator random = new SplittableRandom(1);
  private final VirtualTime time = new VirtualTime(random);
  private final List<SimulatedNode> nodes = new ArrayList<>();
  private long lastId;

  @ParameterizedTest
  @CsvSource({
    "SYNC,   2, aab,  true,  ab",
    "STRICT, 2, aab,  true,  ab",
    "STRICT, 3, aaab, true,  aab",
    "ASYNC,  1, aab,  false, ab",
    "ASYNC,  2, aab,  false, aab",
    "ASYNC,  2, abb,  true,  ab",
  })
  void theRuleDecidesWhetherAConfirmationWaitsForAnotherZone(
      ZoneRule rule, int copies, String zones, boolean waits, String holders) throws IOException {
    start(rule, copies, zones);

    long median = medianDelay();

    assertThat(median >= ROUND_TRIP).as("waits, with a median of %d ms", median).isEqualTo(waits);
    assertThat(holdersOf(lastId)).isEqualTo(holders);
    assertThat(origin().lacksReplicas()).isFalse();
  }

  @ParameterizedTest
  @EnumSource(names = {"SYNC", "STRICT"})
  void theReplicaReturnsToTheNearestZoneAfterItsOutage(ZoneRule rule) throws IOException {
    start(rule, 2, "abc");
    assertThat(medianDelay()).isLessThan(ROUND_TRIP);

    cutOffOtherZone();
    assertThat(medianDelay()).isGreaterThanOrEqualTo(ROUND_TRIP);
    assertThat(holdersOf(lastId)).isEqualTo("ab");

    connectAll();
    assertThat(medianDelay()).isLessThan(ROUND_TRIP);
    assertThat(holdersOf(lastId)).isEqualTo("ac");
  }

  /** The first candidate has the most entries. A round trip of 0 is unknown. */
  @ParameterizedTest
  @CsvSource({
    "b, 150, c, 80, 1",
    "b, 80,  c, 150, 0",
    "b, 100, c, 80, 0",
    "b, 9,   c, 1,  0",
    "b, 150, c, 0,  0",
    "b, 0,   c, 80, 0",
    "b, 150, b, 80, 0",
    "b, 150, a, 1,  0",
    "'', 150, '', 80, 0",
  })
  void aReplicaMovesOnlyToAnotherZoneThatIsClearlyNearer(
      String zone, long millis, String otherZone, long otherMillis, int chosen) {
    List<StubPeer> candidates =
        List.of(
            new StubPeer(0, new UUID(0, 0), zone, "a", millis),
            new StubPeer(1, new UUID(0, 1), otherZone, "a", otherMillis));
    Quorum quorum =
        new Quorum(1, /* isStrict= */ false, ZoneRule.SYNC, /* skipsLateNodes= */ false);

    assertThat(ReplicaPlacement.choose(candidates, node -> node, quorum))
        .containsExactly(candidates.get(chosen));
  }

  @Test
  void syncContinuesInItsOwnZone() throws IOException {
    start(ZoneRule.SYNC, 2, "aab");
    cutOffOtherZone();

    assertThat(outcomeOf(append())).isEmpty();
    assertThat(holdersOf(1)).isEqualTo("aa");
  }

  @ParameterizedTest
  @CsvSource({"2, a", "3, aa"})
  void strictConfirmsNothingUntilAnotherZoneReturns(int copies, String holders) throws IOException {
    start(ZoneRule.STRICT, copies, "aaab");
    CompletableFuture<Optional<String>> inFlight = append();
    cutOffOtherZone();

    assertThat(outcomeOf(inFlight)).contains("too few nodes or zones can be reached");
    assertThat(origin().hasRoom()).isFalse();
    assertThat(origin().lacksReplicas()).isTrue();
    assertThat(holdersOf(1)).isEqualTo(holders);

    connectAll();

    assertThat(holdersOf(1)).isEqualTo(holders + "b");
    assertThat(outcomeOf(append())).isEmpty();
  }

  @Test
  void anIdleStrictLogRefusesEntriesWhileTheOtherZoneIsUnreachable() {
    start(ZoneRule.STRICT, 2, "aab");
    assertThat(outcomeOf(append())).isEmpty();
    settle();

    cutOffOtherZone();

    assertThat(origin().hasRoom()).isFalse();
    assertThat(origin().lacksReplicas()).isTrue();

    connectAll();

    assertThat(origin().lacksReplicas()).isFalse();
    assertThat(outcomeOf(append())).isEmpty();
  }

  @Test
  void anEmptyStrictLogReportsThatItsClusterHasOnlyOneZone() {
    start(ZoneRule.STRICT, 2, "aa");

    assertThat(origin().hasRoom()).isFalse();
    assertThat(origin().lacksReplicas()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "STRICT, aab,  false",
    "STRICT, ab,   false",
    "STRICT, abb,  true",
    "STRICT, abc,  true",
    "STRICT, aaa,  true",
    "ASYNC,  aab,  true"
  })
  void aNodeStaysIfAStrictLogWouldLoseItsSecondZone(ZoneRule rule, String zones, boolean leaves) {
    start(rule, 2, zones);
    SimulatedNode last = nodes.getLast();

    CompletableFuture<?> handOver = last.host().handOver(() -> List.of(last.log()));
    settle();

    assertThat(handOver).isDone();
    assertThat(last.host().isLeaving()).isEqualTo(leaves);
    if (!leaves) {
      assertThat(handOver.exceptionNow()).hasMessageContaining("needs two zones");
    }
  }

  @Test
  void strictNeedsOnlyTheOtherZoneIfMissingCopiesAreAccepted() {
    start(ZoneRule.STRICT, 3, "aab");
    nodes.get(1).cutPower();
    settle();

    assertThat(outcomeOf(append())).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1, ab", "2, aab"})
  void asyncReportsAnUnreachableZoneAndCatchesItUpOnce(int copies, String holders)
      throws IOException {
    start(ZoneRule.ASYNC, copies, "aab");
    nodes.getLast().cutPower();
    settle();

    assertThat(outcomeOf(append())).isEmpty();
    assertThat(origin().lacksReplicas()).isTrue();

    nodes.getLast().start();
    connectAll();

    assertThat(holdersOf(1)).isEqualTo(holders);
    assertThat(origin().lacksReplicas()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"1, ab", "2, aab"})
  void aLostAsynchronousReplicaIsRebuilt(int copies, String holders) throws IOException {
    start(ZoneRule.ASYNC, copies, "aab");
    assertThat(outcomeOf(append())).isEmpty();
    settle();

    nodes.getLast().cutPower();
    nodes.getLast().replaceDisk(new SimulatedFolder(random));
    nodes.getLast().start();
    connectAll();

    assertThat(holdersOf(1)).isEqualTo(holders);
  }

  @ParameterizedTest
  @EnumSource(names = {"STRICT", "ASYNC"})
  void aNewRuleCopiesOlderEntriesToAnotherZone(ZoneRule rule) throws IOException {
    start(ZoneRule.SYNC, 2, "aa");
    assertThat(outcomeOf(append())).isEmpty();
    new SimulatedNode(2, "b", nodes, time, policy(ZoneRule.SYNC, 2), random);
    connectAll();
    assertThat(holdersOf(1)).isEqualTo("aa");

    nodes.forEach(node -> node.setPolicy(policy(rule, 2)));
    settle();

    assertThat(holdersOf(1)).isEqualTo("aab");
  }

  /** Starts a node for each letter. */
  private void start(ZoneRule rule, int copies, String zones) {
    for (int i = 0; i < zones.length(); i++) {
      new SimulatedNode(i, zones.substring(i, i + 1), nodes, time, policy(rule, copies), random);
    }
    connectAll();
  }

  private static LogPolicy policy(ZoneRule rule, int copies) {
    return new LogPolicy(0, 1 << 20, Duration.ZERO, copies, /* isStrict= */ false, rule);
  }

  private void connectAll() {
    nodes.forEach(node -> nodes.forEach(node::connect));
    settle();
  }

  private void cutOffOtherZone() {
    nodes.forEach(nodes.getLast()::disconnect);
    settle();
  }

  private void settle() {
    time.advance(10_000);
  }

  /** Appends entries one by one, and returns the median wait for a confirmation. */
  private long medianDelay() {
    long[] delays = new long[ENTRIES];
    for (int i = 0; i < ENTRIES; i++) {
      long start = time.millis();
      assertThat(outcomeOf(append())).isEmpty();
      delays[i] = time.millis() - start;
    }
    settle();
    return Arrays.stream(delays).sorted().toArray()[ENTRIES / 2];
  }

  private ReplicatedLog<JournalEntry> origin() {
    return nodes.getFirst().log();
  }

  /** Completes with the reason for a delay, if there is one. */
  private CompletableFuture<Optional<String>> append() {
    CompletableFuture<Optional<String>> outcome = new CompletableFuture<>();
    assertThat(origin().hasRoom()).isTrue();
    origin().append(new JournalEntry(++lastId, time.millis(), new byte[20]));
    origin().whenReplicated(delay -> outcome.complete(Optional.ofNullable(delay)));
    origin().flush();
    return outcome;
  }

  private Optional<String> outcomeOf(CompletableFuture<Optional<String>> outcome) {
    for (int left = 10_000; left > 0 && !outcome.isDone(); left--) {
      time.advance(1);
    }
    return outcome.resultNow();
  }

  /** Returns the zone of each log that has an entry. */
  private String holdersOf(long id) throws IOException {
    StringBuilder zones = new StringBuilder();
    for (SimulatedNode node : nodes) {
      for (LocalLog log : node.log().local().all()) {
        zones.append(log.numberOf(id) > 0 ? node.zone() : "");
      }
    }
    return zones.toString();
  }
}
