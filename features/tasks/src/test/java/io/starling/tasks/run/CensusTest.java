package io.starling.tasks.run;

import static io.starling.tasks.run.SimulatedCluster.DAY;
import static io.starling.tasks.run.SimulatedCluster.KEPT;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.report.Status.State;
import io.starling.router.policy.TaskPolicy;
import io.starling.tasks.state.Phase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CensusTest {

  private final SimulatedCluster cluster = new SimulatedCluster(1);
  private final SimulatedApplication application = cluster.application;

  @Test
  void dueTasksThatWaitWithoutProgressAreBlocked() {
    startTwoTasks(4);
    for (int crash = 0; crash < 3; crash++) {
      cluster.time.advance(2_000);
      application.open().forEach(SimulatedApplication.Call::crash);
    }

    cluster.time.advance(70_000);

    assertThat(application.open()).hasSize(1);
    assertThat(row().state()).isEqualTo(State.BLOCKED);
    assertThat(row().problem()).contains(Obstacle.ISOLATION.message);
    assertThat(row().blockedMillis()).isGreaterThan(60_000);

    application.open().getFirst().complete("done");
    cluster.time.advance(5_000);
    assertThat(row().state()).isEqualTo(State.FLOWING);
    assertThat(row().blockedMillis()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"1, 4", "4, 1"})
  void aTaskThatWaitsForALongOneIsNotBlocked(int concurrency, int capacity) {
    application.capacity = capacity;
    startTwoTasks(concurrency);

    for (int second = 0; second < 90; second += 2) {
      cluster.time.advance(2_000);
      assertThat(row().count(Phase.WAITING)).isEqualTo(1);
      assertThat(row().state()).isEqualTo(State.FLOWING);
      assertThat(row().blockedMillis()).isZero();
    }
  }

  @Test
  void tasksAreBlockedWhileOtherCallsOccupyEveryWorker() {
    application.isOccupied = true;
    startTwoTasks(4);

    cluster.time.advance(70_000);
    assertThat(row().state()).isEqualTo(State.BLOCKED);
    assertThat(row().problem()).contains(Obstacle.WORKERS_BUSY.message);
    assertThat(row().blockedMillis()).isGreaterThan(60_000);

    application.isOccupied = false;
    cluster.time.advance(5_000);
    assertThat(row().state()).isEqualTo(State.FLOWING);
  }

  private void startTwoTasks(int concurrency) {
    application.policies.put(KEPT, new TaskPolicy(2, DAY, null, concurrency, DAY, null));
    cluster.startNodes(1);
    for (int i = 0; i < 2; i++) {
      Request.Start task = cluster.newTask(KEPT, "a", 0, 10);
      assertThat(cluster.ask(cluster.anyNode(), task).error()).isNull();
    }
  }

  private Census.Row row() {
    return cluster.runner().tasks().census().procedures().get(KEPT);
  }
}
