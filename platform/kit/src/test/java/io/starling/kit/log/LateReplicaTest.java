package io.starling.kit.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.store.log.JournalEntry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first node appends, and the messages to some others wait behind a backlog. */
class LateReplicaTest {

  private static final long BACKLOG_MILLIS = 4_500;
  private static final long LATE_MILLIS = 2_000;

  /** Longer than a few round trips between zones. */
  private static final long PROMPT_MILLIS = 900;

  private final RandomGenerator random = new SplittableRandom(1);
  private final VirtualTime time = new VirtualTime(random);
  private final List<SimulatedNode> nodes = new ArrayList<>();
  private long lastId;

  /** The zone {@code c} is nearer than the others, and {@code -} stands for no zone. */
  @ParameterizedTest
  @CsvSource({
    "SYNC,   2, false, ---",
    "SYNC,   2, true,  ---",
    "SYNC,   3, true,  ----",
    "SYNC,   2, false, abc",
    "SYNC,   2, false, aab",
    "STRICT, 2, false, abb",
    "STRICT, 2, false, abc",
  })
  void anotherNodeConfirmsAfterTwoSecondsAndThenAtOnce(
      ZoneRule rule, int copies, boolean isStrict, String zones) {
    start(new LogPolicy(0, 1 << 20, Duration.ZERO, copies, isStrict, rule), zones);
    holders().getLast().setBacklog(BACKLOG_MILLIS);

    assertThat(timeToConfirm()).isBetween(LATE_MILLIS, LATE_MILLIS + PROMPT_MILLIS);
    assertThat(holders()).hasSize(copies);
    for (int i = 0; i < 20; i++) {
      assertThat(timeToConfirm()).isLessThan(PROMPT_MILLIS);
      assertThat(holders()).hasSize(copies);
      time.advance(i % 5 * BACKLOG_MILLIS);
    }
  }

  @ParameterizedTest
  @CsvSource({"SYNC, 2, --", "SYNC, 3, ---", "STRICT, 2, aab", "STRICT, 3, aaab"})
  void theConfirmationWaitsIfNoOtherNodeWouldDo(ZoneRule rule, int copies, String zones) {
    start(new LogPolicy(0, 1 << 20, Duration.ZERO, copies, false, rule), zones);
    nodes.getLast().setBacklog(BACKLOG_MILLIS);

    for (int i = 0; i < 3; i++) {
      assertThat(timeToConfirm()).isGreaterThanOrEqualTo(BACKLOG_MILLIS);
      assertThat(holders()).hasSize(copies).contains(nodes.getLast());
    }
  }

  @Test
  void onlyTheEntriesInFlightGetASurplusReplica() throws IOException {
    start(twoCopies(), "---");
    holders().getLast().setBacklog(BACKLOG_MILLIS);

    appendForAWhile();

    assertThat(surplus()).isEqualTo(1);
  }

  @Test
  void aBacklogOnAllLinksSendsNoEntryTwice() throws IOException {
    start(twoCopies(), "-----");
    nodes.forEach(node -> node.setBacklog(BACKLOG_MILLIS));

    appendForAWhile();

    assertThat(surplus()).isZero();
  }

  @Test
  void anOlderReplicaConfirmsNothingBeforeItHasCaughtUp() {
    start(new LogPolicy(0, 64 << 20, Duration.ZERO, 2, false), "---");
    SimulatedNode first = holders().getLast();
    first.setBacklog(BACKLOG_MILLIS);
    for (int i = 0; i < 10; i++) {
      timeToConfirm(1 << 20);
    }
    first.setBacklog(0);
    time.advance(20_000);
    holders().getLast().setBacklog(BACKLOG_MILLIS);

    assertThat(timeToConfirm()).isLessThan(LATE_MILLIS + PROMPT_MILLIS);
    assertThat(holders()).containsExactly(nodes.getFirst(), first);
  }

  @Test
  void anEntryThatGoesToItsReplicaFirstGoesToAnotherNode() {
    lastId = PlainEntries.REPLICA_FIRST_IDS;
    start(twoCopies(), "---");
    holders().getLast().setBacklog(BACKLOG_MILLIS);

    assertThat(timeToConfirm()).isLessThan(LATE_MILLIS + PROMPT_MILLIS);
    assertThat(holders()).hasSize(2);
  }

  @Test
  void aRestartedOriginDoesNotWaitForTheAnswerOfALateNode() {
    start(twoCopies(), "---");
    holders().getLast().setBacklog(BACKLOG_MILLIS);
    nodes.getFirst().stop();
    nodes.getFirst().start();
    nodes.forEach(nodes.getFirst()::connect);

    assertThat(timeToConfirm()).isLessThan(LATE_MILLIS + PROMPT_MILLIS);
    assertThat(holders()).hasSize(2);
  }

  private static LogPolicy twoCopies() {
    return new LogPolicy(0, 1 << 20, Duration.ZERO, 2, false);
  }

  private void start(LogPolicy policy, String zones) {
    for (String zone : zones.split("")) {
      new SimulatedNode(nodes.size(), zone.replace("-", ""), nodes, time, policy, random);
    }
    nodes.forEach(node -> nodes.forEach(node::connect));
    for (int i = 0; i < 3; i++) {
      time.advance(2_000);
      timeToConfirm();
    }
  }

  private void appendForAWhile() {
    for (int i = 0; i < 20; i++) {
      timeToConfirm();
      time.advance(i % 3 * BACKLOG_MILLIS);
    }
  }

  private long timeToConfirm() {
    return timeToConfirm(1);
  }

  private long timeToConfirm(int bytes) {
    ReplicatedLog<JournalEntry> log = nodes.getFirst().log();
    long start = time.millis();
    CompletableFuture<String> delay = new CompletableFuture<>();
    log.append(new JournalEntry(++lastId, start, new byte[bytes]));
    log.flush();
    log.whenReplicated(delay::complete);
    while (!delay.isDone()) {
      time.advance(1);
    }
    assertThat(delay).isCompletedWithValue(null);
    return time.millis() - start;
  }

  /** Returns the nodes that have the last entry. */
  private List<SimulatedNode> holders() {
    return nodes.stream().filter(node -> node.hasOpen(lastId)).toList();
  }

  private long surplus() throws IOException {
    long stored = 0;
    for (SimulatedNode node : nodes) {
      stored += node.log().local().all().stream().mapToLong(LocalLog::size).sum();
    }
    return stored - 2 * lastId;
  }
}
