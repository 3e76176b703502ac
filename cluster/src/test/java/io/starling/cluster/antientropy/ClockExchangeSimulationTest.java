package io.starling.cluster.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.simulation.SimulatedNode;
import io.starling.cluster.simulation.SimulatedNode.End;
import io.starling.cluster.simulation.Simulation;
import io.starling.cluster.simulation.Traffic;
import io.starling.store.Clock;
import io.starling.store.Key;
import io.starling.store.Transaction;
import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** In a large cluster, a write does not make all nodes send their clocks to each other. */
@FullTier
class ClockExchangeSimulationTest {

  private static final int NODES = 24;
  private static final Key PROGRESS = new Key("realm1", "report", "billing");
  private static final Key USER = new Key("realm1", "user", "ann");

  private final Simulation simulation = new Simulation(Long.getLong("seed", 1));
  private final List<SimulatedNode> nodes = simulation.nodes();
  private int writes;

  @BeforeEach
  void start() {
    growTo(NODES);
  }

  private void growTo(int size) {
    while (nodes.size() < size) {
      simulation.add(MeteredNode::new);
    }
    simulation.run(Duration.ofSeconds(41)); // The next comparison is several seconds away.
  }

  @Test
  void aWriteCostsAFewMessagesPerNode() {
    assertThat(messagesPerWriteAndNode()).isLessThanOrEqualTo(5);
  }

  @Test
  void aWriteCostsNoMoreWhileAMemberIsDown() {
    write(NODES - 1);
    simulation.run(Duration.ofSeconds(1));
    nodes.getLast().end(End.KILLED);
    simulation.run(Duration.ofSeconds(9));

    assertThat(messagesPerWriteAndNode()).isLessThanOrEqualTo(5);
  }

  private long messagesPerWriteAndNode() {
    Traffic traffic = simulation.network().traffic();
    traffic.reset();
    simulation.run(Duration.ofSeconds(20));
    long idle = traffic.messages();

    traffic.reset();
    writeEverySecond(20);

    return (traffic.messages() - idle) / 20 / NODES;
  }

  @Test
  void tombstonesAreDroppedWhileWritesContinue() {
    removeAUser();

    writeEverySecond(150);

    assertThat(nodes).allMatch(node -> MeteredNode.of(node).store().cells(USER).isEmpty());
  }

  /** Nodes refuse the writes of a node that is not known to have the agreed writes. */
  @Test
  void writesAreStillPushedAfterAnAgreementOnTombstones() {
    growTo(50); // Comparing with all nodes now takes longer than the author's agreement.
    removeAUser();
    for (int seconds = 0; program(1).agreed().equals(Clock.EMPTY); seconds++) {
      assertThat(seconds).isLessThan(60);
      writeEverySecond(1);
    }
    simulation.run(Duration.ofSeconds(1));

    for (int author = 0; author < 5; author++) {
      write(author);
      simulation.run(Duration.ofMillis(150));
      assertThatRunningNodesHave(program(author).clock());
    }
  }

  @Test
  void aWriteThatReachedOneNodeSpreadsWhenItsAuthorIsLost() {
    SimulatedNode author = nodes.getFirst();
    nodes.stream().skip(2).forEach(other -> simulation.network().cut(author, other));
    write(0);
    while (program(1).clock().head(program(0).store().self()) == 0) {
      simulation.run(Duration.ofMillis(1));
    }
    author.end(End.KILLED);

    simulation.run(Duration.ofSeconds(7)); // A node may ask the lost author first, and time out.

    assertThatRunningNodesHave(program(1).clock());
  }

  @Test
  void noNodeAppearsBehindBecauseItsClockIsOld() {
    writeEverySecond(3);

    for (int node = 0; node < NODES; node++) {
      assertThat(lagsSeenBy(node)).hasSize(NODES - 1).containsOnly(0L);
    }
  }

  @Test
  void theAuthorSeesWhichNodeIsBehind() {
    nodes.getLast().disk().limit(nodes.getLast().disk().used());

    writeEverySecond(1);

    assertThat(lagsSeenBy(0)).containsOnlyOnce(1L);
  }

  private List<Long> lagsSeenBy(int node) {
    return program(node).replication().gossip().progress().values().stream()
        .map(progress -> progress.behind(program(node).clock()))
        .toList();
  }

  private void removeAUser() {
    program(1).commit(new Transaction().put(USER, new byte[1]));
    program(1).commit(new Transaction().remove(USER));
    writeEverySecond(1);
    assertThat(nodes).noneMatch(node -> MeteredNode.of(node).store().cells(USER).isEmpty());
  }

  private void writeEverySecond(int seconds) {
    for (int i = 0; i < seconds; i++) {
      write(0);
      simulation.run(Duration.ofSeconds(1));
    }
  }

  private void write(int author) {
    program(author).commit(new Transaction().put(PROGRESS, new byte[] {(byte) writes++}));
  }

  private void assertThatRunningNodesHave(Clock clock) {
    assertThat(simulation.running()).allMatch(node -> MeteredNode.of(node).clock().covers(clock));
  }

  private MeteredNode program(int node) {
    return MeteredNode.of(nodes.get(node));
  }
}
