package io.starling.kit.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.store.disk.SimulatedFolder;
import io.starling.store.log.JournalEntry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A strict log confirms nothing that is on too few disks. The first node appends. */
class StrictLogTest {

  private static final String TOO_FEW = "too few nodes or zones can be reached";

  private final RandomGenerator random = new SplittableRandom(1);
  private final VirtualTime time = new VirtualTime(random);
  private final List<SimulatedNode> nodes = new ArrayList<>();
  private long lastId;

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void anIdleLogRefusesEntriesWhileAReplicaIsUnreachable(int copies) {
    start(copies, copies);

    nodes.getLast().cutPower();
    settle();

    assertThat(origin().hasRoom()).isFalse();
    assertThat(origin().lacksReplicas()).isTrue();

    nodes.getLast().start();
    connectAll();

    assertThat(origin().lacksReplicas()).isFalse();
    assertThat(outcomeOf(append())).isEmpty();
  }

  @Test
  void anIdleLogAcceptsEntriesWhileAnotherNodeCanReplaceItsReplica() throws IOException {
    start(2, 3);

    holdersOf(1).getLast().cutPower();
    settle();

    assertThat(origin().lacksReplicas()).isFalse();
    assertThat(outcomeOf(append())).isEmpty();
    assertThat(holdersOf(lastId)).hasSize(2);
  }

  @Test
  void anIdleLogRefusesEntriesWhenItNeedsMoreCopiesThanThereAreNodes() {
    start(2, 2);

    nodes.forEach(node -> node.setPolicy(policy(3)));
    settle();

    assertThat(origin().hasRoom()).isFalse();
    assertThat(origin().lacksReplicas()).isTrue();
  }

  @Test
  void anEntryThatArrivesBeforeTheOutageIsNoticedIsDelayed() throws IOException {
    start(2, 2);

    nodes.getLast().cutPower();

    assertThat(outcomeOf(append())).contains(TOO_FEW);

    nodes.getLast().start();
    connectAll();

    assertThat(holdersOf(lastId)).hasSize(2);
  }

  @Test
  void aFrozenReplicaDelaysTheEntriesInFlight() {
    start(2, 2);

    nodes.getLast().freeze(60_000);

    assertThat(outcomeOf(append())).contains(TOO_FEW);
    assertThat(origin().hasRoom()).isFalse();
  }

  @Test
  void aReplicaWithANewDiskGetsTheEntriesInFlightBeforeTheyAreConfirmed() throws IOException {
    start(2, 2);
    CompletableFuture<Optional<String>> inFlight = append();

    nodes.getLast().cutPower();
    nodes.getLast().replaceDisk(new SimulatedFolder(random));
    nodes.getLast().start();
    nodes.forEach(nodes.getLast()::connect);

    assertThat(outcomeOf(inFlight)).isEmpty();
    assertThat(holdersOf(lastId)).hasSize(2);
  }

  /** The origin starts a new sequence, because it cannot ask the last node after its crash. */
  @Test
  void aRepetitionWaitsForTheReplicasOfASequenceThatHasEnded() throws IOException {
    start(2, 3);
    SimulatedNode origin = nodes.getFirst();
    assertThat(outcomeOf(append())).isEmpty();
    nodes.forEach(origin::disconnect);
    assertThat(outcomeOf(append())).contains(TOO_FEW);
    long repeated = lastId;
    origin.cutPower();
    origin.start();
    origin().append(new JournalEntry(++lastId, time.millis(), new byte[20]));
    origin().flush();
    settle();

    origin.connect(nodes.get(1));
    settle();

    assertThat(origin().local().authored()).hasSize(2);
    assertThat(origin().whenReplicated(_ -> {})).as("waits").isFalse();
    assertThat(holdersOf(repeated)).hasSize(2);
  }

  /** Starts a cluster, and lets it confirm one entry. */
  private void start(int copies, int size) {
    for (int i = 0; i < size; i++) {
      new SimulatedNode(i, "", nodes, time, policy(copies), random);
    }
    connectAll();
    assertThat(outcomeOf(append())).isEmpty();
    settle();
  }

  private static LogPolicy policy(int copies) {
    return new LogPolicy(0, 1 << 20, Duration.ZERO, copies, /* isStrict= */ true);
  }

  private void connectAll() {
    nodes.forEach(node -> nodes.forEach(node::connect));
    settle();
  }

  private void settle() {
    time.advance(10_000);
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

  /** Returns the running nodes that have an entry. */
  private List<SimulatedNode> holdersOf(long id) throws IOException {
    List<SimulatedNode> holders = new ArrayList<>();
    for (SimulatedNode node : nodes) {
      if (node.isUp() && PlainEntries.contains(node.log().local(), id)) {
        holders.add(node);
      }
    }
    return holders;
  }
}
