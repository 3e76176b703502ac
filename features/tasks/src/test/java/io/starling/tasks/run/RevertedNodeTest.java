package io.starling.tasks.run;

import static io.starling.tasks.run.SimulatedCluster.BRIEF;
import static io.starling.tasks.run.SimulatedCluster.KEPT;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.store.disk.SimulatedFolder;
import io.starling.tasks.state.Caller;
import org.junit.jupiter.api.Test;

/** A node returns with an older copy of its disk. */
class RevertedNodeTest {
  private final SimulatedCluster cluster = new SimulatedCluster(1);

  @Test
  void aNewTaskGetsNoNumberThatACompactionHasDiscarded() {
    cluster.startNodes(2);
    cluster.application.worker = call -> call.complete("");
    SimulatedNode reverted = cluster.runner();
    SimulatedNode other = cluster.nodes.get(1 - cluster.nodes.indexOf(reverted));
    SimulatedFolder snapshot = reverted.folder.restart();
    runAndCompact(reverted);
    reverted.stop();
    runAndCompact(other);
    cluster.heal();
    cluster.time.advance(10_000);
    other.cutPower();
    other.folder = new SimulatedFolder(cluster.random); // It gets no discarded entries.
    cluster.heal();
    cluster.time.advance(10_000);
    reverted.cutPower();
    reverted.folder = snapshot;
    cluster.heal();
    cluster.time.advance(10_000);
    other.stop();

    Request.Start task = cluster.newTask(KEPT, "a", 0, 10);
    cluster.ask(reverted, task);
    reverted.stop();
    cluster.heal();
    cluster.time.advance(10_000);

    Request get = new Request.Get(task.id(), Caller.OPERATOR, Request.Detail.OUTCOME);
    assertThat(cluster.ask(other, get).toString()).contains("state=completed");
  }

  private void runAndCompact(SimulatedNode node) {
    int round = node.tasks().log().table().floor().round();
    for (int i = 0; i < 5; i++) {
      cluster.ask(node, cluster.newTask(BRIEF, "a", 0, 10));
    }
    cluster.runUntil("a compaction", () -> node.tasks().log().table().floor().round() > round);
  }
}
